package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.explain.Claim.before;
import static dev.minos.checker.internal.explain.Claim.isOk;
import static dev.minos.checker.internal.explain.Claim.may;
import static dev.minos.checker.internal.explain.Claim.show;
import static dev.minos.checker.internal.explain.Statement.statement;

import dev.minos.checker.Models;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is said of registers. */
final class RegisterStatements {
    private static final String NOTHING = "nothing";
    private static final String LINK = "<?:; |, while >?";
    private static final String AMONG = "< among these operations>?";

    static final List<Statement> CLAUSES = List.of(
            statement(LINK + "OP returned VAL", c -> c.about(1, "read") && c.is(2, c.it.result())),
            statement(LINK + "OP stored VAL", c -> c.about(1, "write") && c.is(2, c.it.argument())),
            statement(LINK + "OP succeeded", c -> c.about(1, "cas|delete")),
            statement(
                    LINK + "OP was refused<?: because it found VAL>?",
                    c -> !c.about(1, "cas") && c.it.refused() && (!c.has(2) || saw(c.it, c.text(2)))),
            statement(
                    " because the value was not VAL, and yet it reported that the value was just that",
                    c -> c.is(1, c.it.expected()) && saw(c.it, c.text(1))),
            statement(
                    " because the value was not VAL, but the other operations leave no moment at which it was anything else",
                    c -> c.is(1, c.it.expected())
                            && !wasRightlyRefused(c)
                            && c.definition.isLinearizable(c.example.operations().stream()
                                    .filter(o -> !o.equals(c.it))
                                    .map(o -> EvidenceProperties.isRelaxed(c.example, o)
                                            ? Definition.indeterminate(o)
                                            : o)
                                    .toList())),
            statement(" although nobody had ever written VAL", c -> isUnwritten(c, c.text(1))),
            statement(
                    " although OP, the only one that was to set VAL, is recorded as failed",
                    c -> isUnwritten(c, c.text(2))
                            && wasToSet(c.op(1), c.text(2))
                            && c.count(o -> wasToSet(o, c.text(2))) == 1),
            statement(
                    " although all NUM operations that were to set VAL are recorded as failed, such as OP",
                    c -> isUnwritten(c, c.text(2))
                            && wasToSet(c.op(3), c.text(2))
                            && c.count(o -> wasToSet(o, c.text(2))) == c.number(1)),
            statement(
                    " although the first write of VAL began GAPafter the answer",
                    c -> saw(c.it, c.text(1))
                            && !initial(c).equals(c.text(1))
                            && c.shows(o -> isFirst(c, o, c.text(1)) && precedes(c.it, o, c, 2))),
            statement(
                    " although VAL had been written GAPbefore <?:it|that> began",
                    c -> c.shows(o -> sets(o, c.text(1)) && precedes(o, c.it, c, 2) && hidesNoWrite(c, o, c.it))),
            statement(
                    " although it had been deleted GAPbefore it began",
                    c -> c.shows(o -> sets(o, NOTHING) && precedes(o, c.it, c, 1) && hidesNoWrite(c, o, c.it))),
            statement(
                    " although VAL had already been read GAPbefore it began",
                    c -> c.shows(o -> saw(o, c.text(1)) && precedes(o, c.it, c, 2) && hidesNoWrite(c, o, c.it))),
            statement(
                    " although VAL had been seen by process NUM before <?:it|that> began",
                    c -> saw(c.process(2), c.text(1))
                            && before(c.process(2), c.it)
                            && hidesNoWrite(c, c.process(2), c.it)),
            statement(
                    "; VAL, written once only" + AMONG + ", had been seen by process NUM before that began",
                    c -> writes(c, c.text(1), 2) == 1
                            && saw(c.process(3), c.text(1))
                            && c.shows(o -> sets(o, shownBy(Objects.requireNonNull(c.example.evidence())))
                                    && before(c.process(3), o))),
            statement(
                    "; each value was written once only" + AMONG + ", so neither can have come first",
                    c -> Stream.of(c.it, c.example.culprit())
                            .map(o -> isOk(o, "write") ? show(o.argument()) : String.valueOf(seen(o)))
                            .allMatch(value -> writes(c, value, 1) == 1 && !value.equals(initial(c)))),
            statement(
                    " after its response; VAL was written once only" + AMONG + ", so it was there all the time",
                    c -> before(c.example.culprit(), c.it)
                            && saw(c.it, c.text(1))
                            && writes(c, c.text(1), 2) == 1
                            && hidesNoWrite(c, Objects.requireNonNull(c.example.evidence()), c.it)),
            statement(
                    "OP and OP both succeeded in replacing VAL, which <?:was written only once|<only the initial state had>>"
                            + AMONG,
                    c -> Stream.of(c.op(1), c.op(2)).allMatch(o -> isOk(o, "cas") && saw(o, c.text(3)))
                            && !c.op(1).equals(c.op(2))
                            && hidesNoWrite(c, c.op(1), c.op(2))
                            && hidesNoWrite(c, c.op(2), c.op(1))
                            && initial(c).equals(c.text(3)) == c.has(4)
                            && writes(c, c.text(3), 5) == (c.has(4) ? 0 : 1)),
            statement(
                    "OP and OP both succeeded; <?:<no write can have restored>|the other operations leave no write to restore> the expected value between them",
                    c -> Stream.of(c.op(1), c.op(2)).allMatch(o -> isOk(o, "cas") && saw(o, show(c.it.expected())))
                            && !c.op(1).equals(c.op(2))
                            && hidesNoWrite(c, c.op(1), c.op(2))
                            && hidesNoWrite(c, c.op(2), c.op(1))
                            && (!c.has(3) || cannotBothSucceed(c, c.op(1), c.op(2)))),
            statement("; only <the .*?> can have set VAL", RegisterStatements::onlyTheseCanHaveSet),
            statement(" before it began", c -> before(c.it, c.example.culprit())),
            statement("; the register held <[^;]*>", RegisterStatements::held),
            statement(
                    "; no order of these NUM operations explains what all of them returned",
                    c -> c.number(1) == c.example.operations().size()));

