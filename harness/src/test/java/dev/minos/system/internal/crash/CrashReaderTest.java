package dev.minos.system.internal.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes knowledge away from the reader. Different crashes must still differ, and their messages must be quoted. */
final class CrashReaderTest {
    private static final Path OUTPUTS = Path.of("src/test/resources/dev/minos/system/internal/crash");
    private static final Set<TraceFormat> ALL = EnumSet.allOf(TraceFormat.class);

    /** @param message a part of what it prints */
    record Program(String name, TraceFormat row, String message) {}

    static Stream<Program> programs() {
        return Stream.of(
                        of(TraceFormat.JVM, "NoSuchElement", "java-main", "java-thread", "java-wrapped"),
                        of(TraceFormat.GO, "nil pointer", "go-nil", "go-handler"),
                        of(TraceFormat.GO, "unlocked mutex", "go-fatal"),
                        of(TraceFormat.GO, "is missing", "go-logged"),
                        of(TraceFormat.GO_RACE, "DATA RACE", "go-race"),
                        of(TraceFormat.RUST, "`None`", "rust-main", "rust-thread", "rust-abort", "rust-backtrace"),
                        of(TraceFormat.RUST, "`None`", "rust-full", "other-hook"),
                        of(TraceFormat.PYTHON, "Expecting value", "python-main", "python-thread", "python-wrapped"),
                        of(TraceFormat.PYTHON, "Fatal Python", "python-segfault"),
                        of(TraceFormat.NODE_JS, "Cannot read", "node-main", "node-promise", "node-library"),
                        of(TraceFormat.NODE_JS, "no such file", "node-system"),
                        of(TraceFormat.RUBY, "undefined method", "ruby-main", "ruby-thread", "ruby-typo"),
                        of(TraceFormat.SANITIZER, "unknown address", "c-sanitizer"),
                        of(TraceFormat.SANITIZER, "memory leaks", "c-leak"),
                        of(TraceFormat.SANITIZER, "integer overflow", "c-undefined"),
                        of(TraceFormat.THREAD_SANITIZER, "data race", "c-race"),
                        of(TraceFormat.GLOG, "the log has a gap", "glog-check", "abseil-check"),
                        of(TraceFormat.GLOG, "received", "glog-segfault", "abseil-segfault"),
                        of(TraceFormat.NATIVE, "checks", "c-assert"))
                .flatMap(programs -> programs);
    }

