package dev.minos.scenario.internal.judge.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.system.LogRules;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CrashScanTest {
    private static final LogRules RULES = LogRules.general()
            .with(
                    List.of(Pattern.compile("level=error")),
                    List.of(new LogRules.Allowed(
                            Pattern.compile("disk"), Set.of("disk-full"), true, "its disk is full")));

    @TempDir
    private Path nodes = Path.of("");

    @Test
    void aNodeThatEndedIsToldWithItsLastWordsWhateverItWroteBefore() throws IOException {
        Path log = Files.createDirectory(nodes.resolve("n1")).resolve("node.log");
        Files.writeString(log, "café\n  the id is empty\n\n", StandardCharsets.ISO_8859_1);
        assertEquals(
                "node n1 crashed with exit code 1 (the end of its log: the id is empty)",
                scan("n1").ended("n1", 1).get(0).clause().sentence());
        assertTrue(scan("n1").ended("n2", 137).get(0).clause().sentence().endsWith("it printed nothing)"));
    }

    @Test
    void aCrashIsQuotedFromItsOwnProcess() throws IOException {
        log("n1", "closing", "ready");
        List<ProcessEvent> events =
                List.of(new ProcessEvent(Kind.EXITED, 0, 8, 139, ""), new ProcessEvent(Kind.STARTED, 1, 8, 0, ""));
        assertEquals(
                "closing",
                new CrashScan(nodes, RULES, node -> events)
                        .ended("n1", 139)
                        .get(0)
                        .clause()
                        .logged());
    }

    @Test
    void whatBreaksDownIsNamedByNodeAndLine() throws IOException {
        log("n1", "ready", "level=warn msg=slow", "level=info msg=\"a panic: nothing of the kind\"");
        log(
                "n2",
                "ready",
                "Exception in thread \"main\" java.lang.IllegalStateException",
                "level=error msg=bad n=1",
                "level=error msg=bad n=2");
        List<Note> found = List.copyOf(
                scan("n1", "kill").crashes(List.of("n1", "n2", "n3")).values());
        assertEquals(2, found.size(), found::toString);
        assertTrue(
                found.get(0)
                        .clause()
                        .sentence()
                        .startsWith("the log of n2 reports a crash, line 2: Exception in thread"),
                found::toString);
        assertTrue(found.get(1).clause().sentence().endsWith("(and 1 more such lines)"), found::toString);
    }

    @Test
    void whatAFaultExplainsIsNoCrashWhereTheFaultWas() throws IOException {
        log("n1", "level=error msg=\"no space on disk\"");
        assertEquals(Map.of(), scan("n1", "disk-full", "kill").crashes(List.of("n1")));
        assertEquals(1, scan("n1", "kill").crashes(List.of("n1")).size());
        assertEquals(1, scan("n2", "disk-full").crashes(List.of("n1")).size());
    }

    @Test
    void aLaterLookDoesNotReadHarmlessLinesAgain() throws IOException {
        CrashScan scan = scan("n1");
        log("n1", "all is well");
        assertEquals(Map.of(), scan.crashes(List.of("n1")));
        // As long as the line that it replaces: only who reads that again finds it.
        log("n1", "panic: here", "panic: behind");
        assertEquals(
                Set.of(new CrashScan.Line("n1", 2)), scan.crashes(List.of("n1")).keySet());
    }

    @Test
    void aLogThatWasBegunAnewIsReadFromItsBegin() throws IOException {
        CrashScan scan = scan("n1");
        log("n1", "ready", "all is well");
        assertEquals(Map.of(), scan.crashes(List.of("n1")));
        log("n1", "panic: no");
        assertEquals(
                Set.of(new CrashScan.Line("n1", 1)), scan.crashes(List.of("n1")).keySet());
    }

    /** Amid a word, a letter or the end of a line, before the fault that excuses a line or after it. */
    @Test
    void whereverALookFallsTheLastOneFindsTheSame() throws IOException {
        byte[] all = "café\r\nlevel=error disk\n\n50%\rpanic: né\nno panic: yes\nlevel=error"
                .getBytes(StandardCharsets.UTF_8);
        Path log = Files.createDirectory(nodes.resolve("n1")).resolve("node.log");
        List<ProcessEvent> full = faults(Kind.FAULT_HERE, "disk-full");
        for (List<ProcessEvent> before : List.of(List.<ProcessEvent>of(), full)) {
            for (int written = 0; written <= all.length; written++) {
                AtomicReference<List<ProcessEvent>> events = new AtomicReference<>(before);
                CrashScan scan = new CrashScan(nodes, RULES, node -> events.get());
                Files.write(log, Arrays.copyOf(all, written));
                scan.crashes(List.of("n1"));
                events.set(full);
                Files.write(log, all);
                assertEquals(
                        List.of(
                                "the log of n1 reports a crash, line 5: 50% | panic: né | no panic: yes",
                                "the log of n1 reports a crash, line 7: no panic: yes | level=error"),
                        scan.crashes(List.of("n1")).values().stream()
                                .map(Note::clause)
                                .map(Clause::sentence)
                                .toList(),
                        "after " + written + " bytes");
            }
        }
    }

    @Test
    void aCrashKeepsTheKeysThatEarlierReleasesGaveIt() throws IOException {
        log("n1", "panic: no index.");
        List<Note> found = new ArrayList<>(scan("n1").crashes(List.of("n1")).values());
        found.addAll(scan("n1").ended("n1", 2));
        assertEquals(
                List.of(List.of("crash/panic: no index.", "crash/panic: no index")),
                StoreFailures.kinds(found, nodes).stream()
                        .map(FailureKind::releasedKeys)
                        .toList());
    }

    @Test
    @TakesLong
    void manyStartsThatGaveUpOnTheirPeersLeaveRoomForACrash() throws IOException {
        String start = "panic: cannot connect to the peers\n" + ".\n".repeat(1200);
        List<ProcessEvent> events = new ArrayList<>();
        events.add(new ProcessEvent(Kind.STARTED, 0, 0, 0, ""));
        for (long i = 1; i <= 90; i++) {
            for (Kind kind : List.of(Kind.STARTED, Kind.CUT_OFF, Kind.RECONNECTED, Kind.EXITED)) {
                long bytes = (kind == Kind.EXITED ? i : i - 1) * start.length();
                events.add(new ProcessEvent(kind, events.size(), bytes, 2, "isolate"));
            }
        }
        events.add(new ProcessEvent(Kind.STARTED, events.size(), 90L * start.length(), 0, ""));
        log("n1", start.repeat(90) + "panic: the log has a gap");
        assertEquals(
                List.of("panic: the log has a gap"),
                new CrashScan(nodes, RULES, node -> events)
                        .crashes(List.of("n1")).values().stream()
                                .map(Note::clause)
                                .map(Clause::logged)
                                .toList());
    }

    @Test
    void crashesBeyondTheLimitHaveOneKeyOnEveryNode() throws IOException {
        log(
                "db-a",
                IntStream.rangeClosed(1, 21)
                        .mapToObj(i -> "panic: " + "no ".repeat(i))
                        .toArray(String[]::new));
        List<Note> found = List.copyOf(scan("db-a").crashes(List.of("db-a")).values());
        assertTrue(StoreFailures.kinds(found, nodes).stream()
                .anyMatch(kind -> kind.key().equals("failure/a log reports more crashes than were read")));
    }

    @Test
    void theWordsOutOfMemoryAreACrashOnlyIfTheyExplainAnExit() throws IOException {
        log("n1", "policy when out of memory: refuse", "serving");
        CrashScan serving = scan("n1");
        assertEquals(Map.of(), serving.crashes(List.of("n1")));
        assertTrue(serving.excused().get(0).contains("policy when out of memory"));

        log("n1", "policy when out of memory: refuse", "serving", "panic: no such table");
        assertEquals(List.of("crashed/panic: no such table"), keysAfterExit());

        log("n1", "serving", "cannot grow the table: out of memory");
        assertEquals(List.of("last-words/cannot grow the table: out of memory"), keysAfterExit());
    }

    private List<String> keysAfterExit() throws IOException {
        ProcessEvent exit = new ProcessEvent(Kind.EXITED, 0, Files.size(nodes.resolve("n1/node.log")), 2, "");
        return new CrashScan(nodes, RULES, node -> List.of(exit))
                .crashes(List.of("n1")).values().stream().map(Note::symptom).toList();
    }

    @Test
    void aCrashThatEndsWithAFrameIsQuotedFromTheStartOfItsPassage() throws IOException {
        log("n1", "panicked at src/a.rs:4:9:", "the file is cut", "", "Stack:", "   0: <unknown>", "  29: <unknown>");

        Note crash = scan("n1").ended("n1", 134).get(0);

        assertTrue(crash.sentence().contains("panicked at src/a.rs:4:9: | the file is cut"), crash::sentence);
        assertEquals(
                "last-words/code 134 (SIGABRT): panicked at # | the file is cut | Stack: | # <unknown> | # <unknown> @ a.rs:4",
                crash.symptom());
    }

    @Test
    void aRefusalToStartIsQuotedByTheAllowedLine() throws IOException {
        log("n1", "store 1.0 with " + "an option, ".repeat(30), "FATAL: the disk is busy", "shutting down");
        long end = Files.size(nodes.resolve("n1/node.log"));
        ProcessEvent exit = new ProcessEvent(Kind.EXITED, 0, end, 1, "");
        List<ProcessEvent> events = List.of(
                new ProcessEvent(Kind.FAULT_HERE, 0, 0, 1, "disk-full n1"),
                new ProcessEvent(Kind.STARTED, 0, 0, 0, ""),
                new ProcessEvent(Kind.REFUSED, 0, end, 0, ""),
                exit);

        String clause =
                new CrashScan(nodes, RULES, node -> events).excused("n1", exit).orElseThrow();

        assertTrue(clause.endsWith("(FATAL: the disk is busy)"), clause);
    }

    private CrashScan scan(String hit, String... verbs) {
        return new CrashScan(
                nodes, RULES, node -> faults(node.equals(hit) ? Kind.FAULT_HERE : Kind.FAULT_ELSEWHERE, verbs));
    }

    private static List<ProcessEvent> faults(Kind where, String... verbs) {
        return Stream.of(verbs)
                .map(verb -> new ProcessEvent(where, 0, 0, verb.hashCode(), verb))
                .toList();
    }

    @Test
    void otherProgramsBreakDownInOtherWords() throws IOException {
        for (String line : List.of(
                "panic: runtime error: index out of range",
                "fatal error: all goroutines are asleep - deadlock!",
                "[signal SIGSEGV: segmentation violation]",
                "# A fatal error has been detected by the Java Runtime Environment:",
                "java.lang.OutOfMemoryError: Java heap space",
                "Terminating with exit status -1: Failed to bind")) {
            log("n1", line);
            assertEquals(1, scan("n1").crashes(List.of("n1")).size(), line);
        }
    }

    private void log(String node, String... lines) throws IOException {
        Files.createDirectories(nodes.resolve(node));
        Files.write(nodes.resolve(node).resolve("node.log"), List.of(lines));
    }
}