    static final List<Statement> ROLES = List.of(
            statement("writes VAL", c -> sets(c.it, c.text(1))),
            statement(
                    "leads up to the state",
                    c -> c.example.operations().size() > 8 && !c.it.equals(c.example.culprit())),
            statement("removes the value", c -> sets(c.it, NOTHING)),
            statement(" (when it took effect does not matter)", c -> EvidenceProperties.isRelaxed(c.example, c.it)),
            statement("was refused", c -> c.it.refused()),
            statement("saw VAL", c -> saw(c.it, c.text(1))),
            statement("replaced <?:the same >?VAL", c -> isOk(c.it, "cas") && saw(c.it, c.text(1))),
            statement("is recorded as failed", c -> c.it.outcome() == Outcome.FAIL),
            statement(
                    "saw a value whose <?:<only write>|writes all> failed",
                    c -> isUnwritten(c, seen(c.it)) && (c.count(o -> wasToSet(o, seen(c.it))) == 1) == c.has(1)),
            statement("saw a value that was never written", c -> isUnwritten(c, seen(c.it))),
            statement(
                    "saw a value before its write began",
                    c -> c.count(o -> sets(o, seen(c.it)) && !before(c.it, o)) == 0),
            statement("the first write of it", c -> isFirst(c, c.it, seen(c.example.culprit()))),
            statement("saw nothing where a value was", c -> saw(c.it, NOTHING) && missed(c, value -> true)),
            statement("saw a deleted value", c -> missed(c, NOTHING::equals)),
            statement("stale read", c -> missed(c, value -> true)),
            statement(
                    "the newer state, acknowledged",
                    c -> isOk(c.it, "write|delete|cas") && before(c.it, c.example.culprit())),
            statement("proves the newer state", c -> seen(c.it) != null && before(c.it, c.example.culprit())),
            statement(
                    "shows that VAL was there <?:earlier|before>",
                    c -> (saw(c.it, c.text(1)) || sets(c.it, c.text(1))) && before(c.it, c.example.culprit())),
            statement(
                    "shows that VAL was still there afterwards",
                    c -> saw(c.it, c.text(1)) && before(c.example.culprit(), c.it)));

    private RegisterStatements() {}

    private static String initial(Claim c) {
        return show(Models.beginning(c.definition.model()));
    }

    /** The value that the operation found; null if it does not tell. */
    private static @Nullable String seen(Operation o) {
        if (o.refused()) {
            return o.actualKnown() ? show(o.actual()) : null;
        }
        return isOk(o, "read") ? show(o.result()) : isOk(o, "cas") ? show(o.expected()) : null;
    }

    private static boolean saw(Operation o, String value) {
        return value.equals(seen(o));
    }

    private static boolean changes(Operation o) {
        return may(o, "write|delete") || (may(o, "cas") && !Objects.equals(o.expected(), o.argument()));
    }

    private static boolean sets(Operation o, @Nullable String value) {
        return changes(o) && show(o.argument()).equals(value);
    }

