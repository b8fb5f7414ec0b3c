package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.explain.Statement.statement;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The statements of the monitor of multi-register. */
final class TransactionStatements {
    static final List<Statement> CLAUSES = List.of(
            statement("no order of these operations explains that OP read ", c -> c.about(1, "txn")),
            statement(", while OP read ", c -> c.about(1, "txn")),
            statement(
                    "<?: and >?VAL from register NUM",
                    c -> steps(c.it).stream()
                            .anyMatch(
                                    step -> "r".equals(step.get(0)) && c.is(2, step.get(1)) && c.is(1, step.get(2)))));

    private TransactionStatements() {}

    /** The transaction without the reads that an omitted transaction could explain. */
    static Operation projected(Operation o, Claim c) {
        List<List<?>> all = steps(o);
        List<List<?>> rest = new ArrayList<>();
        for (List<?> step : all) {
            boolean external = "r".equals(step.get(0)) && writes(rest, step).isEmpty();
            if (!external
                    || c.omitted().stream().noneMatch(other -> leaves(other, step) && isInTime(other, o, step, c))) {
                rest.add(step);
            }
        }
        return Definition.with(o, rest, o.outcome(), rest);
    }

    /** Whether the writer began before the reader completed, and no other write of the register lies between the two. */
    private static boolean isInTime(Operation writer, Operation reader, List<?> read, Claim c) {
        return writer.invoked() < reader.completed()
                && Stream.concat(c.omitted().stream(), c.example.operations().stream())
                        .filter(other -> other.outcome() == Outcome.OK && writer.outcome() == Outcome.OK)
                        .filter(other -> writer.completed() < other.invoked() && other.completed() < reader.invoked())
                        .allMatch(other -> writes(steps(other), read).isEmpty());
    }

    private static boolean leaves(Operation o, List<?> read) {
        List<List<?>> writes = writes(steps(o), read);
        return o.outcome() != Outcome.FAIL
                && !writes.isEmpty()
                && Objects.equals(writes.get(writes.size() - 1).get(2), read.get(2));
    }

    private static List<List<?>> writes(List<List<?>> steps, List<?> read) {
        return steps.stream()
                .filter(step -> "w".equals(step.get(0)) && step.get(1).equals(read.get(1)))
                .toList();
    }

    private static List<List<?>> steps(Operation o) {
        List<?> steps = (List<?>) Objects.requireNonNull(o.result() == null ? o.argument() : o.result());
        return steps.stream().<List<?>>map(step -> (List<?>) step).toList();
    }
}
