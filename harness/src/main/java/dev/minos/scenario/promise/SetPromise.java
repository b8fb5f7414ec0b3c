package dev.minos.scenario.promise;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.promise.internal.Findings;
import dev.minos.scenario.promise.internal.NeedlessChanges;
import dev.minos.scenario.promise.internal.Presence;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that sets neither lose nor resurrect elements: {@code add} and {@code remove} of an element, {@code read} of
 * all of them. An element is added by one operation only.
 *
 * <p>Each element is decided exactly ({@link Presence}): lost, resurrected and invented ones, and stale reads. Then
 * every set is searched as one object, because two reads may each be right about every element and still contradict one
 * another in the order of two additions. That search may end without a verdict; then only the elements are verified,
 * which is the guarantee.
 */
public final class SetPromise {
    private static final Duration SEARCH = Duration.ofSeconds(10);
    private static final String ADD = "add";
    private static final String REMOVE = "remove";
    private static final String IN = "in";

    private SetPromise() {}

    /** Checks the reads of one mode. */
    public static Verdict judge(History all, String mode, CheckOptions options) {
        History history = all.withReadsOf(mode);
        Findings findings = new Findings("elements");
        Presence presence = new Presence(history, options);
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            switch (operation.f()) {
                case ADD -> presence.changes(i, element(operation), IN);
                case REMOVE -> presence.changes(i, element(operation), null);
                case Operation.READ -> {
                    if (operation.outcome() == Outcome.OK) {
                        String set = operation.key() + "/";
                        presence.shows(i, key -> key.startsWith(set), shown(set, operation.result()));
                    }
                }
                default -> throw new IllegalArgumentException("a set has no " + operation.f());
            }
        }
        if (presence.sightings() == 0) {
            return Findings.nothing("no read in this mode succeeded");
        }
        presence.judge(findings, SetPromise::reworded);
        Verdict elements = findings.verdict();
        return elements instanceof Verdict.Linearizable
                ? together(NeedlessChanges.removeFrom(history), elements, options)
                : elements;
    }

    /** The counterexample of an element's register, with the key, the element and the operations of its set. */
    private static Counterexample reworded(Counterexample found) {
        Operation culprit = found.culprit();
        String name = String.valueOf(found.key()).substring((culprit.key() + "/").length());
        String element = Phrases.value(found.operations().stream()
                .flatMap(op -> named(op, name))
                .findFirst()
                .orElse(name));
        Function<Operation, String> fact = op -> (op.f().equals(Operation.READ)
                        ? named(op, name).findAny().isPresent() ? "contains " : "lacks "
                        : op.f() + "s ")
                + element;
        Map<Integer, String> roles = new HashMap<>(found.roles());
        found.shown().forEach(op -> roles.put(op.index(), fact.apply(op)));
        Operation proof = found.evidence();
        String reason = switch (found.kind()) {
            case VALUE_FROM_NOWHERE -> ", which was never added";
            case READ_FROM_THE_FUTURE -> ", whose add began only after the read had completed";
            default ->
                proof == null || found.kind() == Counterexample.Kind.ORDER_CONFLICT
                        ? "; no order of these operations explains all their results"
                        : " although the " + proof.f() + " by process " + proof.process() + ", which "
                                + fact.apply(proof) + ", had completed before it began";
        };
        String sentence = Phrases.capitalized(Phrases.operation(culprit)) + " " + fact.apply(culprit) + reason;
        return new Counterexample(
                culprit.key(), found.operations(), roles, found.kind(), sentence, culprit, proof, found.gapNanos());
    }

    /** The element with that text, if the operation changes or returns it. */
    private static Stream<Object> named(Operation operation, String name) {
        Stream<?> all = operation.result() instanceof Collection<?> read
                ? read.stream()
                : Stream.ofNullable(operation.argument());
        return all.filter(element -> element != null && name.equals(element.toString()))
                .map(Object.class::cast);
    }

    /** An element of one set is another than the same element of another set. */
    private static String element(Operation operation) {
        return operation.key() + "/" + operation.argument();
    }

    private static Map<String, String> shown(String set, @Nullable Object elements) {
        Map<String, String> shown = new HashMap<>();
        if (elements instanceof Collection<?> collection) {
            collection.forEach(element -> shown.put(set + element, IN));
        }
        return shown;
    }

    private static Verdict together(History history, Verdict elements, CheckOptions options) {
        Duration patience = options.timeout().compareTo(SEARCH) < 0 ? options.timeout() : SEARCH;
        Verdict whole =
                Linearizability.check(history, options.withModel(new Sets()).withTimeout(patience));
        if (whole instanceof Verdict.Violated) {
            return whole;
        }
        Findings both = new Findings("elements");
        elements.keys().forEach(both::add);
        if (whole instanceof Verdict.Linearizable) {
            whole.keys().forEach(both::add);
        }
        return both.verdict();
    }

    /** A set to which elements are added and from which they are removed. */
    static final class Sets implements Model<Set<Object>> {
        @Override
        public String name() {
            return "set-with-remove";
        }

        @Override
        public Set<Object> initial() {
            return Set.of();
        }

        @Override
        public boolean anonymous() {
            return true;
        }

        @Override
        public @Nullable Set<Object> step(Set<Object> state, Operation operation) {
            Object element = operation.argument();
            if (operation.f().equals(Operation.READ)) {
                Object result = operation.result();
                Set<Object> read = result instanceof Collection<?> collection ? new HashSet<>(collection) : Set.of();
                return state.equals(read) ? state : null;
            }
            if (element == null || state.contains(element) == operation.f().equals(ADD)) {
                return state;
            }
            Set<Object> changed = new HashSet<>(state);
            if (operation.f().equals(ADD)) {
                changed.add(element);
            } else {
                changed.remove(element);
            }
            return changed;
        }

        @Override
        public boolean observes(Operation operation) {
            return operation.f().equals(Operation.READ);
        }
    }
}
