package dev.minos.checker.internal.dispatch;

import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Limit;
import dev.minos.checker.Verdict;
import java.util.List;

/** Puts the results of the keys together. */
public final class Verdicts {
    private Verdicts() {}

    /** {@code good} is the word for a key without a violation. */
    public static Verdict of(List<KeyResult> keys, long nanos, String good) {
        if (keys.stream().anyMatch(key -> key.decision() == Decision.VIOLATED)) {
            return new Verdict.Violated(keys, nanos);
        }
        List<KeyResult> unknown =
                keys.stream().filter(key -> key.decision() == Decision.UNKNOWN).toList();
        return unknown.isEmpty()
                ? new Verdict.Linearizable(keys, nanos)
                : new Verdict.Unknown(reason(keys, unknown, good), keys, nanos);
    }

    private static String reason(List<KeyResult> keys, List<KeyResult> unknown, String good) {
        long operations = keys.stream().mapToLong(KeyResult::operations).sum();
        long undecided = unknown.stream().mapToLong(KeyResult::operations).sum();
        KeyResult first = unknown.get(0);
        Limit limit = first.limit();
        if (limit == Limit.NO_KNOSSOS) {
            return first.reason();
        }
        String which = keys.size() == 1
                ? String.format("%s (%s)", first.reason(), undecided(operations))
                : String.format(
                        "%d of %d keys (%d of %d operations) are decided and %s; key %s is not, because %s",
                        keys.size() - unknown.size(),
                        keys.size(),
                        operations - undecided,
                        operations,
                        good,
                        first.key(),
                        first.reason());
        return limit == null ? which : which + "; " + limit.help();
    }

    private static String undecided(long operations) {
        return operations == 1 ? "1 operation undecided" : "none of its " + operations + " operations is decided";
    }
}
