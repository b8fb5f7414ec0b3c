package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.explain.Claim.before;
import static dev.minos.checker.internal.explain.Statement.statement;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** What is said of the models add-and-get and get-and-add. */
final class IncrementStatements {
    static final List<Statement> CLAUSES = List.of(
            statement("OP returned NUM", c -> c.about(1, "read|add|inc|dec") && c.number(2) == result(c.it)),
            statement(" and so took the counter from NUM to NUM", c -> takes(c, c.it, c.number(1), c.number(2))),
            statement(
                    ", but the counter began as NUM and never <falls|rises>",
                    c -> c.text(1).equals(c.definition.describeInitial())
                            && c.text(2).equals(sign(c) > 0 ? "falls" : "rises")
                            && sign(c) * (c.number(1) - found(c, c.it)) > 0),
            statement(
                    ", but the counter had reached NUM before it began, when OP completed",
                    c -> before(c.op(2), c.it)
                            && takes(c, c.op(2), found(c, c.op(2)), c.number(1))
                            && sign(c) * (c.number(1) - found(c, c.it)) > 0),
            statement(
                    ", but OP took it from NUM to NUM",
                    c -> takes(c, c.op(1), c.number(2), c.number(3))
                            && !c.op(1).equals(c.it)
                            && isWithin(c, found(c, c.it), c.number(2), c.number(3))),
            statement(
                    ", but no< acknowledged>? operation took the counter from NUM to NUM",
                    c -> c.number(3) == found(c, c.it)
                            && (c.has(1) || c.count(o -> o.outcome() == Outcome.INFO && amount(o) != 0) == 0)
                            && c.count(o -> reports(c, o)
                                            && amount(o) != 0
                                            && isWithin(c, found(c, o), c.number(2), c.number(3)))
                                    == 0),
            statement(
                    ", and the indeterminate ones that began before <?:it|OP> completed cannot fill every gap up to here",
                    c -> !reaches(c, c.has(1) ? c.op(1) : c.it)));

    private IncrementStatements() {}

    /** The start is the value that the evidence found, so the evidence fits, and the culprit then does not. */
    static boolean violatesAlone(Claim c) {
        Object start = c.example.start() == null ? c.definition.model().initial() : Long.valueOf(c.example.start());
        return c.definition.isLinearizable(
                        Stream.ofNullable(c.example.evidence()).toList(), start)
                && !c.definition.isLinearizable(c.example.operations(), start);
    }

    /** Whether the steps up to the subject have an order, with the indeterminate adds that began in time. */
    private static boolean reaches(Claim c, Operation due) {
        List<Operation> steps = c.all.stream()
                .filter(o -> o.outcome() == Outcome.INFO
                        ? !before(due, o)
                        : reports(c, o) && (o.equals(c.it) || sign(c) * (found(c, c.it) - found(c, o)) > 0))
                .toList();
        return c.definition.isLinearizable(steps);
    }

    private static boolean reports(Claim c, Operation o) {
        return o.outcome() == Outcome.OK && !c.definition.ignores(o);
    }

    private static boolean isWithin(Claim c, long value, long from, long to) {
        return sign(c) * (value - from) >= 0 && sign(c) * (to - value) > 0;
    }

    private static boolean takes(Claim c, Operation o, long from, long to) {
        return reports(c, o) && found(c, o) == from && from + amount(o) == to;
    }

    private static long sign(Claim c) {
        return c.count(o -> o.outcome() != Outcome.FAIL && amount(o) < 0) > 0 ? -1 : 1;
    }

    private static long found(Claim c, Operation o) {
        return result(o) - (c.definition.model().name().equals("add-and-get") ? amount(o) : 0);
    }

    private static long result(Operation o) {
        return o.result() instanceof Long number ? number : 0;
    }

    private static long amount(Operation o) {
        return o.argument() instanceof Long number ? number : o.f().equals("inc") ? 1 : o.f().equals("dec") ? -1 : 0;
    }
}
