package dev.minos.scenario.internal.judge.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WriteModeVerdictTest {
    private static final List<LostWrites.Key> LOST = List.of(new LostWrites.Key("once-1", List.of(4), "It is gone."));
    private static final WriteModeResult WEAK = new WriteModeResult("w1", false, 9, 9, LOST);
    private static final WriteModeResult DURABLE = new WriteModeResult("majority", true, 9, 9, LOST);

    @Test
    void theLossOfAWeakModeChangesNoOutcome() {
        assertEquals(verdict().conclusion(), verdict(WEAK).conclusion());
        assertEquals(
                verdict().sentence() + " Writes by mode: w1: 1 of 9 lost (allowed).",
                verdict(WEAK).sentence());
    }

    @Test
    void theLossOfADurableModeFailsTheRunButMarksNoReadMode() {
        RunVerdict verdict = verdict(WEAK, DURABLE);
        assertEquals(Conclusion.VIOLATED, verdict.conclusion());
        assertEquals(Cause.LOST_WRITES, verdict.cause());
        assertEquals(0, verdict.lostWrites());
    }

    @Test
    void theModesAreReadBackAsStored() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        verdict(WEAK, DURABLE).writeModes(json);
        assertEquals(
                List.of(WEAK, DURABLE),
                new VerdictReader(Set.of()).read(json).recorded().lostWrites().modes());
    }

    private static RunVerdict verdict(WriteModeResult... modes) {
        return Verdicts.of(List.of(), RunRecord.of(new LostWrites(List.of(), List.of(modes))));
    }
}
