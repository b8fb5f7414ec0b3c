package dev.minos.scenario.internal.record.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Link;
import dev.minos.fault.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FaultSpanTest {
    @Test
    void aRestartFromWhichTheNodeDoesNotReturnHasStruckAndIsReplayed(@TempDir Path run) throws IOException {
        Path log = Files.writeString(run.resolve("faults.jsonl"), """
                {"id":1,"time":10,"phase":"failed","fault":"pause n1","evidence":{"n1":"not as expected: runs"}}
                {"id":2,"time":20,"phase":"skipped","fault":"restart n2","evidence":{}}
                {"id":3,"time":30,"phase":"failed","fault":"restart n3","evidence":{"n3":"not as expected: exited"}}
                """);
        assertEquals(
                List.of(3),
                FaultSpan.read(log).stream()
                        .filter(FaultSpan::tookEffect)
                        .map(FaultSpan::id)
                        .toList());
        Plan replay = Plan.replayOf(log, (intent, fault) -> fault, Long.MAX_VALUE);
        assertEquals(
                List.of("restart n3"),
                replay.steps().stream().map(step -> step.fault().line()).toList());
    }

    @Test
    void aFaultHasAPossibleAndACertainTimeAndWasActiveEvenIfItCouldNotBeHealed(@TempDir Path run) throws IOException {
        Path log = Files.writeString(run.resolve("faults.jsonl"), """
                {"id":1,"begun":10,"time":12,"phase":"installed","fault":"cut n1>n2","links":["n1>n2"]}
                {"id":2,"begun":11,"time":13,"phase":"installed","fault":"kill n3","nodes":["n3"]}
                {"id":1,"begun":20,"time":22,"phase":"healed","fault":"cut n1>n2"}
                {"id":2,"begun":21,"time":50,"phase":"failed","fault":"kill n3"}
                """);

        List<FaultSpan> faults = FaultSpan.read(log);

        assertEquals(
                List.of(new Interval(10, 22), new Interval(11, 50)),
                faults.stream().map(FaultSpan::possible).toList());
        assertEquals(
                List.of(new Interval(12, 20), new Interval(13, 50)),
                faults.stream().map(FaultSpan::certain).toList());
        assertEquals(List.of(new Link("n1", "n2")), faults.get(0).links());
        assertTrue(faults.get(1).covers(40));
    }

    @Test
    void aDamagedLinkIsReportedWithItsLine(@TempDir Path run) throws IOException {
        Path log = Files.writeString(run.resolve("faults.jsonl"), """
                {"id":1,"time":12,"phase":"installed","fault":"cut n1>n2","links":["n1>n2"]}
                {"id":2,"time":13,"phase":"installed","fault":"cut n1>n3","links":["n1n3"]}
                """);

        IOException e = assertThrows(IOException.class, () -> FaultSpan.read(log));

        assertEquals(log + ":2: expected a link such as n1>n2, not 'n1n3'", e.getMessage());
    }
}
