package dev.minos.scenario.internal.judge.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.life.ExitRule;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.scenario.internal.record.Note;
import dev.minos.system.LogRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges what real programs printed when they crashed. The script {@code record} beside the outputs makes them. */
final class RealCrashesTest {
    private static final Path OUTPUTS = Path.of("src/test/resources/dev/minos/system/internal/crash");

    /** The patterns are those of the shipped system files. */
    private static final LogRules RULES = LogRules.general()
            .with(
                    List.of(Pattern.compile("BUG REPORT START|\\bPANIC: |(got|terminated by) signal (6|7|11)\\b")),
                    List.of());

    @TempDir
    private Path nodes = Path.of("");

    private List<String> excused = List.of();
    private CrashScan scan = new CrashScan(nodes, RULES, node -> List.of());

    /** @param code 0 if the process survived */
    private record Output(String log, int code) {
        static Output of(String name) throws IOException {
            Path prefix = OUTPUTS.resolve(name);
            try (Stream<Path> files = Files.list(prefix.getParent())) {
                Path file = files.filter(one -> one.toString().startsWith(prefix + "."))
                        .findFirst()
                        .orElseThrow();
                return new Output(
                        Files.readString(file),
                        Integer.parseInt(file.getFileName().toString().split("\\.")[1]));
            }
        }

        Output after(String earlier) {
            return new Output(earlier + log, code);
        }

        /** The same crash in another directory, month and process, after other lines. */
        Output onAnotherDay() {
            String moved = log.replaceAll("/tmp/store[.\\w]*", "/srv/other/place")
                    .replace("Jan", "Feb")
                    .replaceAll("\\b0x", "0x1")
                    .replaceAll("\\b\\d{5}\\b", "77");
            return new Output(moved, code).after("became the leader\n12:00:01 ERROR cannot connect to n2\n");
        }
    }

