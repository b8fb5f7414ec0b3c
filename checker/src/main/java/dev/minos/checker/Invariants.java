package dev.minos.checker;

import dev.minos.history.History;
import java.util.function.IntConsumer;

/**
 * Checks guarantees that are weaker than linearizability, as Jepsen's and Maelstrom's checkers do: the models
 * {@code total-queue}, {@code set-full}, {@code set-final}, {@code counter-bounds}, {@code counter-final},
 * {@code unique-ids} and {@code kafka}. Each key is an object of its own. The class is thread-safe.
 *
 * <pre>{@code
 * CheckResult result = Invariants.check(history, Models.named("set-full"));
 * Number lost = result.figures().get("lost-count");
 * }</pre>
 *
 * The result has one anomaly for each violated key. Its {@linkplain CheckResult#figures figures} cover all keys;
 * docs/reference/invariants.md lists them.
 */
public final class Invariants {
    private Invariants() {}

    /**
     * Checks a history against an invariant, with the limits of {@link CheckOptions#defaults}.
     *
     * @throws IllegalArgumentException if the model is no {@linkplain Models#invariant invariant}, or has no such
     *     operations
     */
    public static CheckResult check(History history, Model<?> model) {
        return check(history, CheckOptions.defaults().withModel(model), keys -> {});
    }

    /**
     * Checks a history with the model and the limits of {@code options}. A violated key does not stop the check of the
     * others.
     *
     * @param keysDone receives the progress, as in {@link Linearizability#check(History, CheckOptions, IntConsumer)}
     */
    public static CheckResult check(History history, CheckOptions options, IntConsumer keysDone) {
        if (!Models.invariant(options.model())) {
            throw new IllegalArgumentException(
                    "the model " + options.model().name() + " is no invariant; check it with Linearizability");
        }
        return history.size() == 0
                ? CheckResult.unknown("there is nothing to check: the history has no operation")
                : Linearizability.result(history, options.withGracePeriod(null), keysDone);
    }
}
