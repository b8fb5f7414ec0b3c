package dev.minos.fault.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.Trigger;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FileStepTest {
    @Test
    void whatDiffersBetweenRunsIsMasked() {
        assertEquals("wal/N.wal", FileStep.masked("wal/0000000a-000001f0.wal"));
        assertEquals("N/log_N", FileStep.masked("3f2a-beef-77c1/log_12-40"));
        assertEquals("db/a_b_", FileStep.masked("db/a b*"));
        assertEquals("raft.db/log.N", FileStep.masked("raft.db/log.aad"));
        assertEquals(".", FileStep.masked(""));
    }

    @Test
    void theTextOfAStepIsATriggerForThatStepAlone() {
        List<FileStep> steps = Stream.of("", "log", "log.1", "log.new", "{a: b}/[", "after 1s", "following")
                .map(FileStep::masked)
                .flatMap(path -> Stream.of(
                        new FileStep("fsync", path, "start"),
                        new FileStep("write", path, "start"),
                        new FileStep("fsync", path, "write " + path)))
                .toList();
        for (FileStep step : steps) {
            var matcher = Trigger.parse("file " + step.text() + " within 1s").matcher();
            assertEquals(
                    List.of(step),
                    steps.stream()
                            .filter(other -> matcher.test(FileStep.BEFORE + other.text()))
                            .toList());
        }
    }

    @Test
    void aRenameWithoutContextIsNotHeldBeforeItHappens() {
        assertFalse(Trigger.parse("file rename").matcher().test("before rename log following start"));
    }

    @Test
    void faultsReadBackAndMistakesAreRefused() {
        for (String line : List.of("unsync-drop it strict", "disk-error it once")) {
            assertEquals(line, Fault.parse(line).line());
        }
        assertEquals("strict", ((PowerFault) Fault.parse("torn-write n1 strict")).glob());
        for (String text : List.of("write log following", "following start", "fsync following chmod", "write a b")) {
            assertThrows(IllegalArgumentException.class, () -> Trigger.parse("file " + text), text);
        }
    }
}
