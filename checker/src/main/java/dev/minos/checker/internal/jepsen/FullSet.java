package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.FinalSet;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.jepsen.SetSweep.Element;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * No element of a set is lost, as in Jepsen's {@code set-full}. An element is known once an add of it is acknowledged or
 * a read has returned it. It is stable if the last read to begin contains it, and lost if that read began after it was
 * known and lacks it. Reads may be stale. Maelstrom's {@code broadcast} is an add.
 */
public final class FullSet implements Invariant {
    private static final long NANOS_PER_MILLI = 1_000_000;

    @Override
    public String engine() {
        return "set-full";
    }

    @Override
    public void validate(History history) {
        Invariant.requireFunctions(engine(), history, List.of("add", "broadcast", Operation.READ));
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        SetSweep sweep = new SetSweep(history, operations, FinalSet.elements(initial), budget);
        List<Element> all = sweep.elements();
        List<Element> stable = all.stream().filter(Element::isStable).toList();
        List<Element> lost = all.stream().filter(sweep::isLost).toList();
        boolean timed = Arrays.stream(operations)
                .allMatch(op -> history.invokedNanos(op) >= 0
                        && (history.completed(op) == History.NEVER || history.completedNanos(op) >= 0));
        tally.count("attempt", all.size());
        tally.count("stable", stable.size());
        report(tally, "lost", lost);
        report(
                tally,
                "never-read",
                all.stream()
                        .filter(one -> !one.isStable() && !sweep.isLost(one))
                        .toList());
        report(
                tally,
                "stale",
                stable.stream()
                        .filter(one -> timed ? millis(history, one, one.lastAbsent) > 0 : sweep.wasMissed(one))
                        .toList());
        if (timed) {
            tally.latencies("stable", latencies(history, stable, one -> one.lastAbsent));
            tally.latencies("lost", latencies(history, lost, one -> one.lastPresent));
        }
        sweep.reportOddities(tally);
        if (!lost.isEmpty()) {
            return explain(history, lost.get(0));
        }
        long unchecked = all.stream()
                .filter(one -> !one.isStable() && one.knownBy != History.NONE)
                .count();
        if (unchecked > 0 && !stable.isEmpty()) {
            tally.warn("the last successful read began before " + Phrases.count(unchecked, "element")
                    + " had been acknowledged or seen, so a loss there would go unnoticed; end the test with a read");
        }
        return stable.isEmpty()
                ? Result.unknown(
                        "no element is stable: no last read contains one that was added; end the test with a read")
                : Result.valid();
    }

    private static void report(Tally tally, String name, List<Element> elements) {
        tally.count(name, elements.size());
        tally.values(name, elements.stream().<@Nullable Object>map(element -> element.value));
    }

    private static long[] latencies(History history, List<Element> elements, ToIntFunction<Element> read) {
        return elements.stream()
                .mapToLong(element -> millis(history, element, read.applyAsInt(element)))
                .toArray();
    }

    /** Whole milliseconds from when the element was known until just after {@code read} began; at least 0. */
    private static long millis(History history, Element element, int read) {
        if (read == History.NONE) {
            return 0;
        }
        long known = element.isInitial() ? history.invokedNanos(0) : history.completedNanos(element.knownBy);
        return Math.max(0, history.invokedNanos(read) + 1 - known) / NANOS_PER_MILLI;
    }

    private static Result explain(History history, Element element) {
        String value = Tally.text(element.value);
        Proof proof = new Proof(history).with(element.lastAbsent, "the last successful read; it lacks " + value);
        String known;
        if (element.isInitial()) {
            known = "the set held it initially";
        } else if (history.f(element.knownBy).equals(Operation.READ)) {
            proof.with(element.add, "tried to add " + value).with(element.knownBy, "returned " + value);
            known = Proof.name(history, element.knownBy) + " had returned it before that read began";
        } else {
            proof.with(element.knownBy, "acknowledged");
            known = Proof.name(history, element.knownBy) + " had added it before that read began";
        }
        return proof.of(
                "lost-element",
                element.lastAbsent,
                Proof.name(history, element.lastAbsent) + ", the last successful one, lacks " + value + " although "
                        + known);
    }
}
