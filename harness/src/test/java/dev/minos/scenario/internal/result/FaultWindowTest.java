package dev.minos.scenario.internal.result;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultWindowTest {
    @Test
    void aRestartFromWhichTheNodeDoesNotReturnHasStruckAndIsReplayed(@TempDir Path run) throws IOException {
        Path log = Files.writeString(run.resolve("faults.jsonl"), """
                {"id":1,"time":10,"phase":"failed","fault":"pause n1","evidence":{"n1":"not as expected: runs"}}
                {"id":2,"time":20,"phase":"skipped","fault":"restart n2","evidence":{}}
                {"id":3,"time":30,"phase":"failed","fault":"restart n3","evidence":{"n3":"not as expected: exited"}}
                """);
        assertEquals(
                List.of(3),
                FaultWindow.struck(run).stream().map(FaultWindow::id).toList());
        Plan replay = Plan.replayOf(log, (intent, fault) -> fault, Long.MAX_VALUE);
        assertEquals(
                List.of("restart n3"),
                replay.steps().stream().map(step -> step.fault().line()).toList());
    }
}
