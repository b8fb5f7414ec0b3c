package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.Model;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A history with its verdict as read, and the means to check it again in another reading. One thread. */
final class Question {
    /** The trials of a violation get this long, or a multiple of its check. Those of a pass get the whole timeout. */
    private static final Duration LEAST = Duration.ofSeconds(5);

    private static final int FACTOR = 3;

    final History history;
    final CheckOptions options;
    final Doubts.Guarantee guarantee;
    final CheckResult result;

    private final Doubts.Check check;
    private final Duration checking;
    private final long startNanos = System.nanoTime();
    private int @Nullable [] unsuccessful;

    Question(
            History history,
            CheckOptions options,
            Doubts.Guarantee guarantee,
            Doubts.Check check,
            CheckResult result,
            Duration checking) {
        this.history = history;
        this.options = options;
        this.guarantee = guarantee;
        this.check = check;
        this.result = result;
        this.checking = checking;
    }

    boolean isViolated() {
        return result.validity() == Validity.INVALID;
    }

    /** The operations that are not ok. Several rules look only at these, and most histories have few. */
    IntStream unsuccessful() {
        if (unsuccessful == null) {
            IntStream.Builder found = IntStream.builder();
            for (int op = 0; op < history.size(); op++) {
                if (history.outcome(op) != Outcome.OK) {
                    found.add(op);
                }
            }
            unsuccessful = found.build().toArray();
        }
        return IntStream.of(unsuccessful);
    }

    /** Null for transactions. */
    @Nullable
    ConfiguredModel<?> model() {
        boolean hasModel = guarantee != Doubts.Guarantee.ISOLATION && guarantee != Doubts.Guarantee.BANK;
        return hasModel ? ConfiguredModel.of(options.model()) : null;
    }

    boolean hasOwnModel() {
        ConfiguredModel<?> model = model();
        return model != null && !model.isBuiltIn();
    }

    /** Whether trials that are merely thorough should still be made. */
    boolean hasTimeToSpare() {
        return System.nanoTime() - startNanos < LEAST.toNanos();
    }

    /** Options for one trial, which raises no doubts of its own and needs no minimal counterexample. */
    CheckOptions brief() {
        Duration left = options.timeout().minusNanos(System.nanoTime() - startNanos);
        Duration wanted = isViolated() ? Collections.max(List.of(LEAST, checking.multipliedBy(FACTOR))) : left;
        Duration limit = Collections.max(List.of(Collections.min(List.of(left, wanted)), Duration.ofMillis(1)));
        return options.ignoringDoubts()
                .withEngine(Engine.AUTO)
                .withGracePeriod(Duration.ZERO)
                .withTimeout(limit);
    }

    CheckResult check(History other) {
        return check.apply(other, brief());
    }

    /** The same question about another reading of the history. */
    Question about(History other) {
        return new Question(other, options, guarantee, check, check(other), checking);
    }

    CheckResult withClientOrders(boolean isBrief) {
        return check.withClientOrders(history, brief(), Objects.requireNonNull(result.verdict()), isBrief);
    }

    /** The result with the user's own limits, for a result that is shown. */
    CheckResult explain(History other) {
        return check.apply(other, options);
    }

    Validity check(Model<?> other) {
        return check.apply(history, brief().withModel(other)).validity();
    }

    /** Words for a verdict that fit after "the history". */
    static String words(Validity validity) {
        return validity == Validity.UNKNOWN ? "could not be decided" : "is " + validity.text();
    }
}
