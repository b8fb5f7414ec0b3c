package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos check} asks of a directory in Maelstrom's store what Maelstrom asked. */
final class CheckMaelstromStoreTest {
    private static final String STALE_SET = edn("0|add|1|ok|1", "1|read|nil|ok|[]", "1|read|nil|ok|[1]");
    private static final String STALE_COUNTER = edn("0|add|3|ok|3", "1|read|nil|ok|0", "1|read|nil|ok|3");
    private static final String STALE_TRANSACTION =
            edn("0|txn|[[:w 1 1]]|ok|[[:w 1 1]]", "1|txn|[[:r 1 nil]]|ok|[[:r 1 nil]]");
    private static final String ONE_ID_OF_TWO = edn("0|generate|nil|ok|1", "1|generate|nil|info|nil");

    @TempDir
    private Path store = Path.of("");

    private Path run = Path.of("");

    @Test
    void theDirectoryNamesTheWorkload() throws IOException {
        run("g-set", STALE_SET);
        check(0, "workload asks (set-full)");
        check(1, "VIOLATED", "--model", "set");
        run("pn-counter", STALE_COUNTER);
        check(0, "workload asks (counter-final)");
        run("g-counter", edn("0|add|3|ok|3", "1|read|nil|ok|2"));
        check(1, "wrong-final-read");
        run = Files.createSymbolicLink(store.resolve("latest"), run);
        check(1, "wrong-final-read");
    }

    @Test
    void aCopyElsewhereIsKnownByItsLogOrItsResults() throws IOException {
        run("copy", STALE_SET);
        check(1, "suggest --model set,");
        results(" :workload {:valid? true,\n            :stable-count 1},\n :valid? true}");
        check(0, "workload asks (set-full)");
        run("other", STALE_COUNTER);
        log(":workload :g-counter");
        check(0, "workload asks (counter-final)");
    }

    @Test
    void aTestOfJepsenWithTheSameNameIsNotMaelstroms() throws IOException {
        run("g-set", STALE_SET);
        Files.writeString(run.resolve("results.edn"), "{:valid? false}");
        check(1, "suggest --model set,");
    }

    @Test
    void finalReadsWithoutAddsAreNotThoseOfARegister() throws IOException {
        run("copy", edn("0|read|nil, :final? true|ok|[]"));
        check(2, "no element is stable");
    }

    @Test
    void everyEchoMustReturnItsPayload() throws IOException {
        run("echo", edn("0|echo|\"a\"|ok|{:type \"echo_ok\", :echo \"a\"}"));
        check(0, "valid");
        run("echo", edn("0|echo|\"a\"|ok|{:type \"echo_ok\", :echo \"b\"}"));
        check(1, "wrong-echo");
        run("echo", edn("0|echo|\"a\"|ok|{:echo \"a\"}", "0|echo|\"a\"|info|\"a\""));
        check(1, "no-echo");
    }

    @Test
    void theKeysOfLinKvAreIndependent() throws IOException {
        run("lin-kv", edn("0|write|[0 1]|ok|[0 1]", "0|write|[1 2]|ok|[1 2]", "0|read|[0 nil]|ok|[0 1]"));
        check(0, "2 keys");
    }

    @Test
    void transactionsAreCheckedAtTheLevelOfTheRun() throws IOException {
        run("txn-rw-register", STALE_TRANSACTION);
        check(2, "name the level with --consistency");
        check(0, "read-committed", "--consistency", "read-committed");
        results(" :workload {:valid? false},\n :valid? false}");
        check(1, "not strict-serializable");
        Files.delete(run.resolve("results.edn"));
        log(":workload :txn-rw-register\n :consistency-models (:novel)");
        check(64, "jepsen.log names a level that Minos lacks");
        log(":workload :txn-rw-register\n :consistency-models (:read-committed)");
        check(0, "read-committed");
        check(1, "not strict-serializable", "--consistency", "strict-serializable");
        log(":workload :txn-rw-register\n :consistency-models [:strict-serializable]");
        check(1, "not strict-serializable");
    }

