package dev.minos.cli.internal.check;

import dev.minos.checker.NilRead;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.List;
import java.util.Set;

/**
 * How much of a history a pass rests on. Every operation that is no read counts as a write.
 *
 * @param discarded the reads of nil that {@code --nil-read any} left out
 * @param hasWritten whether an ok operation wrote, which a transaction need not
 */
record Evidence(int writes, int acknowledged, int reads, int constraining, int discarded, boolean hasWritten) {
    private static final Set<String> READS = Set.of(Operation.READ, "dequeue", "drain", "poll");
    private static final Set<String> MODELS_WITH_STEPS =
            Set.of("list-append", "rw-register", "multi-register", "kafka");
    private static final Set<String> READING_STEPS = Set.of("r", Operation.READ, "poll");

    static Evidence of(History history, String model, NilRead nilRead) {
        List<String> functions = history.functions();
        boolean[] isRead = new boolean[functions.size()];
        for (int f = 0; f < isRead.length; f++) {
            isRead[f] = READS.contains(functions.get(f));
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
        boolean hasWritten = MODELS_WITH_STEPS.contains(model) ? hasCommittedWrite(history) : acknowledged > 0;
        return new Evidence(history.size() - reads, acknowledged, reads, constraining, discarded, hasWritten);
    }

    private static boolean hasCommittedWrite(History history) {
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) == Outcome.OK
                    && (hasWritingStep(history, history.argument(op)) || hasWritingStep(history, history.result(op)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasWritingStep(History history, int value) {
        return history.values().get(value) instanceof List<?> steps
                && steps.stream()
                        .anyMatch(step -> step instanceof List<?> parts
                                && !parts.isEmpty()
                                && !READING_STEPS.contains(
                                        String.valueOf(parts.get(0)).replace(":", "")));
    }

    /** Locks and transactions have no separate reads. */
    String sentence() {
        String ofWrites = "acknowledged: " + CheckText.digits(acknowledged) + " of "
                + CheckText.count(writes, reads == 0 ? "operation" : "write");
        return reads == 0
                ? ofWrites
                : ofWrites + "; constraining the result: " + CheckText.digits(constraining) + " of "
                        + CheckText.count(reads, "read");
    }

    List<String> warnings() {
        if (!hasWritten) {
            return List.of("no write was acknowledged, so no read could show a stale or lost one");
        }
        return reads > 0 && constraining == 0 ? List.of("no read constrained the result") : List.of();
    }
}