    private static boolean wasToSet(Operation o, @Nullable String value) {
        return o.outcome() == Outcome.FAIL
                && !o.f().equals("read")
                && show(o.argument()).equals(value);
    }

    private static String shownBy(Operation o) {
        return changes(o) ? show(o.argument()) : String.valueOf(seen(o));
    }

    private static boolean isUnwritten(Claim c, @Nullable String value) {
        return value != null && saw(c.it, value) && !value.equals(initial(c)) && c.count(o -> sets(o, value)) == 0;
    }

    private static boolean isFirst(Claim c, Operation write, @Nullable String value) {
        return sets(write, value) && c.count(o -> sets(o, value) && o.invoked() < write.invoked()) == 0;
    }

    /** In the whole history, or in the operations shown if the group {@code among} says so. */
    private static long writes(Claim c, String value, int among) {
        return (c.has(among) ? c.example.operations() : c.all)
                .stream().filter(o -> sets(o, value)).count();
    }

    private static boolean mayRestore(Operation write, Operation since, Operation observer) {
        return sets(write, seen(observer))
                && !before(observer, since)
                && !before(write, since)
                && !before(observer, write);
    }

    /** The explanation omits no write of the observed value that can fall between the two operations. */
    private static boolean hidesNoWrite(Claim c, Operation since, Operation observer) {
        return c.omitted().stream().noneMatch(o -> mayRestore(o, since, observer));
    }

    /** An earlier operation shows another value, and no write of the expected one can have followed it in time. */
    private static boolean wasRightlyRefused(Claim c) {
        String expected = show(c.it.expected());
        return c.all.stream()
                .filter(o -> o.outcome() == Outcome.OK
                        && !c.definition.ignores(o)
                        && before(o, c.it)
                        && !shownBy(o).equals(expected))
                .anyMatch(
                        o -> c.count(write -> sets(write, expected) && !before(write, o) && !before(c.it, write)) == 0);
    }

    private static boolean cannotBothSucceed(Claim c, Operation a, Operation b) {
        return c.count(o -> mayRestore(o, a, b) || mayRestore(o, b, a)) == 0
                || c.count(o -> sets(o, seen(a))) + (saw(a, initial(c)) ? 1 : 0) == 1;
    }

    private static boolean precedes(Operation a, Operation b, Claim c, int gap) {
        return before(a, b) && (!c.has(gap) || c.number(gap) == b.invokedNanos() - a.completedNanos());
    }

    /** The evidence shows another state before the operation began. */
    private static boolean missed(Claim c, Predicate<String> state) {
        Operation newer = c.example.evidence();
        return newer != null && before(newer, c.it) && !saw(c.it, shownBy(newer)) && state.test(shownBy(newer));
    }

    /** Whether the write began in time, and was not replaced before {@code observer} began. */
    private static boolean isVisible(Claim c, Operation write, Operation observer) {
        return changes(write)
                && !write.equals(observer)
                && !before(observer, write)
                && c.count(o -> changes(o) && before(write, o) && before(o, observer)) == 0;
    }

    private static boolean onlyTheseCanHaveSet(Claim c) {
        List<String> named = List.of(c.text(1).split(" or "));
        Predicate<Operation> isNamed = o -> named.stream()
                .anyMatch(name -> name.matches(".* by process " + o.process() + "\\b.*")
                        && name.endsWith(" (unanswered)") == (o.outcome() == Outcome.INFO));
        return saw(c.it, c.text(2))
                && c.count(o -> isNamed.test(o) && sets(o, c.text(2))) == named.size()
                && c.count(o -> sets(o, c.text(2)) && isVisible(c, o, c.it) && !isNamed.test(o)) == 0;
    }

    private static boolean held(Claim c) {
        Operation observer = c.example.culprit();
        String text = c.text(1).replace("its initial value ", "");
        String others = " or the value of a concurrent or indeterminate write";
        List<String> named = List.of(text.replace(others, "").split(" or "));
        Predicate<Operation> concurrent = write -> !before(write, observer)
                || c.count(o -> sets(o, named.get(0)) && !before(o, write) && !before(write, o)) > 0;
        boolean initialStays = c.count(o -> changes(o) && before(o, observer)) == 0;
        return (!initialStays || named.contains(initial(c)))
                && !named.contains(seen(observer))
                && named.stream().allMatch(value -> value.equals(initial(c)) || c.count(o -> sets(o, value)) > 0)
                && c.all.stream()
                        .filter(o -> isVisible(c, o, observer))
                        .allMatch(o ->
                                named.contains(show(o.argument())) || (text.endsWith(others) && concurrent.test(o)));
    }
}