    static List<String> programs() throws IOException {
        try (Stream<Path> all = Files.list(OUTPUTS)) {
            return all.map(path -> path.getFileName().toString())
                    .filter(name -> name.contains("-") && !name.startsWith("silent") && !name.startsWith("erlang"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void twoPlacesAreTwoCrashesAndOnePlaceIsOne(String program) throws IOException {
        Output replay = Output.of(program + "/replay");
        FailureKind first = only(replay);
        assertNotEquals(first.key(), only(Output.of(program + "/compact")).key());
        assertEquals(first.key(), only(replay.onAnotherDay()).key());
        assertTrue(program.startsWith("other") || first.key().startsWith("crashed/"), first::key);
        assertTrue(only(replay.after("opened the log\n")).trace().size() > 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            stores/redis-assert           ; crashed/.*is not true in debugCommand < call.*
            stores/redis-panic            ; crashed/.*DEBUG PANIC.* in debugCommand < call.*
            stores/redis-segfault         ; crashed/.*crashed by signal.* in debugCommand < call.*
            stores/etcd-zap-database      ; crashed/panic: failed to recover .*NewServer < .*StartEtcd.*
            stores/etcd-capnslog-database ; crashed/panic: recovering backend .*NewServer < .*StartEtcd.*
            stores/etcd-zap-wal           ; crashed/code 1: .*crc mismatch.*
            stores/etcd-capnslog-wal      ; crashed/code 1: # C . etcdmain: walpb: crc mismatch
            stores/postgres-checkpoint    ; crashed/.*PANIC: could not locate a valid checkpoint record
            stores/postgres-lock          ; crashed/code 1: .*lock file "postmaster.pid" is empty
            stores/postgres-segfault      ; code-only/.*checkpointer.*Segmentation fault
            stores/mariadb-segfault       ; crashed/.*got signal.* in _Z26handle_connections.*
            stores/zookeeper-path         ; crashed/code 1: java.lang.StringIndex.* in \\S+doWarnForRelativePath.*
            silent-dash/replay            ; code-only/Segmentation fault
            silent-bash/replay            ; code-only/.*Segmentation fault.*
            """)
    void aStoreIsKnownByWhatItSaid(String name, String expected) throws IOException {
        String key = only(Output.of(name)).key();
        assertTrue(key.matches(expected), key);
        assertEquals(key, only(Output.of(name).onAnotherDay()).key());
    }

    @ParameterizedTest
    @CsvSource({"java-thread", "python-thread", "rust-thread", "ruby-thread", "go-handler"})
    void anExceptionThatTheNodeSurvivesHidesNoLaterCrash(String program) throws IOException {
        Output survived = Output.of(program + "/replay");
        List<Output> crashes = new ArrayList<>(List.of(new Output("", 139), Output.of("silent-dash/replay")));
        for (String other : programs()) {
            if (other.startsWith(program.split("-")[0]) || other.startsWith("c-")) {
                crashes.add(Output.of(other + "/compact"));
            }
        }
        // Ruby prints the cause of an exception just as it prints the next one.
        String earlier = survived.log + (program.startsWith("ruby") ? "serving\n" : "");
        for (Output later : crashes) {
            assertEquals(Set.of(only(survived), only(later)), Set.copyOf(kinds("line", later.after(earlier))));
        }
        assertEquals(2, kinds("line wrote", new Output(survived.log, 1)).size());
        assertEquals(
                List.of(only(survived)), kinds("line", new Output(survived.log, 1)), "an exit at once is that crash");
    }

    @ParameterizedTest
    @CsvSource({"java-main", "python-main", "rust-main", "ruby-main", "go-nil", "node-main", "node-system", "c-assert"})
    void aCrashIsTheSameDuringAStopAndAfterThePeersAreBack(String program) throws IOException {
        Output crash = Output.of(program + "/replay");
        assertEquals(List.of(only(crash)), kinds("sigterm line", crash));
        assertEquals(List.of(only(crash)), kinds("started cut_off reconnected line", crash));
        assertEquals(List.of(), excused);
    }

    @Test
    void anExceptionThatWasLoggedBeforeAStopIsNoCrash() throws IOException {
        assertEquals(List.of(), kinds("line sigterm", Output.of("python-main/replay")));
    }

    @ParameterizedTest
    @CsvSource({
        "started cut_off line reconnected, panic: alone",
        "started cut_off reconnected line, panic: timed out waiting for a quorum",
        "started cut_off reconnected line, cannot reach n2",
        "met_error line, cannot write the log"
    })
    void theVerdictQuotesWhatItExcuses(String life, String words) throws IOException {
        assertEquals(List.of(), kinds(life, new Output(words + "\n", 2)));
        assertFalse(excused.isEmpty());
        excused.forEach(clause -> assertTrue(clause.endsWith(words + ")"), clause));
    }

    @ParameterizedTest
    @CsvSource({"silent-dash/replay", "stores/redis-segfault", "go-nil/replay", "c-sanitizer/replay"})
    void aSegmentationFaultBehindAPipeIsNeverExcused(String name) throws IOException {
        Output crash = Output.of(name);
        assertEquals(List.of(only(crash)), kinds("met_error line", new Output(crash.log, 0)));
    }

    @Test
    void aLastLineThatEveryFailureSharesIsNotTheWholeKey() throws IOException {
        Output farewell = new Output("12:00:02 INFO closing\n12:00:02 ERROR Aborting\n", 1);
        assertNotEquals(
                only(farewell.after("12:00:01 ERROR no index\n")), only(farewell.after("12:00:01 ERROR no log\n")));
        assertEquals(
                "code-only/code 1", only(new Output("listening on port 7\n", 1)).key());
    }

    @ParameterizedTest
    @CsvSource({
        "node-main, exit/1, true",
        "rust-main, exit/101, true",
        "rust-abort, exit/134, true",
        "go-nil, exit/2, false"
    })
    void aReleasedKeyMatchesWhatItDidAndNoMore(String program, String key, boolean matches) throws IOException {
        assertEquals(
                matches, only(Output.of(program + "/replay")).releasedKeys().contains(key));
    }

    @Test
    void aCrashThatWasCaughtExplainsNoLaterExit() throws IOException {
        Output fatal = new Output("12:00:01 INFO served\n".repeat(20) + "12:00:02 FATAL the log is corrupt\n", 2);
        assertTrue(kinds("line", fatal.after(Output.of("go-logged/replay").log)).contains(only(fatal)));
        assertEquals(
                2,
                kinds("line", new Output("java.lang.AssertionError\n\tat a.B.c(B.java:1)\nINFO served\n", 7))
                        .size());
    }

    @ParameterizedTest
    @CsvSource({
        "panic: unreachable",
        "thread 'main' panicked at peer.rs:2:3:;the log has a gap",
        "Exception in thread \"QuorumPeer\" java.lang.IllegalStateException",
        "Error: the term went back;    at vote (a.js:1:2);12:00:01 ERROR cannot connect to n2"
    })
    void aWordNearACrashDoesNotMakeItGivingUp(String log) throws IOException {
        assertNotEquals(
                List.of(), kinds("started cut_off reconnected line", new Output(log.replace(';', '\n') + "\n", 2)));
    }

    @Test
    void aRetryThatWasLoggedWithItsTraceIsNoPartOfALaterCrash() throws IOException {
        String retry = "WARNING retrying\nError: connect ECONNREFUSED\n    at send (a.js:1:2)\nINFO applied 5\n";
        for (Output crash : List.of(new Output("", 134), new Output("the log is corrupt\n", 1))) {
            assertEquals(only(crash), only(crash.after(retry)));
        }
    }

    @ParameterizedTest
    @CsvSource({"panic: cannot open /data/PLACE-1.log", "PLACE.cc:12] PANIC: the status is not ok"})
    void theNameOfAFileTellsCrashesApart(String line) throws IOException {
        assertNotEquals(
                only(new Output(line.replace("PLACE", "wal"), 2)),
                only(new Output(line.replace("PLACE", "snapshot"), 2)));
    }

    @Test
    void anUncaughtExceptionDuringAStopMayBeFollowedByAFarewell() throws IOException {
        Output crash = Output.of("python-main/replay");
        assertEquals(List.of(only(crash)), kinds("sigterm line", new Output("INFO bye\n", 1).after(crash.log)));
    }

    @Test
    void theEntriesOfTheLastReleaseStillMatch() throws IOException {
        for (String line : Files.readAllLines(OUTPUTS.resolve("released.tsv"))) {
            String[] row = line.split("\t");
            assertEquals(CrashKey.inAnyBuild(row[1]), only(Output.of(row[0])).key(), row[0]);
        }
    }

    @ParameterizedTest
    @CsvSource({"c-race", "go-race", "c-undefined"})
    void aSanitizersReportFailsARunUnderAnyFaultAndExplainsNoExit(String program) throws IOException {
        Output report = Output.of(program + "/replay");
        assertEquals(List.of(only(report)), kinds("met_error line", report));
        assertEquals(2, kinds("line", new Output(report.log, 1)).size());
        assertEquals(
                Set.of(only(report), only(Output.of(program + "/compact"))),
                Set.copyOf(kinds("line", Output.of(program + "/compact").after(report.log))));
    }

    @Test
    void bothSidesOfARaceIdentifyIt() throws IOException {
        String deep = Output.of("go-race/replay")
                .log
                .replace(
                        "  main.replay()",
                        "  main.a()\n   a.go:1\n  main.b()\n   a.go:1\n  main.c()\n   a.go:1\n  main.d()");
        assertNotEquals(only(new Output(deep, 0)), only(new Output(deep.replace("elect", "vote"), 0)));
    }

    @ParameterizedTest
    @CsvSource({"glog-check, the log has a gap", "abseil-check, the log has a gap", "other-hook, `None` value"})
    void theVerdictBeginsWithTheMessageAndNotWithASignalOrAFrame(String program, String message) throws IOException {
        Output crash = Output.of(program + "/replay");
        FailureKind kind = only(crash);
        assertTrue(kind.description().contains(message), kind::description);
        assertTrue(kind.trace().toString().contains(message), kind.trace()::toString);
        String sentence = scan.ended("n1", crash.code).get(0).sentence();
        assertTrue(sentence.contains(message), sentence);
    }

    @Test
    void theDeathOfAnErlangProcessIsQuotedAndIsNoCrash() throws IOException {
        String routine = "** Reason for termination ==\n** {nodedown,n2}\n";
        assertEquals(List.of(), kinds("line", Output.of("erlang-server/replay").after(routine + routine)));
        assertEquals(
                List.of(
                        "line 10 of n1: ** {{badmatch,error},",
                        "line 22 of n1: exception error: no match of right hand side value error",
                        "line 2 of n1: ** {nodedown,n2}"),
                scan.processDeaths());
    }

    private FailureKind only(Output output) throws IOException {
        List<FailureKind> kinds = kinds("line", output);
        assertEquals(
                1,
                kinds.size(),
                () -> kinds.stream().map(FailureKind::key).toList().toString());
        return kinds.get(0);
    }

    /** @param life the events of the node, among which {@code line} stands for the output */
    private List<FailureKind> kinds(String life, Output output) throws IOException {
        Path log =
                Files.writeString(Files.createDirectories(nodes.resolve("n1")).resolve("node.log"), output.log);
        List<ProcessEvent> events = new ArrayList<>();
        long bytes = 0;
        for (String word : ("started " + life + (output.code == 0 ? "" : " exited")).split(" ")) {
            if (word.equals("line")) {
                bytes = Files.size(log);
            } else {
                events.add(new ProcessEvent(
                        Kind.valueOf(word.toUpperCase(Locale.ROOT)),
                        TimeUnit.SECONDS.toNanos(2L * events.size()),
                        bytes,
                        output.code,
                        "fault"));
            }
        }
        scan = new CrashScan(nodes, RULES, node -> events);
        List<Note> failures = new ArrayList<>(scan.crashes(List.of("n1")).values());
        excused = new ArrayList<>(scan.excused());
        for (var exit : ExitRule.ofExits(events).entrySet()) {
            if (exit.getValue().isCrash()) {
                failures.addAll(scan.ended("n1", output.code));
            } else if (exit.getValue().verdict() == ExitRule.Verdict.EXCUSED) {
                scan.excused("n1", exit.getKey()).ifPresent(excused::add);
            }
        }
        return StoreFailures.kinds(failures, nodes);
    }

    private static final String PYTHON_THREAD = """
            Exception in thread Thread-N (serve):
            Traceback (most recent call last):
              File "/usr/lib/python3.11/threading.py", line 975, in run
                self._target(*self._args, **self._kwargs)
              File "/srv/store.py", line 9, in serve
                replicate(index)
              File "/srv/store.py", line 6, in replicate
                append(index)
              File "/srv/store.py", line 3, in append
                raise ValueError(f"index {index} is beyond the log")
            ValueError: index N is beyond the log
            """;

    private static final String JVM_THREAD = """
            Exception in thread "worker-N" java.lang.AssertionError: index N is beyond the log
            \tat a.Log.append(Log.java:3)
            \tat a.Log$$Lambda$N/0x00007f00N0f4b0.get(Unknown Source)
            \tat a.Server.write(Server.java:17)
            """;

    private static final List<String> NEIGHBOURS = List.of(
            "ERROR Pusher - a follower is behind", "12:00:01 ERROR a vote request failed", "INFO: applied 5 entries");

    @Test
    void interleavedTracebacksAndTheLinesOfOtherThreadsAreOneCrash() throws IOException {
        FailureKind alone = only(new Output(PYTHON_THREAD.replace("N", "1"), 0));
        SplittableRandom random = new SplittableRandom(1);
        for (int trial = 0; trial < 50; trial++) {
            List<Deque<String>> threads = new ArrayList<>(List.of(new ArrayDeque<>(NEIGHBOURS)));
            for (int thread = 0; thread <= trial % 3; thread++) {
                threads.add(new ArrayDeque<>(
                        PYTHON_THREAD.replace("N", "4" + thread).lines().toList()));
            }
            StringBuilder log = new StringBuilder();
            while (!threads.isEmpty()) {
                log.append(threads.get(random.nextInt(threads.size())).remove()).append('\n');
                threads.removeIf(Deque::isEmpty);
            }
            assertEquals(List.of(alone), kinds("line", new Output(log.toString(), 0)), log::toString);
        }
    }

    @Test
    void theCrashOfAJvmThreadDependsNeitherOnItsProcessNorOnItsNeighbours() throws IOException {
        FailureKind alone = only(new Output(JVM_THREAD.replace("N", "1"), 0));
        String crash = JVM_THREAD.replace("N", "27");
        String prefix = "Exception in thread \"worker-27\" ";
        String bare = crash.substring(prefix.length());

        assertEquals(alone, only(new Output(prefix + prefix + bare + bare, 0)));
        for (String neighbour : NEIGHBOURS) {
            assertEquals(alone, only(new Output(prefix + neighbour + "\n" + bare, 0)));
            for (int position = 0; position <= 4; position++) {
                List<String> lines = new ArrayList<>(crash.lines().toList());
                lines.add(position, neighbour);
                assertEquals(alone, only(new Output(String.join("\n", lines) + "\n", 0)), lines::toString);
            }
        }
        assertNotEquals(alone, only(new Output(crash.replace("append", "truncate"), 0)));
    }

    @Test
    void aRuntimeErrorOfAnyThreadHasNoReasonInTheLinesBeforeIt() throws IOException {
        Output crash = Output.of("go-nil/replay");
        FailureKind afterError = only(new Output(crash.log.stripLeading(), crash.code).after(NEIGHBOURS.get(1) + "\n"));

        assertEquals(only(crash), afterError);
        assertTrue(
                afterError
                        .releasedKeys()
                        .contains(afterError.key().replace("crashed/", "crashed/# ERROR a vote request failed | ")),
                afterError.releasedKeys()::toString);
    }

    @Test
    void runningOutOfMemoryIsOneCrashWhereverItStrikes() throws IOException {
        String error = "java.lang.OutOfMemoryError: Java heap space\n";
        String log = "Exception in thread \"a\" " + error + "\tat a.Log.append(Log.java:3)\n"
                + NEIGHBOURS.get(0) + "\nException in thread \"b\" " + error
                + NEIGHBOURS.get(1) + "\n" + error + "\tat a.Server.write(Server.java:17)\n"
                + "Exception: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler in thread \"c\"\n";

        assertNotEquals(only(new Output(log, 0)), only(new Output("java.lang.OutOfMemoryError: Metaspace\n", 0)));
    }
}
