package dev.minos.scenario.internal.record;

import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.util.List;

/**
 * The facts that a run records in {@code verdict.json} beside the results of its modes. A later check reads them from
 * there.
 *
 * @param operations how many operations the clients invoked, without the final reads; a lower bound if that was not
 *     recorded
 */
public record RunRecord(
        Notes notes,
        LostWrites lostWrites,
        OnlineResult online,
        long operations,
        List<Window> windows,
        List<UnexplainedResponses> unexplained,
        RunConditions conditions) {
    /** The record of a history that Minos did not run. */
    public static final RunRecord NONE = of(LostWrites.NONE);

    public static RunRecord of(LostWrites lost) {
        return new RunRecord(Notes.NONE, lost, OnlineResult.NONE, 0, List.of(), List.of(), RunConditions.NONE);
    }

    public RunRecord with(Notes more) {
        return new RunRecord(notes.and(more), lostWrites, online, operations, windows, unexplained, conditions);
    }

    /** Returns the store's failures that no history shows. */
    public List<Note> failures() {
        return notes.with(Effect.STORE_FAILED);
    }
}