    @Test
    void availabilityCountsIfTheRunAskedForIt() throws IOException {
        run("unique-ids", ONE_ID_OF_TWO);
        check(0, "valid");
        results(" :availability {:valid? false, :ok-fraction 0.5},\n :valid? false}");
        check(1, "1 of 2 requests failed");
        log(":availability 0.5\n :workload :unique-ids");
        check(0, "its results.edn has :valid? false");
        log(":availability :total\n :workload :unique-ids");
        check(1, "unavailable");
    }

    @Test
    void aKindOfOperationThatNeverSucceededIsNoPass() throws IOException {
        run("lin-kv", edn("0|write|[0 1]|ok|[0 1]", "0|cas|[0 [1 2]]|fail|[0 [1 2]]", "0|read|[0 nil]|ok|[0 1]"));
        check(2, "no cas succeeded");
    }

    @Test
    void aRunThatWasCutShortHasNoFinalReadsToJudge() throws IOException {
        run("g-set", "");
        Files.delete(run.resolve("history.edn"));
        log(":workload :g-set}\n"
                + Stream.of(":invoke\t:add\t1", ":ok\t:add\t1", ":invoke\t:read\tnil", ":ok\t:read\t[]")
                        .map(event -> "2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t" + event)
                        .collect(Collectors.joining("\n"))
                + "\n");
        check(2, "Maelstrom did not finish this run");
    }

    @Test
    void theFinalPollsOfKafkaComeFromTheTextHistory() throws IOException {
        run("kafka", edn("0|send|[[:send \"7\" 1]]|ok|[[:send \"7\" [0 1]]]", "1|poll|[[:poll]]|ok|[[:poll]]"));
        check(65, "only in history.txt");
        String sent = "0\t:invoke\t:send\t[[:send \"7\" 1]]\n0\t:ok\t:send\t[[:send \"7\" [0 1]]]\n";
        String polled = sent + "1\t:invoke\t:poll\t[[:poll]]\n1\t:ok\t:poll\t";
        Files.writeString(run.resolve("history.txt"), polled + "[[:poll {\"7\" [[0 1]]}]]\n");
        check(0, "history.txt: 2 operations");
        Files.writeString(run.resolve("history.txt"), polled + "[[:poll {}]]\n");
        check(1, "no poll returned it");
    }

    @Test
    void aDashIsStandardInputAndAnEmptyPathIsRefused() {
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(STALE_COUNTER.getBytes(StandardCharsets.UTF_8)));
        try {
            run = Path.of("-");
            check(1, "-: 3 operations");
            check(64, "only once", "-");
        } finally {
            System.setIn(original);
        }
        run = Path.of("");
        check(64, "The path is empty");
    }

    /** Each operation is process, function, argument, outcome and result. */
    private static String edn(String... operations) {
        return Stream.of(operations)
                .map(operation -> operation.split("\\|", -1))
                .map(op -> "{:process %s, :type :invoke, :f :%s, :value %s}\n".formatted(op[0], op[1], op[2])
                        + "{:process %s, :type :%s, :f :%s, :value %s}\n".formatted(op[0], op[3], op[1], op[4]))
                .collect(Collectors.joining());
    }

    private void run(String workload, String history) throws IOException {
        run = Files.createDirectories(store.resolve(workload).resolve("20240101T100000.000Z"));
        Files.writeString(run.resolve("history.edn"), history);
    }

    private void log(String options) throws IOException {
        Files.writeString(
                run.resolve("jepsen.log"),
                "2024-01-01 10:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test:\n"
                        + "{:db #object[maelstrom.db]\n " + options + "\n");
    }

    private void results(String rest) throws IOException {
        Files.writeString(run.resolve("results.edn"), "{:net {:all {:recv-count 4}},\n" + rest);
    }

    private void check(int code, String expected, String... options) {
        StringWriter out = new StringWriter();
        PrintWriter all = new PrintWriter(out, true);
        String[] line = Stream.concat(Stream.of("check", run.toString()), Stream.of(options))
                .toArray(String[]::new);
        assertEquals(code, Main.execute(all, all, line), out::toString);
        assertTrue(out.toString().contains(expected), out::toString);
    }
}
