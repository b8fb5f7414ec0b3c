package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.model.Drains;
import dev.minos.checker.internal.model.Responses;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Every acknowledged enqueue comes out of the queue, and only what was enqueued does, as in Jepsen's
 * {@code total-queue}. Order and time play no part, and elements count as a multiset. Linear.
 */
public final class TotalQueue implements Invariant {
    private static final String ENQUEUE = "enqueue";
    private static final String DEQUEUE = "dequeue";

    /** How many enqueues and how many dequeues of a lost element a counterexample shows. */
    private static final int SHOWN = 7;

    /** How often one element went in and came out. An initial element counts as acknowledged. */
    private static final class Element {
        final @Nullable Object value;
        int initial;
        int attempted;
        int failed;
        int acknowledged;
        int dequeued;

        Element(@Nullable Object value) {
            this.value = value;
        }

        int ok() {
            return Math.min(dequeued, attempted);
        }

        int unexpected() {
            return attempted == 0 ? dequeued : 0;
        }

        int duplicated() {
            return dequeued - ok() - unexpected();
        }

        int lost() {
            return Math.max(0, acknowledged - dequeued);
        }

        int recovered() {
            return Math.max(0, ok() - acknowledged);
        }
    }

    @Override
    public String engine() {
        return "total-queue";
    }

    @Override
    public void validate(History history) {
        Invariant.requireFunctions(engine(), history, List.of(ENQUEUE, DEQUEUE, Drains.DRAIN));
        for (int op = 0; op < history.size(); op++) {
            if (history.f(op).equals(Drains.DRAIN)) {
                Collection<?> unused = Drains.elements(history.operation(op));
            }
        }
    }

    @Override
    public boolean observes(String f) {
        return !f.equals(ENQUEUE);
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        Ledger ledger =
                new Ledger(history, operations, initial instanceof Collection<?> given ? given : List.of(), budget);
        ledger.report(tally);
        return ledger.result(tally);
    }

    /** The elements of one queue. */
    private static final class Ledger {
        private final History history;
        private final int[] operations;
        private final Map<@Nullable Object, Element> elements = new LinkedHashMap<>();

        Ledger(History history, int[] operations, Collection<?> initial, SearchBudget budget) {
            this.history = history;
            this.operations = operations;
            for (Object value : initial) {
                Element element = element(value);
                element.initial++;
                element.attempted++;
                element.acknowledged++;
            }
            int empty = 0;
            for (int op : operations) {
                budget.step();
                if (is(op, ENQUEUE)) {
                    enqueue(history.operation(op));
                } else if (is(op, DEQUEUE) && history.outcome(op) == Outcome.OK && history.result(op) == Values.NULL) {
                    empty++;
                } else {
                    returned(op).forEach(value -> element(value).dequeued++);
                }
            }
            // A dequeue of nil found the queue empty, unless an enqueue of nil needs it.
            Element nil = elements.get(null);
            if (nil != null) {
                nil.dequeued += Math.min(empty, nil.lost());
            }
        }

        private Element element(@Nullable Object value) {
            return elements.computeIfAbsent(value, Element::new);
        }

        private void enqueue(Operation enqueue) {
            Element element = element(enqueue.argument());
            element.attempted++;
            element.acknowledged += isAcknowledged(enqueue) ? 1 : 0;
            element.failed += enqueue.outcome() != Outcome.INFO && !isAcknowledged(enqueue) ? 1 : 0;
        }

        private static boolean isAcknowledged(Operation enqueue) {
            return enqueue.outcome() == Outcome.OK && !Responses.isDeclined(enqueue);
        }

        private boolean is(int op, String f) {
            return history.f(op).equals(f);
        }

        /** What an operation took out of the queue. */
        private Collection<?> returned(int op) {
            if (is(op, ENQUEUE) || history.outcome(op) != Outcome.OK) {
                return List.of();
            }
            return is(op, DEQUEUE)
                    ? Collections.singletonList(history.values().get(history.result(op)))
                    : Drains.elements(history.operation(op));
        }

        void report(Tally tally) {
            tally.count("attempt", sum(element -> element.attempted));
            tally.count("acknowledged", sum(element -> element.acknowledged));
            tally.count("ok", sum(Element::ok));
            report(tally, "lost", Element::lost);
            report(tally, "unexpected", Element::unexpected);
            report(tally, "duplicated", Element::duplicated);
            report(tally, "recovered", Element::recovered);
            Element failed =
                    first(element -> element.dequeued > 0 && element.failed > 0 && element.failed == element.attempted);
            if (failed != null) {
                tally.tolerate(
                        Tally.text(failed.value) + " was dequeued although its enqueue failed; total-queue counts it as"
                                + " recovered. Record a timeout as :info, not as :fail");
            }
            if (first(element -> element.acknowledged + element.dequeued > 0) == null) {
                tally.warn("no element was acknowledged or dequeued, so none could be lost");
            }
        }

        private void report(Tally tally, String name, ToIntFunction<Element> amount) {
            tally.count(name, sum(amount));
            tally.values(
                    name,
                    elements.values().stream()
                            .filter(element -> amount.applyAsInt(element) > 0)
                            .<@Nullable Object>map(element -> element.value));
        }

