package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.promise.NeedlessChanges;
import dev.minos.scenario.internal.describe.promise.SetHistory;
import dev.minos.system.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The checks of {@code set} and {@code counter} against a search of every order and every subset of indeterminate changes. */
final class IndeterminateProperties {
    private static final WorkloadKind SET = WorkloadKind.of(new SetWorkload());
    private static final CheckContext CONTEXT = new CheckContext(
            "strong", null, Guarantee.LINEARIZABLE, 1, CheckOptions.defaults().ignoringDoubts());

    @Property(tries = 600)
    void aSetIsValidExactlyIfSomeOrderExplainsIt(@ForAll long seed) {
        compare(SET, seed);
    }

    @Property(tries = 600)
    void aCounterIsValidExactlyIfSomeOrderExplainsIt(@ForAll long seed) {
        compare(WorkloadKind.of(new CounterWorkload()), seed);
    }

    @Property(tries = 3000)
    void needlessChangesDecideNothing(@ForAll long seed) {
        History history = anything(SET, new SplittableRandom(seed));
        assertEquals(
                isExplained(SET, operations(history), List.of()),
                isExplained(
                        SET,
                        operations(NeedlessChanges.removeFrom(
                                history, SetHistory.of(history).values())),
                        List.of()));
    }

    private static List<Operation> operations(History history) {
        return IntStream.range(0, history.size()).mapToObj(history::operation).toList();
    }

    private static void compare(WorkloadKind kind, long seed) {
        History history = anything(kind, new SplittableRandom(seed));
        List<Operation> operations = operations(history);
        assertEquals(
                isExplained(kind, operations, List.of()) ? Validity.VALID : Validity.INVALID,
                kind.check(history, CONTEXT).validity(),
                operations::toString);
    }

    /** The state of both is a list of what was added. */
    private static List<Object> after(List<Object> state, String f, Object argument) {
        List<Object> next = new ArrayList<>(state);
        if (f.equals("add")) {
            next.add(argument);
        } else {
            next.remove(argument);
        }
        return next;
    }

    private static Object shown(WorkloadKind kind, List<Object> state) {
        return kind.equals(SET) ? state.stream().map(String::valueOf).sorted().toList() : (Object) (long) state.size();
    }

    private static boolean isExplained(WorkloadKind kind, List<Operation> left, List<Object> state) {
        if (left.stream().allMatch(operation -> operation.outcome() == Outcome.INFO)) {
            return true;
        }
        for (Operation next : left) {
            boolean reads = next.f().equals("read");
            if (left.stream().anyMatch(other -> other.outcome() == Outcome.OK && other.completed() < next.invoked())
                    || (reads && !shown(kind, state).equals(next.result()))) {
                continue;
            }
            List<Operation> rest = new ArrayList<>(left);
            rest.remove(next);
            if (isExplained(
                    kind, rest, reads ? state : after(state, next.f(), Objects.requireNonNull(next.argument())))) {
                return true;
            }
        }
        return false;
    }

    /** Pairs of concurrent operations. Each read returns the latest state or, less often, any earlier one. */
    private static History anything(WorkloadKind kind, SplittableRandom random) {
        HistoryBuilder history = History.builder();
        List<List<Object>> states = new ArrayList<>(List.of(List.of()));
        List<Runnable> completions = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            int process = i;
            List<Object> state = states.get(states.size() - 1);
            if (i == 7 || random.nextInt(5) < 2) {
                Object result = shown(kind, random.nextInt(3) == 0 ? states.get(random.nextInt(states.size())) : state);
                history.in("strong").invoke(process, "read", "k");
                completions.add(() -> history.ok(process, result));
            } else {
                boolean removes = kind.equals(SET) && random.nextInt(3) == 0;
                String f = removes ? "remove" : "add";
                Object argument = kind.equals(SET) ? "e" + (removes ? random.nextInt(1 + i / 2) : i) : (Object) 1L;
                history.invoke(process, f, "k", argument);
                int fate = random.nextInt(4);
                states.add(fate == 0 ? state : after(state, f, argument));
                completions.add(fate < 2 ? () -> history.info(process) : () -> history.ok(process));
            }
            if (i % 2 == 1) {
                completions.forEach(Runnable::run);
                completions.clear();
            }
        }
        return history.snapshot();
    }
}