    private static Stream<Program> of(TraceFormat row, String message, String... names) {
        return Stream.of(names).map(name -> new Program(name, row, message));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void crashesDifferWithoutTheirRow(Program program) throws IOException {
        assertToldApart(program, EnumSet.complementOf(EnumSet.of(program.row)), log -> log);
    }

    @ParameterizedTest
    @MethodSource("programs")
    void crashesDifferIfAHookPrintsTheirFirstLine(Program program) throws IOException {
        assertToldApart(program, ALL, CrashReaderTest::hooked);
    }

    @ParameterizedTest
    @MethodSource("programs")
    @TakesLong
    void crashesDifferWithoutAnyRowBeforeALongShutdown(Program program) throws IOException {
        // A signal leaves no time for that.
        String shutdown = program.name.endsWith("segfault") ? "" : shutdown() + "12:00:03 ERROR Aborting\n";
        assertToldApart(program, EnumSet.noneOf(TraceFormat.class), log -> log + shutdown);
    }

    private static String hooked(String log) {
        return log.stripLeading()
                .replaceFirst("^(Exception in thread|panic:|fatal error:|thread '\\S+'|Traceback)?", "[store] oops, ")
                .replace("panicked at", "failed at")
                .replace("panic serving", "while serving");
    }

    private static String shutdown() {
        return IntStream.range(0, 300)
                .mapToObj(i -> "12:00:02 INFO closing shard " + i + " of table " + (char) ('g' + i % 20) + "\n")
                .collect(Collectors.joining());
    }

    private static void assertToldApart(Program program, Set<TraceFormat> table, UnaryOperator<String> change)
            throws IOException {
        Path replay = file(program.name, "replay");
        int code = Math.max(1, Integer.parseInt(replay.getFileName().toString().split("\\.")[1]));
        String log = Files.readString(replay);
        List<CrashReport> first = read(change.apply(log), code, table);
        assertTrue(first.stream().anyMatch(one -> one.message().contains(program.message)), first::toString);
        for (String other : List.of(
                Files.readString(file(program.name, "compact")),
                log.replace(program.message, program.message + " too"))) {
            List<String> later = identities(read(change.apply(other), code, table));
            assertFalse(identities(first).containsAll(later), later::toString);
        }
        String again = log.replaceAll("\\b0x", "0x1").replaceAll("/tmp/store[.\\w]*", "/srv/other");
        assertEquals(identities(first), identities(read(change.apply(again), code, table)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REASON;*** SIGABRT received ***",
                "12:00:01 REASON;Aborted (core dumped)",
                "REASON;terminate called without an active exception",
                "caught SIGABRT;reason: REASON;./store(die+0x1f)[0x4005d0]",
                "REASON;./store(die+0x1f)[0x4005d0];./store(main+0x1f)[0x4005e0]",
                "REASON;Please tell the maintainers.;FRAMES",
                "12:00:01 REASON;SHUTDOWN12:00:03 ERROR Aborting",
                "12:00:01 ERROR REASON;SHUTDOWN12:00:03 ERROR cannot close the listener",
                "12:00:01 ERROR timeout, REASON;12:00:03 ERROR Aborting",
                "12:00:01,123 - store - CRITICAL - REASON;12:00:03 ERROR cannot close the listener",
                "12:00:01 WARN REASON;12:00:03 ERROR Aborting",
                "REASON;Error;    at die (store.js:1:2)",
                "panic: cannot start;REASON;;goroutine 1 [running]:;main.main();\t/a/store.go:1 +0x1",
                "thread 'main' panicked at main.rs:1:2:;cannot start;;Caused by:;    REASON;note: run with a backtrace",
                "12:00:01 ERROR REASON;panic: see above;;goroutine 1 [running]:;main.main();\t/a/store.go:1 +0x1",
                "12:00:01 ERROR REASON;Traceback (most recent call last):;  File \"a.py\", line 1, in f;    assert False;AssertionError",
                "FATAL REASON;Fatal Python error: Aborted;;Current thread 0x01 (most recent call first):;  File \"a.py\", line 1 in f",
                "12:00:01 level=error msg=\"in the list of peers, REASON\";12:00:01 level=fatal msg=\"could not open the store\"",
                "12:00:01 REASON;12:00:01 database closed",
                "Traceback (most recent call last):;  File \"a.py\", line 1, in f;    check();RuntimeError: violated:;  - REASON",
                "  + Exception Group Traceback (most recent call last):;  |   File \"a.py\", line 1, in f;  |     run();  | ExceptionGroup: 1 error;  +-+---- 1 ----;    | KeyError: REASON",
                "Error: recovery failed;    at open (/a/store.js:4:52) {;  why: 'REASON';}",
                "Exception in thread \"main\" a.Failure;\tat a.Store.run(Store.java:1);\tSuppressed: a.Failure: REASON;\t\t... 1 more",
                "REASON;;GOROUTINES"
            })
    void aReasonIsNeverLeftOut(String lines) {
        String log = lines.replace(';', '\n')
                .replace("FRAMES", "[bt] 0x4005d0 ??\n".repeat(100))
                .replace("GOROUTINES", "goroutine 7 [select]:\nmain.wait()\n\t/a/store.go:1 +0x1\n\n".repeat(500))
                .replace("SHUTDOWN", shutdown());
        List<CrashReport> gap = read(log.replace("REASON", "the log has a gap"), 134, ALL);
        assertEquals(1, gap.size(), gap::toString);
        assertTrue(gap.get(0).message().contains("the log has a gap"), gap::toString);
        assertNotEquals(identities(gap), identities(read(log.replace("REASON", "the term went back"), 134, ALL)));
    }

    @Test
    void aFatalErrorBeforeATrapIsItsReason() {
        assertFalse(read("Fatal error: the log has a gap", 132, ALL).get(0).isCodeOnly());
        assertTrue(read("cannot renew the lease", 139, ALL).get(0).isCodeOnly());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            Exception in thread "main" a.Failure;\tat a.Store.lambda$serve$N(Store.java:1)
            Exception in thread "main" a.Failure;\tat a.Store$N.run(Store.java:1)
            panic: no;;goroutine 1 [running]:;main.serve.funcN();\t/a/store.go:1 +0x1
            got SIGSEGV;./store(serve+0xN)[0x4005d0];./store(+0xN)[0x4005e0]
            """)
    void anUnrelatedBuildChangesNoIdentity(String lines) {
        String log = lines.replace(';', '\n');
        assertEquals(
                identities(read(log.replaceAll("N\\b", "1"), 139, ALL)),
                identities(read(log.replaceAll("N\\b", "2"), 139, ALL)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "got SIGSEGV;./store(+0x12)[0x4005d0];./store(main+0x1f)[0x4005e0]",
                "got SIGSEGV;./store(handler+0x5d)[0x4005c0];/lib/libc.so.6(+0x3c)[0x7f50];./store(+0x12)[0x4005d0];./store(main+0x1f)[0x4005e0]",
                "WARNING: ThreadSanitizer: data race (pid=1);  Read of size 4:;    #0 <null> <null> (store+0x11f0)"
            })
    void aPlaceWithoutANameIdentifiesNothing(String lines) {
        assertTrue(read(lines.replace(';', '\n'), 139, ALL).get(0).isCodeOnly());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12:00:01 WARN avoided a data race between two elections",
                "WARNING: DATA RACE detection is off",
                "INFO built with ThreadSanitizer: yes",
                "INFO installed crash handlers for SIGSEGV",
                "12:00:01 WARN cannot register a handler of the fatal signal 7 (SIGBUS)",
                "SIGSEGV handler installed",
                "level=info msg=\"signal handlers set up\" signals=SIGSEGV,SIGBUS,SIGILL",
                "[main] send SIGABRT to get a dump of all threads",
                "12:00:01 INFO core dumps on SIGSEGV go to /var/crash",
                "watchdog_signal = SIGABRT",
                "WARNING: ThreadSanitizer: memory layout is incompatible, possibly due to high-entropy ASLR.",
                "12:00:01 WARN script.lua:3:1: runtime error: attempt to compare nil"
            })
    void aLineThatOnlyMentionsABugIsNoReport(String line) {
        assertTrue(ALL.stream().noneMatch(row -> row.announces(line)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#  SIGSEGV (0xb) at pc=0x00007f, pid=1, tid=2",
                "SIGABRT: abort",
                "12:00:01.123 [worker 3] SIGBUS",
                "2027-01-01T12:00:01Z SIGSEGV in compaction",
                "[signal SIGBUS: bus error code=0x2]",
                "E0101 12:00:01.1 7 logging.cc:1] *** SIGSEGV (@0x0) received by PID 7",
                "12:00:01 INFO exited: store (terminated by SIGSEGV (core dumped); not expected)",
                "Fatal signal 11 (SIGSEGV), code 1",
                "12:00:01 ERROR worker 3: SIGILL",
                "crash handler: caught SIGSEGV in install_snapshot, will exit",
                "the installed signal handler received SIGSEGV",
                "Got signal: 6 (SIGABRT)",
                "child 7 died with <Signals.SIGSEGV: 11>",
                "worker 7 was killed by SIGBUS",
                "process didn't exit successfully: `store` (signal: 11, SIGSEGV: invalid memory reference)",
                "[ERROR] Worker (pid:7) was sent SIGABRT!",
                "WARN worker 3 failed: SIGSEGV"
            })
    void aLineThatReportsASignalIsACrashAtAnyLevel(String line) {
        assertTrue(TraceFormat.NATIVE.announces(line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store.c", "/usr/include/c++/12/array", "bits/vector.tcc"})
    void aReportOfUndefinedBehaviorIsItsLineInAnyFile(String file) {
        String report = file + ":61:36: runtime error: index 5 out of bounds for type 'int [4]'";
        assertTrue(TraceFormat.SANITIZER.announces(report));
        assertEquals(
                read(report + "\nPUT k ok", 0, ALL).get(0).identity(),
                read(report + "\nGET k absent", 0, ALL).get(0).identity());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ERROR out of bounds file=store.rs line=N",
                "{\"msg\":\"error\",\"file\":\"store.rs\",\"line\":N}"
            })
    void thePlaceInAStructuredLogTellsCrashesApart(String line) {
        assertNotEquals(
                identities(read(line.replace("N", "7"), 134, ALL)), identities(read(line.replace("N", "8"), 134, ALL)));
    }

    private static List<CrashReport> read(String log, int code, Set<TraceFormat> table) {
        Predicate<String> isCrashLine = line -> table.stream().anyMatch(row -> row.announces(line));
        CrashReader reader = new CrashReader(log.lines().toList(), isCrashLine, table);
        List<CrashReport> reports = new ArrayList<>(reader.logged());
        reports.add(reader.ofExit(code));
        return reports.stream().distinct().toList();
    }

    private static List<String> identities(List<CrashReport> reports) {
        return reports.stream().map(CrashReport::identity).toList();
    }

    private static Path file(String program, String place) throws IOException {
        try (Stream<Path> files = Files.list(OUTPUTS.resolve(program))) {
            return files.filter(one -> one.getFileName().toString().startsWith(place))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