        private long sum(ToIntFunction<Element> amount) {
            return elements.values().stream().mapToLong(amount::applyAsInt).sum();
        }

        private @Nullable Element first(Predicate<Element> wanted) {
            return elements.values().stream().filter(wanted).findFirst().orElse(null);
        }

        /** The last operation with this function and outcome; {@link History#NONE} if there is none. */
        private int last(String f, Outcome outcome) {
            return Arrays.stream(operations)
                    .filter(op -> is(op, f) && history.outcome(op) == outcome)
                    .max()
                    .orElse(History.NONE);
        }

        Result result(Tally tally) {
            Element lost = first(element -> element.lost() > 0);
            Element unexpected = first(element -> element.unexpected() > 0);
            int crashed = remover();
            if (lost != null && crashed == History.NONE) {
                return lost(lost, tally);
            }
            if (unexpected != null) {
                int op = dequeues(unexpected)[0];
                String value = Tally.text(unexpected.value);
                return new Proof(history)
                        .with(op, "returned " + value)
                        .of(
                                "unexpected-element",
                                op,
                                Proof.name(history, op) + " returned " + value + ", which no operation enqueued");
            }
            return lost == null
                    ? Result.valid()
                    : Result.unknown(Tally.text(lost.value) + " is missing, but " + Proof.name(history, crashed)
                            + " is indeterminate and may have removed it");
        }

        /** An indeterminate dequeue in a counterexample would seem to explain the one loss that it shows. */
        private int lastWithOutcome() {
            return Arrays.stream(operations)
                    .filter(op -> history.outcome(op) != Outcome.INFO)
                    .max()
                    .orElse(operations[operations.length - 1]);
        }

        /** An indeterminate operation, if such operations may have removed all missing elements; else {@link History#NONE}. */
        private int remover() {
            int drain = last(Drains.DRAIN, Outcome.INFO);
            long dequeues = Arrays.stream(operations)
                    .filter(op -> is(op, DEQUEUE) && history.outcome(op) == Outcome.INFO)
                    .count();
            return drain == History.NONE && dequeues >= sum(Element::lost) ? last(DEQUEUE, Outcome.INFO) : drain;
        }

        private int[] dequeues(Element element) {
            return Arrays.stream(operations)
                    .filter(op -> returned(op).stream().anyMatch(value -> Objects.equals(value, element.value)))
                    .toArray();
        }

        private Result lost(Element element, Tally tally) {
            int[] enqueues = Arrays.stream(operations)
                    .filter(op -> is(op, ENQUEUE)
                            && Objects.equals(history.values().get(history.argument(op)), element.value)
                            && isAcknowledged(history.operation(op)))
                    .toArray();
            int[] dequeues = dequeues(element);
            String value = Tally.text(element.value);
            Proof proof = new Proof(history);
            Arrays.stream(enqueues)
                    .skip(Math.max(0, enqueues.length - SHOWN))
                    .forEach(op -> proof.with(op, "acknowledged"));
            if (enqueues.length <= SHOWN) {
                Arrays.stream(dequeues).limit(SHOWN).forEach(op -> proof.with(op, "returned " + value));
            }
            int drain = last(Drains.DRAIN, Outcome.OK);
            if (drain != History.NONE && Arrays.binarySearch(dequeues, drain) < 0) {
                proof.with(drain, "the last successful drain; it lacks " + value);
            }
            int culprit = enqueues.length > 0 ? enqueues[enqueues.length - 1] : lastWithOutcome();
            proof.with(
                    culprit,
                    history.outcome(culprit) == Outcome.INFO ? "indeterminate" : "the last completed operation");
            warnOfDoubts(tally);
            String in = element.initial > 0
                    ? "the queue received " + value + " " + Proof.times(element.acknowledged)
                            + ", counting its initial elements"
                    : enqueues.length == 1
                            ? Proof.name(history, culprit) + " put " + value + " into the queue"
                            : enqueues.length + " acknowledged enqueues put " + value + " into the queue";
            String out = element.dequeued == 0
                    ? "no dequeue or drain returned it"
                    : "it came out only " + Proof.times(element.dequeued);
            return proof.of("lost-element", culprit, in + ", but " + out);
        }

        /** Jepsen's rule assumes a test that empties the queue. */
        private void warnOfDoubts(Tally tally) {
            int filled = -1;
            int emptied = -1;
            for (int op : operations) {
                if (history.outcome(op) == Outcome.OK && is(op, ENQUEUE)) {
                    filled = Math.max(filled, history.completed(op));
                } else if (history.outcome(op) == Outcome.OK
                        && (is(op, Drains.DRAIN) || history.result(op) == Values.NULL)) {
                    emptied = history.invoked(op);
                }
            }
            if (emptied <= filled) {
                tally.warn("no drain or empty dequeue began after the last enqueue was acknowledged, so a lost element"
                        + " may still be in the queue; end the test with a drain");
            }
            int crashed = last(DEQUEUE, Outcome.INFO);
            if (crashed != History.NONE) {
                tally.warn(Proof.name(history, crashed) + " is indeterminate and may have removed an element, but more"
                        + " elements are missing than such dequeues can explain");
            }
        }
    }
}
