package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.online.Replay;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.OwnHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verdicts on histories that Minos recorded from real clusters. They are in the repository, so nothing is skipped. */
final class OwnHistoriesTest {
    private static final String INDEX = "dev.minos.history.OwnHistory#all";

    @Test
    void theIndexNamesEveryHistory() throws IOException {
        try (Stream<Path> files = Files.list(OwnHistory.DIRECTORY)) {
            assertEquals(
                    files.filter(file -> file.toString().contains(".jsonl")).collect(Collectors.toSet()),
                    OwnHistory.all().stream().map(OwnHistory::file).collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest
    @MethodSource(INDEX)
    void everyEngineFindsTheVerdict(OwnHistory own) throws IOException {
        History history = own.read();
        assertEquals(own.operations(), history.size());
        assertEquals(
                own.indeterminate(),
                history.select(op -> history.outcome(op) == Outcome.INFO).size());
        assertFalse(Linearizability.isVacuous(history, CheckOptions.defaults().ignoringDoubts()));
        for (Engine engine : List.of(Engine.AUTO, Engine.ZONES, Engine.SEARCH)) {
            Verdict verdict = Linearizability.check(
                    history, CheckOptions.defaults().ignoringDoubts().withEngine(engine));
            assertEquals(own.verdict(), verdict.word(), engine.label());
        }
        assertEquals(own.verdict(), Replay.of(history).decision().name().toLowerCase(Locale.ROOT), "online");
    }

    /** Uses nothing of the checker but its answer. */
    @ParameterizedTest
    @MethodSource(INDEX)
    void theVerdictHoldsByTheDefinition(OwnHistory own) throws IOException {
        History history = own.read();
        for (KeyResult key : Linearizability.check(
                        history, CheckOptions.defaults().ignoringDoubts())
                .keys()) {
            List<Operation> operations = IntStream.range(0, history.size())
                    .mapToObj(history::operation)
                    .filter(op -> Objects.equals(op.key(), key.key()))
                    .toList();
            if (key.decision() == KeyResult.Decision.LINEARIZABLE) {
                assertLinearization(
                        operations,
                        key.witness().operations().stream()
                                .map(history::operation)
                                .toList());
            } else {
                assertTrue(hasStaleRead(operations), key::reason);
                Counterexample found = Objects.requireNonNull(key.counterexample());
                assertEquals(own.mode(), found.culprit().mode(), found::sentence);
            }
        }
    }

    private static void assertLinearization(List<Operation> recorded, List<Operation> order) {
        Set<Operation> placed = new HashSet<>(order);
        assertEquals(order.size(), placed.size());
        recorded.stream()
                .filter(op -> op.outcome() == Outcome.OK || op.refused())
                .forEach(op -> assertTrue(placed.contains(op), op::toString));
        Object value = null;
        int latestInvocation = -1;
        for (Operation op : order) {
            assertTrue(op.completed() > latestInvocation, () -> op + " is out of real-time order");
            latestInvocation = Math.max(latestInvocation, op.invoked());
            if (op.outcome() == Outcome.FAIL) {
                assertTrue(op.refused() && !Objects.equals(value, op.expected()), op::toString);
                assertTrue(!op.actualKnown() || Objects.equals(value, op.actual()), op::toString);
            } else if (op.f().equals(Operation.READ)) {
                assertEquals(value, op.result(), op::toString);
            } else {
                assertTrue(!op.f().equals(Operation.CAS) || Objects.equals(value, op.expected()), op::toString);
                value = op.argument();
            }
        }
    }

    /** A read of a value whose only write had been followed by another acknowledged write before the read began. */
    private static boolean hasStaleRead(List<Operation> recorded) {
        List<Operation> writes = recorded.stream()
                .filter(op -> !op.f().equals(Operation.READ) && op.outcome() != Outcome.FAIL)
                .toList();
        for (Operation read : recorded) {
            List<Operation> sources = writes.stream()
                    .filter(write -> read.result() != null && read.result().equals(write.argument()))
                    .toList();
            if (read.f().equals(Operation.READ)
                    && sources.size() == 1
                    && writes.stream()
                            .anyMatch(newer -> sources.get(0).completed() < newer.invoked()
                                    && newer.completed() < read.invoked())) {
                return true;
            }
        }
        return false;
    }
}
