package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;

/** Random automata against a brute force that tries each order and each next state, without sets of states. */
final class NondeterministicModelProperties {
    private static final int STATES = 4;

    /** @param edges for each state, argument and result, the next states as bits */
    private record Automaton(List<Integer> edges) implements NondeterministicModel<Integer> {
        @Override
        public String name() {
            return "automaton";
        }

        @Override
        public Set<Integer> initial() {
            return Set.of(0, 1);
        }

        @Override
        public Set<Integer> nextStates(Integer state, Operation operation) {
            int at = 4 * state + (Boolean.TRUE.equals(operation.argument()) ? 2 : 0);
            int bits = operation.result() instanceof Boolean result
                    ? edges.get(at + (result ? 1 : 0))
                    : edges.get(at) | edges.get(at + 1);
            return IntStream.range(0, STATES)
                    .filter(next -> (bits >> next & 1) != 0)
                    .boxed()
                    .collect(Collectors.toSet());
        }

        boolean explains(int state, List<Operation> rest) {
            return rest.stream().allMatch(op -> op.outcome() == Outcome.INFO)
                    || rest.stream()
                            .filter(op -> rest.stream().noneMatch(other -> other.completed() < op.invoked()))
                            .anyMatch(op -> nextStates(state, op).stream()
                                    .anyMatch(next -> explains(
                                            next,
                                            rest.stream()
                                                    .filter(other -> !other.equals(op))
                                                    .toList())));
        }
    }

    @Property(tries = 500, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theVerdictIsThatOfBruteForce(@ForAll long seed) {
        Random random = new Random(seed);
        Automaton model = new Automaton(IntStream.range(0, 4 * STATES)
                .mapToObj(edge -> random.ints(2, 0, 1 << STATES).reduce(-1, (both, set) -> both & set))
                .toList());
        History history = history(random, 2 + random.nextInt(7));
        List<Operation> all =
                IntStream.range(0, history.size()).mapToObj(history::operation).toList();
        boolean valid = model.initial().stream().anyMatch(state -> model.explains(state, all));
        Verdict verdict = Linearizability.check(
                history,
                CheckOptions.defaults().ignoringDoubts().withModel(model).withThreads(1));
        assertEquals(valid ? "linearizable" : "violated", verdict.word());
        Statistics.collect(valid);
        Statistics.coverage(seen -> seen.check(valid).percentage(share -> share < 95));
    }

    private static History history(Random random, int size) {
        HistoryBuilder clients = History.builder();
        List<Integer> open = new ArrayList<>();
        while (clients.size() < size || !open.isEmpty()) {
            if (clients.size() < size && (open.isEmpty() || random.nextInt(3) == 0)) {
                open.add(clients.size());
                clients.invoke(clients.size(), "step", null, random.nextBoolean());
            } else if (random.nextInt(8) == 0) {
                clients.info(open.remove(0));
            } else {
                clients.ok(open.remove(random.nextInt(open.size())), random.nextBoolean());
            }
        }
        return clients.build();
    }
}
