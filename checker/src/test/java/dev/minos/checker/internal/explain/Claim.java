package dev.minos.checker.internal.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.minos.checker.Counterexample;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * Reads one explanation clause by clause, and gives each {@link Statement} its arguments and the history. Each process
 * has one operation, so a process identifies it. Values are compared as they are printed.
 */
final class Claim {
    final Definition definition;
    final List<Operation> all;
    final Counterexample example;

    /** The operation that the current clause or role is about. */
    Operation it;

    /** The value that the sentence is about. */
    String value = "";

    private final Set<Statement> used;
    private List<@Nullable String> groups = List.of();

    Claim(Definition definition, Counterexample example, Set<Statement> used) {
        this.definition = definition;
        this.all = definition.operations();
        this.example = example;
        this.it = example.culprit();
        this.used = used;
    }

    /** Fails unless the text is a sequence of true statements of these forms. The longest form that fits is meant. */
    void verify(String text, List<Statement> forms) {
        for (String rest = text; !rest.isEmpty(); ) {
            Statement form = null;
            Matcher longest = null;
            for (Statement each : forms) {
                Matcher match = each.pattern().matcher(rest);
                if (match.lookingAt() && match.end() > (longest == null ? 0 : longest.end())) {
                    form = each;
                    longest = match;
                }
            }
            if (form == null || longest == null) {
                fail("a statement of an unknown form: " + rest);
                return;
            }
            groups = new ArrayList<>();
            for (int group = 0; group <= longest.groupCount(); group++) {
                groups.add(longest.group(group));
            }
            assertTrue(form.truth().test(this), "untrue: " + longest.group());
            used.add(form);
            rest = rest.substring(longest.end());
        }
    }

    boolean has(int group) {
        return groups.get(group) != null;
    }

    String text(int group) {
        return Objects.requireNonNull(groups.get(group));
    }

    long number(int group) {
        return Long.parseLong(text(group));
    }

    boolean is(int group, @Nullable Object value) {
        return text(group).equals(show(value));
    }

    /** The operation of a process. An explanation may name only operations that it shows. */
    Operation process(int group) {
        return shownOf(number(group));
    }

    private Operation shownOf(long process) {
        return example.shown().stream()
                .filter(o -> o.process() == process)
                .findFirst()
                .orElseThrow(() -> new AssertionError("process " + process + " is named but not shown"));
    }

    Operation op(int group) {
        Operation o = shownOf(Long.parseLong(text(group).replaceAll(".*by process (\\d+).*", "$1")));
        boolean isCas = o.f().equals(Operation.CAS);
        assertEquals(
                "the " + (isCas ? "compare-and-set" : o.f()) + (o.key() == null ? "" : " of key " + o.key())
                        + " by process " + o.process()
                        + (isCas ? " (expected " + show(o.expected()) + ", new " + show(o.argument()) + ")" : ""),
                text(group));
        return o;
    }

    /** Makes the named operation the subject of what follows; it must be a successful one of this function. */
    boolean about(int group, String functions) {
        it = op(group);
        return isOk(it, functions);
    }

    /** Makes the group the value that later clauses refer to. */
    boolean names(int group) {
        value = text(group);
        return true;
    }

    List<Operation> omitted() {
        return all.stream().filter(o -> !example.operations().contains(o)).toList();
    }

    boolean shows(Predicate<Operation> test) {
        return example.operations().stream().anyMatch(test);
    }

    long count(Predicate<Operation> test) {
        return all.stream().filter(test).count();
    }

    static boolean isOk(Operation o, String functions) {
        return o.outcome() == Outcome.OK && o.f().matches(functions);
    }

    /** Whether it has one of these functions and did not fail. */
    static boolean may(Operation o, String functions) {
        return o.outcome() != Outcome.FAIL && o.f().matches(functions);
    }

    static boolean before(Operation a, Operation b) {
        return a.completed() < b.invoked();
    }

    static String show(@Nullable Object value) {
        return value == null ? "nothing" : Values.text(value);
    }

    /** The printed elements of a collection, or of a single value; none for null. */
    static List<String> elements(@Nullable Object value) {
        return value instanceof Collection<?> many
                ? many.stream().map(Claim::show).toList()
                : value == null ? List.of() : List.of(show(value));
    }
}
