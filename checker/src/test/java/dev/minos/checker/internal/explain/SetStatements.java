package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.explain.Claim.before;
import static dev.minos.checker.internal.explain.Claim.elements;
import static dev.minos.checker.internal.explain.Claim.isOk;
import static dev.minos.checker.internal.explain.Claim.may;
import static dev.minos.checker.internal.explain.Claim.show;
import static dev.minos.checker.internal.explain.Statement.statement;

import dev.minos.checker.Models;
import dev.minos.history.Operation;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What is said of the models set and set-final. */
final class SetStatements {
    static final List<Statement> CLAUSES = List.of(
            statement("OP contains VAL", c -> c.about(1, "read") && holds(c.it, c.text(2)) && c.names(2)),
            statement("OP lacks VAL", c -> c.about(1, "read") && !holds(c.it, c.text(2)) && c.names(2)),
            statement(
                    ", which was never added",
                    c -> !initial(c).contains(c.value) && c.count(o -> adds(o, c.value)) == 0),
            statement(
                    ", <?:but it|which> is in the initial set", c -> initial(c).contains(c.value)),
            statement(
                    " but not VAL, while OP contains VAL but not VAL",
                    c -> !holds(c.it, c.text(1))
                            && c.text(3).equals(c.text(1))
                            && c.text(4).equals(c.value)
                            && c.about(2, "read")
                            && holds(c.it, c.text(3))
                            && !holds(c.it, c.value)),
            statement(
                    " but lacks VAL, whose add had completed before VAL was added",
                    c -> !holds(c.it, c.text(1))
                            && c.text(2).equals(c.value)
                            && c.shows(
                                    a -> adds(a, c.text(1)) && c.shows(b -> isFirst(c, b, c.value) && before(a, b)))),
            statement(", but completed before OP added it", c -> isFirst(c, c.op(1), c.value) && before(c.it, c.op(1))),
            statement(
                    ", whose add by process NUM had completed before the read began",
                    c -> adds(c.process(1), c.value) && before(c.process(1), c.it)),
            statement(
                    ", which OP had returned before this read began",
                    c -> isOk(c.op(1), "read") && holds(c.op(1), c.value) && before(c.op(1), c.it)),
            statement("OP reported VAL as new", c -> c.about(1, "add") && c.names(2) && reports(c.it, c.value, true)),
            statement(", and so did OP", c -> !c.op(1).equals(c.it) && reports(c.op(1), c.value, true)),
            statement(", but OP had added it", c -> inserts(c.op(1), c.value) && before(c.op(1), c.it)),
            statement(
                    "OP reported VAL as present before any add can have inserted it",
                    c -> c.about(1, "add")
                            && reports(c.it, c.text(2), false)
                            && !initial(c).contains(c.text(2))
                            && (c.count(o -> inserts(o, c.text(2))) == 0
                                    || c.shows(o -> isFirst(c, o, c.text(2)) && before(c.it, o)))));

    static final List<Statement> FINAL_CLAUSES = List.of(
            statement("OP, the last one,", c -> c.about(1, "read") && isLast(c)),
            statement(
                    " lacks NUM of NUM acknowledged elements (lost: <.*?>)",
                    c -> isList(c, 1, 3, acknowledged(c, o -> before(o, c.it)).filter(value -> !holds(c.it, value)))
                            && c.number(2) == acknowledged(c, o -> true).count()),
            statement(
                    "<?: and>? contains NUM elements? that no operation added (unexpected: <.*?>)",
                    c -> isList(c, 1, 2, unexpected(c, c.all))));

    static final List<Statement> FINAL_ROLES = List.of(
            statement("the last read", SetStatements::isLast),
            statement("acknowledged, then lost", c -> isLost(c, c.it)));

    private SetStatements() {}

    static boolean violatesFinal(Claim c) {
        return c.shows(o -> isLost(c, o))
                || unexpected(c, c.example.operations()).findAny().isPresent()
                || !elements(c.example.culprit().result()).containsAll(initial(c));
    }

    private static List<String> initial(Claim c) {
        return elements(Models.beginning(c.definition.model()));
    }

    private static boolean holds(Operation read, String value) {
        return elements(read.result()).contains(value);
    }

    private static boolean adds(Operation o, String value) {
        return may(o, "add") && show(o.argument()).equals(value);
    }

    private static boolean reports(Operation o, String value, Boolean isNew) {
        return adds(o, value) && isNew.equals(o.result());
    }

    private static boolean inserts(Operation o, String value) {
        return adds(o, value) && !reports(o, value, false);
    }

    /** The add said that it inserted the element, or no add that can have done so began earlier. */
    private static boolean isFirst(Claim c, Operation add, String value) {
        return reports(add, value, true)
                || (inserts(add, value) && c.count(o -> inserts(o, value) && o.invoked() < add.invoked()) == 0);
    }

    private static boolean isLast(Claim c) {
        Predicate<Operation> counts = o -> isOk(o, "read") && !c.definition.ignores(o);
        return counts.test(c.it) && c.count(o -> counts.test(o) && o.completed() > c.it.completed()) == 0;
    }

    private static boolean isLost(Claim c, Operation add) {
        Operation read = c.example.culprit();
        return isOk(add, "add") && before(add, read) && !holds(read, show(add.argument()));
    }

    private static Stream<String> acknowledged(Claim c, Predicate<Operation> when) {
        Stream<String> added =
                c.all.stream().filter(o -> isOk(o, "add") && when.test(o)).map(o -> show(o.argument()));
        return Stream.concat(initial(c).stream(), added).distinct();
    }

    private static Stream<String> unexpected(Claim c, List<Operation> among) {
        return elements(c.example.culprit().result()).stream()
                .distinct()
                .filter(value -> !initial(c).contains(value)
                        && among.stream()
                                .noneMatch(o -> o.f().equals("add")
                                        && show(o.argument()).equals(value)));
    }

    /** The groups are the number of these values, and all of them or some and an ellipsis. */
    private static boolean isList(Claim c, int count, int names, Stream<String> values) {
        List<String> all = values.toList();
        List<String> named = List.of(c.text(names).replace(", …", "").split(", "));
        return c.number(count) == all.size()
                && all.containsAll(named)
                && c.text(names).endsWith("…") == (named.size() < all.size());
    }
}
