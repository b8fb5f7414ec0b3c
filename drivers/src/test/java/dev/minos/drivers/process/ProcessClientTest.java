package dev.minos.drivers.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.fault.RaftControl;
import dev.minos.history.Outcome;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client programs are shell scripts that connect to nothing. */
final class ProcessClientTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Request READ = new Request.Read("pid", "consistent");
    private static final String SCRIPT = """
            n=0
            say() { echo "{\\"in_reply_to\\": $n, \\"type\\": $1}"; }
            while read -r line; do
              n=$((n + 1))
              case $line in
                *'"init"'*) say '"init_ok"' ;;
                *'"pid"'*) say "\\"read_ok\\", \\"value\\": $$" ;;
                *'"child"'*) sleep 600 & say "\\"read_ok\\", \\"value\\": $!" ;;
                *'"status"'*) say '"status_ok", "id": "a:1", "leader": "a:1", "term": 7' ;;
                *'"crash"'*) echo 'no route to the store' >&2; exit 3 ;;
                *'"noise"'*) echo 'about to write' >&2; echo 'connected!' ;;
                *'"twice"'*) say '"write_ok"'; say '"write_ok"' ;;
                *'"late"'*) sleep 0.1; say '"read_ok", "value": "late"' ;;
                *'"silent"'*) ;;
              esac
            done
            """;

    /** A held write gets its response only with that of the next read; the files show what has arrived. */
    private static final String SHARED = """
            say() { echo "{\\"in_reply_to\\": $1, \\"type\\": $2}"; }
            while read -r line; do
              echo "$line" >>"$0.requests"
              n=${line##*:}; n=${n%?}
              case $line in
                *'"init"'*) say $n '"init_ok"' ;;
                *'"held"'*) held=$n ;;
                *'"pid"'*) [ -z "$held" ] || say $held '"error", "code": 11'; held=
                           say $n "\\"read_ok\\", \\"value\\": $$" ;;
                *'"crash"'*) exit 3 ;;
                *'"noise"'*) echo 'connected!' ;;
                *'"unasked"'*) say 9999 '"write_ok"' ;;
                *'"deaf"'*) say $n '"write_ok"'; exec sleep 600 ;;
              esac
            done
            """;

    private final UnexplainedTally tally = new UnexplainedTally();

    @TempDir
    private Path directory = Path.of("");

    private static ProcessDriver driver(String client) {
        DriverKind kind = ProcessKind.KIND;
        NodeShape node = new NodeShape(kind.ports(), Endpoints.placeholders("client"));
        return (ProcessDriver) kind.read(YamlMap.parse("mine.yaml", "client:\n" + client.indent(2)), node);
    }

    private ProcessConnector connector(String script, Duration initPatience) throws IOException {
        Path file = Files.writeString(directory.resolve("client.sh"), script);
        Endpoints nodes = new Endpoints(Map.of("n1", new InetSocketAddress("127.0.0.1", 1)), "client", "");
        return new ProcessConnector(driver("command: [sh, '" + file + "']\nsupports: [leader]"), nodes, initPatience);
    }

    @Test
    void theCopiesOfAWriteHaveTheSameNumbersAsFields() throws IOException {
        Path file = Files.writeString(directory.resolve("client.sh"), SCRIPT);
        Endpoints nodes = new Endpoints(Map.of("n1", new InetSocketAddress("127.0.0.1", 1)), "client", "");
        String yaml = "promises: {exactly-once: 1m}\nclient: {command: [sh, '" + file + "'], supports: [append]}";
        NodeShape shape = new NodeShape(ProcessKind.KIND.ports(), Endpoints.placeholders("client"));
        ProcessDriver driver = (ProcessDriver) ProcessKind.KIND.read(YamlMap.parse("mine.yaml", yaml), shape);
        Request append = new Request.Once(new Request.Append("crash", "v"), "c:7");

        try (ProcessConnector connector = new ProcessConnector(driver, nodes, LONG);
                ProcessClient client = connector.client("n1", LONG, tally)) {
            String sent = client.exchange(append).sent();
            assertTrue(
                    sent.contains("\"type\":\"append\"")
                            && sent.contains("\"sequence\":7")
                            && sent.contains("\"client_id\":"),
                    sent);
            assertEquals(sent, client.exchange(append).sent());
        }
    }

    private ProcessConnector shared(String argument) throws IOException {
        Path file = Files.writeString(directory.resolve("client.sh"), SHARED);
        Endpoints nodes = new Endpoints(
                Map.of("n1", new InetSocketAddress("127.0.0.1", 1), "n2", new InetSocketAddress("127.0.0.1", 2)),
                "client",
                "");
        return new ProcessConnector(
                driver("command: [sh, '" + file + "', '" + argument + "']\nshared: true"), nodes, LONG);
    }

    private void awaitRequest(String part) {
        Path requests = directory.resolve("client.sh.requests");
        Await.until(
                part, () -> Files.exists(requests) && Files.readString(requests).contains(part));
    }

    private CompletableFuture<Reply> hold(ProcessClient client) {
        CompletableFuture<Reply> reply = CompletableFuture.supplyAsync(
                () -> client.execute(new Request.Write("held", "v")), task -> new Thread(task).start());
        awaitRequest("held");
        return reply;
    }

    private static long pid(ProcessClient client, Request read) {
        return Long.parseLong(
                Await.value(() -> "a read", LONG, () -> client.execute(read).value()));
    }

    private static void awaitGone(long pid) {
        // A zombie has no command.
        Await.until(
                "the end of " + pid,
                () -> ProcessHandle.of(pid)
                        .flatMap(process -> process.info().command())
                        .isEmpty());
    }

    /** A program that rejects the first removal of the member b, and only acknowledges the second. */
    private ProcessConnector members(String listed) throws IOException {
        String cases = """
                *'"members"'*) say '"members_ok", "members": '"$(cat "$0.list")" ;;
                *'"member":"b"'*) echo >>"$0.tries"; case $(wc -l <"$0.tries") in
                  1) say '"error", "code": 11' ;;
                  2) say '"remove_ok"' ;;
                  *) echo '{"n1": "a"}' >"$0.list"; say '"remove_ok"' ;;
                esac ;;
                """;
        Files.writeString(directory.resolve("client.sh.list"), listed);
        Path file = Files.writeString(directory.resolve("client.sh"), SCRIPT.replace("esac", cases + "esac"));
        InetSocketAddress unused = new InetSocketAddress("127.0.0.1", 1);
        Endpoints nodes = new Endpoints(Map.of("n1", unused, "n2", unused), "client", "");
        return new ProcessConnector(driver("command: [sh, '" + file + "']\nsupports: [status, members]"), nodes, LONG);
    }

    @Test
    void aRemovalIsRepeatedUntilTheListShowsIt() throws IOException {
        try (ProcessConnector connector = members("{\"n1\": \"a\", \"n2\": \"b\"}")) {
            RaftControl control = Objects.requireNonNull(connector.membership());
            control.remove("n2");

            assertEquals(List.of("n1"), control.members());
            assertEquals(
                    3, Files.readAllLines(directory.resolve("client.sh.tries")).size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[\"n1\"]", "{\"n1\": \"a\", \"unknown\": \"b\"}"})
    void aListThatDoesNotNameNodesProvesNoRemoval(String listed) throws IOException {
        try (ProcessConnector connector = members(listed)) {
            RaftControl control = Objects.requireNonNull(connector.membership());
            Await.until(
                    "the complaint",
                    () -> assertThrows(IOException.class, control::members)
                            .toString()
                            .contains("nodes as its keys"));
        }
    }

    @Test
    void aCrashOrAMalformedLineIsIndeterminateAndShownWithStderr() throws IOException {
        try (ProcessConnector connector = connector(SCRIPT, LONG);
                ProcessClient client = connector.client("n1", LONG, tally)) {
            long first = pid(client, READ);
            assertEquals(
                    Reply.info("the client program exited with code 3", null),
                    client.execute(new Request.Write("crash", "v")));
            assertTrue(tally.list().get(0).example().endsWith("stderr: no route to the store"));
            assertNotEquals(first, pid(client, READ));

            String shown = client.exchange(new Request.Write("noise", "v")).text();
            assertTrue(shown.contains("not a JSON object: connected!; stderr: about to write"), shown);
            assertTrue(shown.contains("indeterminate"), shown);
            assertTrue(client.execute(new Request.Delete("k")).isUnsupported());
        }
    }

    @Test
    void aResponseIsNeverTakenForThatOfALaterRequest() throws IOException {
        try (ProcessConnector connector = connector(SCRIPT, LONG)) {
            try (ProcessClient client = connector.client("n1", LONG, tally)) {
                assertEquals(
                        Outcome.OK,
                        client.execute(new Request.Write("twice", "v")).outcome());
                assertEquals(
                        Outcome.INFO,
                        client.execute(new Request.Write("silent", "v")).outcome());
            }
            try (ProcessClient client = connector.client("n1", Duration.ofMillis(200), tally)) {
                long pid = pid(client, READ);
                assertEquals(Reply.info("timeout", null), client.execute(new Request.Write("silent", "v")));
                awaitGone(pid);
            }
        }
    }

    @Test
    void aProgramThatRespondsSoonAfterAShortTimeoutIsKept() throws IOException {
        try (ProcessConnector connector = connector(SCRIPT, LONG);
                ProcessClient client = connector.client("n1", Duration.ofMillis(50), tally)) {
            // On a loaded machine one attempt may take longer than a program is given.
            Await.until("a program that outlives a timeout", () -> {
                long before = pid(client, READ);
                Reply late = client.execute(new Request.Read("late", "consistent"));
                return pid(client, READ) == before && "timeout".equals(late.error());
            });
        }
    }

    @Test
    void aSlowStartIsAwaitedOnceAProgramHasResponded() throws IOException {
        String slowAfterTheFirst = "mkdir \"$0.started\" 2>/dev/null || sleep 1.2\n" + SCRIPT;
        try (ProcessConnector connector = connector(slowAfterTheFirst, Duration.ofSeconds(1));
                ProcessClient first = connector.client("n1", LONG, tally);
                ProcessClient second = connector.client("n1", LONG, tally)) {
            Await.value(() -> "a status", LONG, () -> statusOrNull(connector));
            pid(first, READ);
            assertEquals(Outcome.OK, second.execute(READ).outcome());
        }
    }

    @Test
    void aStartThatOutlastsItsLimitIsTheTestbedsOwnWait() throws IOException {
        Duration timeout = Duration.ofMillis(50);
        try (ProcessConnector connector = connector("exec sleep 600", LONG);
                ProcessClient client = connector.client("n1", timeout, tally)) {
            assertFalse(isOwn(client.execute(READ)), "a store that hangs makes its client start again and again");
        }
        try (ProcessConnector connector = connector("exec sleep 600", timeout.dividedBy(2));
                ProcessClient client = connector.client("n1", timeout, tally)) {
            // Programs that are given up, and their replacements, are among these.
            for (int i = 0; i < 5; i++) {
                assertTrue(isOwn(client.execute(READ)));
            }
        }
    }

    private static boolean isOwn(Reply reply) {
        return Sends.quotesOwnWait(String.valueOf(reply.error()));
    }

    @Test
    void anIdleProgramIsUsedAgainAndNothingOutlivesTheCluster() throws IOException {
        long program;
        long child;
        try (ProcessConnector connector = connector(SCRIPT, LONG)) {
            try (ProcessClient client = connector.client("n1", LONG, tally)) {
                program = pid(client, READ);
            }
            assertEquals(new NodeStatus("n1", "leader", "n1", 7, 0, 0, true), connector.status("n1"));
            ProcessClient neverClosed = connector.client("n1", LONG, tally);
            assertEquals(program, pid(neverClosed, READ));
            child = pid(neverClosed, new Request.Read("child", "consistent"));
        }
        awaitGone(program);
        awaitGone(child);
    }

    @Test
    void aClientThatLostItsProgramLeavesTheLastIdleOneToTheStatuses() throws IOException {
        try (ProcessConnector connector = connector(SCRIPT, LONG);
                ProcessClient client = connector.client("n1", LONG, tally)) {
            long first = pid(client, READ);
            long idle;
            try (ProcessClient other = connector.client("n1", LONG, tally)) {
                idle = pid(other, READ);
            }
            assertEquals(
                    Outcome.INFO,
                    client.execute(new Request.Write("crash", "v")).outcome());
            long replacement = pid(client, READ);
            assertNotEquals(first, replacement);
            assertNotEquals(idle, replacement);
        }
    }

    @ParameterizedTest
    @CsvSource({"{endpoints}, true", "{client-port}, false"})
    void clientsWithTheSameCommandShareAProcess(String argument, boolean isOneForAll) throws IOException {
        long pid;
        try (ProcessConnector connector = shared(argument)) {
            pid = pid(connector.client("n1", LONG, tally), READ);
            assertEquals(pid, pid(connector.client("n1", LONG, tally), READ));
            assertEquals(isOneForAll, pid == pid(connector.client("n2", LONG, tally), READ));
        }
        awaitGone(pid);
    }

    @Test
    void eachClientOfASharedProcessGetsItsOwnResponse() throws IOException {
        try (ProcessConnector connector = shared("")) {
            CompletableFuture<Reply> held = hold(connector.client("n1", LONG, tally));
            assertEquals(
                    Outcome.OK,
                    connector.client("n2", LONG, tally).execute(READ).outcome());
            assertEquals(Outcome.FAIL, held.join().outcome());
        }
    }

    @Test
    @TakesLong
    void aTimeoutClosesOnlyItsClientWhoseLateResponseIsIgnored() throws IOException {
        try (ProcessConnector connector = shared("")) {
            ProcessClient slow = connector.client("n1", Duration.ofSeconds(2), tally);
            ProcessClient other = connector.client("n1", LONG, tally);
            long pid = pid(slow, READ);
            assertEquals(Reply.info("timeout", null), hold(slow).join());
            awaitRequest("{\"type\":\"close\",\"client\":1,");
            assertEquals(String.valueOf(pid), other.execute(READ).value());
            assertEquals(pid, pid(slow, READ));
            awaitRequest("\"client\":3,");
            assertEquals(List.of(), tally.list());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "noise", "unasked"})
    void theEndOfASharedProcessMakesAllItsOpenWritesIndeterminate(String cause) throws IOException {
        try (ProcessConnector connector = shared("")) {
            ProcessClient idle = connector.client("n1", LONG, tally);
            long first = pid(idle, READ);
            CompletableFuture<Reply> held = hold(connector.client("n1", LONG, tally));
            Reply last = connector.client("n2", LONG, tally).execute(new Request.Write(cause, "v"));
            assertEquals(
                    List.of(Outcome.INFO, Outcome.INFO),
                    List.of(last.outcome(), held.join().outcome()));
            awaitGone(first);
            assertNotEquals(first, pid(idle, READ));
        }
    }

    @Test
    void aProcessThatStopsReadingHoldsNoClientBeyondItsTimeout() throws IOException {
        try (ProcessConnector connector = shared("")) {
            ProcessClient client = connector.client("n1", Duration.ofMillis(300), tally);
            pid(client, READ);
            assertEquals(
                    Outcome.OK,
                    connector
                            .client("n1", LONG, tally)
                            .execute(new Request.Write("deaf", "v"))
                            .outcome());
            Request largerThanThePipe = new Request.Write("k", "v".repeat(1 << 20));
            assertNotEquals(
                    Outcome.OK,
                    assertTimeoutPreemptively(LONG, () -> client.execute(largerThanThePipe))
                            .outcome());
        }
    }

    @Test
    @TakesLong
    void aProgramWhoseFirstStatusIsSlowIsKeptUntilItIsWarm() throws IOException {
        String slow = SCRIPT.replace("*'\"status\"'*)", "*'\"status\"'*) [ $n != 2 ] || sleep 1.5;");
        try (ProcessConnector connector = connector(slow, LONG)) {
            assertTrue(Await.value(() -> "a status", LONG, () -> statusOrNull(connector))
                    .ready());
        }
    }

    @Test
    void aProgramThatDoesNotFlushIsToldSo() throws IOException {
        try (ProcessConnector connector =
                connector("cat >/dev/null; echo '{\"in_reply_to\": 1}'", Duration.ofMillis(100))) {
            assertThrows(IOException.class, () -> connector.status("n1"));
            String message = String.valueOf(
                    assertThrows(DescriptionMismatchException.class, () -> connector.requireFit(List.of("n1")))
                            .getMessage());
            assertTrue(message.startsWith("mine.yaml:2: The client program for n1 responded to init only"), message);
            assertTrue(message.contains("flush stdout"), message);
        }
    }

    @Test
    void aMalformedResponseToTheFirstReadEndsTheWait() throws IOException {
        Path file = Files.writeString(directory.resolve("client.sh"), SCRIPT.replace("status_ok", "read_ok"));
        try (ServerSocket store = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ProcessConnector connector = new ProcessConnector(
                        driver("command: [sh, '" + file + "']"),
                        new Endpoints(Map.of("n1", (InetSocketAddress) store.getLocalSocketAddress()), "client", ""))) {
            assertFalse(Await.value(() -> "a status", LONG, () -> statusOrNull(connector))
                    .ready());
            String message = String.valueOf(
                    assertThrows(DescriptionMismatchException.class, () -> connector.requireFit(List.of("n1")))
                            .getMessage());
            assertTrue(message.startsWith("mine.yaml:2: ") && message.contains("it has no 'value'"), message);
        }
    }

    private static @Nullable NodeStatus statusOrNull(ProcessConnector connector) {
        try {
            return connector.status("n1");
        } catch (IOException starting) {
            return null;
        }
    }

    @Test
    void mistakesInTheFileHaveTheirLine() {
        String message = String.valueOf(
                assertThrows(FileMistakeException.class, () -> driver("command: sh\nsupports: [cas, delte]"))
                        .getMessage());
        assertEquals("mine.yaml:3: 'delte' is not a valid value here. Did you mean 'delete'?", message);
        message = String.valueOf(assertThrows(FileMistakeException.class, () -> driver("command: node a.js {host}"))
                .getMessage());
        assertTrue(message.startsWith("mine.yaml:2: Write 'command' as a list"), message);
        String obstacle =
                Objects.requireNonNull(driver("command: '{here}/pom.xml'").obstacle());
        assertTrue(obstacle.startsWith("mine.yaml:2: ") && obstacle.endsWith("pom.xml' is not executable."), obstacle);
    }
}
