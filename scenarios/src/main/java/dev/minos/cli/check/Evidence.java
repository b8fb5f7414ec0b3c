package dev.minos.cli.check;

import dev.minos.checker.NilRead;
import dev.minos.checker.internal.doubt.Vacuity;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.List;

/**
 * How much of a history a pass rests on. Every operation that is no read counts as a write.
 *
 * @param discarded the reads of nil that {@code --nil-read any} left out
 */
record Evidence(int writes, int acknowledged, int reads, int constraining, int discarded) {
    static Evidence of(History history, NilRead nilRead) {
        List<String> functions = history.functions();
        boolean[] isRead = new boolean[functions.size()];
        for (int f = 0; f < isRead.length; f++) {
            isRead[f] = Vacuity.READS.contains(functions.get(f));
        }
        int reads = 0;
        int acknowledged = 0;
        int constraining = 0;
        int discarded = 0;
        for (int op = 0, size = history.size(); op < size; op++) {
            int ok = history.outcome(op) == Outcome.OK ? 1 : 0;
            if (!isRead[history.function(op)]) {
                acknowledged += ok;
                continue;
            }
            reads++;
            if (nilRead == NilRead.ANY
                    && history.result(op) == Values.NULL
                    && history.f(op).equals(Operation.READ)) {
                discarded += ok;
            } else {
                constraining += ok;
            }
        }
        return new Evidence(history.size() - reads, acknowledged, reads, constraining, discarded);
    }

    /** Locks and transactions have no separate reads. */
    String sentence() {
        String ofWrites = "acknowledged: " + CheckText.digits(acknowledged) + " of "
                + CheckText.count(writes, reads == 0 ? "operation" : "write");
        return reads == 0
                ? ofWrites
                : ofWrites + "; successful: " + CheckText.digits(constraining) + " of "
                        + CheckText.count(reads, "read")
                        + (discarded == 0 ? "" : "; left out by --nil-read any: " + CheckText.digits(discarded));
    }
}
