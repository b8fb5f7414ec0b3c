package dev.minos.scenario.internal.record.timeline;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;

/** The one definition of a served request in a history. {@link Reply#decided} applies it to a response as it arrives. */
public final class Served {
    private Served() {}

    /** Returns whether the store decided the operation: it succeeded, or was rejected because of a mismatch or a conflict. */
    public static boolean is(History history, int i) {
        return history.outcome(i) == Outcome.OK || history.refused(i) || Reply.MISMATCH.equals(history.error(i));
    }
}
