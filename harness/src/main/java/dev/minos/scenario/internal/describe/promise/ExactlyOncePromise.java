package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.describe.state.Copy;
import dev.minos.scenario.internal.describe.state.RetryState;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A repeated write takes effect once, and returns the same result. No read may show an appended value twice. A mode that
 * claims linearizability must also have it, which an overwritten value that returns, or a write that is ignored, violates.
 */
public final class ExactlyOncePromise {
    /** The first operation of these anomalies is the repeated write. */
    public static final String APPLIED_TWICE = "applied-twice";

    public static final String ANOTHER_RESULT = "another-result";

    private final History history;
    private final Map<String, List<Copy>> copies;
    private final Collection<List<Operation>> byKey;

    private ExactlyOncePromise(History history) {
        this.history = history;
        copies = Copy.in(history);
        byKey = IntStream.range(0, history.size())
                .mapToObj(history::operation)
                .collect(Collectors.groupingBy(
                        one -> String.valueOf(one.key()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    public static CheckResult check(History all, CheckContext context) {
        return new ExactlyOncePromise(all.withReadsOf(context.mode())).check(context);
    }

    private CheckResult check(CheckContext context) {
        boolean isLinearizable = context.claimed().impliesLinearizability();
        Optional<Anomaly> found = first(this::appendedTwice)
                .or(() ->
                        isLinearizable ? first(this::returned).or(() -> first(this::anotherResult)) : Optional.empty());
        if (found.isPresent() || !isLinearizable) {
            return CheckResult.of(history.size(), found.stream().toList());
        }
        for (boolean appends : List.of(false, true)) {
            History part =
                    history.select(i -> RetryState.takesAppends(history.keys().get(history.key(i))) == appends);
            CheckOptions options = context.options().withModel(Models.named(appends ? "kv-append" : "kv"));
            CheckResult result = part.size() == 0 ? null : CheckResult.of(Linearizability.check(part, options));
            if (result != null && result.validity() != Validity.VALID) {
                return result;
            }
        }
        return CheckResult.of(history.size(), List.of());
    }

    /** Applies a rule to each repeated write and the operations of its key, and returns the anomaly of the earliest write. */
    private Optional<Anomaly> first(BiFunction<Operation, List<Operation>, Optional<Anomaly>> rule) {
        return byKey.stream()
                .flatMap(ofKey -> ofKey.stream()
                        .filter(write -> copiesOf(write).size() > 1)
                        .flatMap(write -> rule.apply(write, ofKey).stream()))
                .min(Comparator.comparing(
                        anomaly -> anomaly.evidence().get(0).operations().get(0)));
    }

    private List<Copy> copiesOf(Operation write) {
        return copies.getOrDefault(String.valueOf(write.argument()), List.of());
    }

    private Optional<Anomaly> appendedTwice(Operation write, List<Operation> ofKey) {
        return ofKey.stream()
                .filter(read -> write.f().equals(AppendModel.APPEND)
                        && Collections.frequency(RetryState.appendsIn(read.result()), write.argument()) > 1)
                .findFirst()
                .map(read -> Anomaly.of(
                        APPLIED_TWICE,
                        subject(write) + ", and a read shows its value more than once.",
                        Anomaly.Evidence.of("the repeated append", write),
                        Anomaly.Evidence.of("the read", read)));
    }

    /** Finds a value that had taken effect, was overwritten, and is back after a further copy. */
    private Optional<Anomaly> returned(Operation write, List<Operation> ofKey) {
        List<Operation> reads = ofKey.stream()
                .filter(read ->
                        !write.f().equals(AppendModel.APPEND) && Objects.equals(read.result(), write.argument()))
                .toList();
        Operation seen = Stream.concat(reads.stream(), Stream.of(write))
                .min(Comparator.comparingInt(Operation::completed))
                .orElseThrow();
        Optional<Operation> overwrite = ofKey.stream()
                .filter(other ->
                        other.outcome() == Outcome.OK && other.argument() != null && other.invoked() > seen.completed())
                .min(Comparator.comparingInt(Operation::completed));
        return overwrite.flatMap(newer -> reads.stream()
                .filter(read -> read.invoked() > newer.completed() && isSentBetween(write, newer, read))
                .findFirst()
                .map(read -> Anomaly.of(
                        APPLIED_TWICE,
                        subject(write) + ", and its value was back after " + Values.text(newer.argument())
                                + " had replaced it.",
                        Anomaly.Evidence.of("the repeated write", write),
                        Anomaly.Evidence.of("it has taken effect", seen),
                        Anomaly.Evidence.of("the newer write", newer),
                        Anomaly.Evidence.of("the read", read))));
    }

    private boolean isSentBetween(Operation write, Operation earlier, Operation later) {
        return copiesOf(write).stream()
                .anyMatch(copy -> copy.sentNanos() < later.completedNanos() && copy.mayFollow(earlier.invokedNanos()));
    }

    /** The response to a late copy does not count. */
    private Optional<Anomaly> anotherResult(Operation write, List<Operation> ofKey) {
        List<Copy> own = copiesOf(write).stream()
                .filter(copy -> copy.sentNanos() < write.completedNanos())
                .toList();
        return own.stream()
                .filter(copy -> own.stream().anyMatch(copy::contradicts))
                .findFirst()
                .map(any -> Anomaly.of(
                        ANOTHER_RESULT,
                        subject(write) + ", and the responses differ.",
                        Anomaly.Evidence.of("the repeated write", write)));
    }

    private String subject(Operation write) {
        return "The " + write.f() + " of " + Values.text(write.argument()) + " to key " + write.key() + " was sent "
                + copiesOf(write).size() + " times";
    }

    /** Returns what is missing unless some write was first sent before a fault began or ended, and decided again after that. */
    public static @Nullable String untested(History history, List<Window> windows) {
        boolean isTested = Copy.in(history).values().stream()
                .anyMatch(copies -> windows.stream()
                        .flatMap(window -> Stream.of(window.fromNanos(), window.toNanos()))
                        .anyMatch(nanos -> copies.get(0).sentNanos() < nanos
                                && copies.stream().anyMatch(copy -> copy.isDecided() && copy.sentNanos() > nanos)));
        return isTested ? null : "no write was repeated across a fault";
    }
}
