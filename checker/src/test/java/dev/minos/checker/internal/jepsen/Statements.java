package dev.minos.checker.internal.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.minos.checker.Counterexample;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the sentence and the roles of a counterexample, and checks each statement against the history. */
final class Statements {
    private static final Pattern NAME = Pattern.compile("the (\\w+) by process (\\d+) \\(#(\\d+)\\)");

    private final History history;
    private final Definitions truth;
    private final List<Long> initial;
    private final Counterexample example;
    private Matcher match = NAME.matcher("");

    Statements(History history, Definitions truth, List<Long> initial, Counterexample example) {
        this.history = history;
        this.truth = truth;
        this.initial = initial;
        this.example = example;
    }

    void check() {
        Matcher names = NAME.matcher(example.sentence().toLowerCase(Locale.ROOT));
        sentence(names.replaceAll(name -> {
            Operation op = shown(Integer.parseInt(name.group(3)));
            assertEquals(name.group(1) + " " + name.group(2) + " OK", op.f() + " " + op.process() + " " + op.outcome());
            return "#" + op.index();
        }));
        assertTrue(Definitions.operations(history).containsAll(example.operations()));
        example.operations()
                .forEach(op -> role(op, Objects.requireNonNull(example.roles().get(op.index()))));
    }

    private boolean is(String text, String pattern) {
        match = Pattern.compile(pattern.replace("N", "(-?\\d+)").replace("TIMES", "(once|twice|\\d+ times)"))
                .matcher(text);
        return match.matches();
    }

    private long number(int group) {
        String text = match.group(group);
        return text.equals("once") ? 1 : text.equals("twice") ? 2 : Long.parseLong(text.replace(" times", ""));
    }

    private Operation op(int group) {
        return shown(number(group));
    }

    private Operation shown(long index) {
        return example.operations().stream()
                .filter(op -> op.index() == index)
                .findFirst()
                .orElseThrow();
    }

    private static boolean returned(Operation op, Long value) {
        return op.result() instanceof Collection<?> many ? many.contains(value) : value.equals(op.result());
    }

    private long enqueued(Long value, Outcome... outcomes) {
        return truth.with("enqueue", outcomes).stream()
                        .filter(op -> value.equals(op.argument()))
                        .count()
                + Collections.frequency(initial, value);
    }

    private void assertLast(Operation op) {
        List<Operation> same = truth.with(op.f(), Outcome.OK);
        assertEquals(same.get(same.size() - 1), op);
    }

    private void sentence(String text) {
        if (is(text, "#N and #N both returned N(?:, which was returned TIMES)?")) {
            assertNotEquals(op(1), op(2));
            assertTrue(returned(op(1), number(3)) && returned(op(2), number(3)));
            assertEquals(
                    match.group(4) == null ? 2 : number(4),
                    truth.with("generate", Outcome.OK).stream()
                            .filter(op -> returned(op, number(3)))
                            .count());
        } else if (is(text, "#N returned N, which no operation enqueued")) {
            assertTrue(returned(op(1), number(2)));
            assertEquals(0, enqueued(number(2), Outcome.values()));
        } else if (is(text, "(.*), but (?:no dequeue or drain returned it|it came out only TIMES)")) {
            lostInQueue(match.group(1), match.group(2) == null ? 0 : number(2));
        } else if (is(text, "#N, the last successful one, lacks N although (.*)")) {
            lostInSet(op(1), number(2), match.group(3));
        } else if (is(
                text,
                "#N, a final read, returned N, but (?:the counter began at N, )?the sum of N acknowledged adds? is N(?: \\(N from N not shown\\))?, and (.*)")) {
            counter();
        } else {
            fail("an unchecked sentence: " + text);
        }
    }

    private void lostInQueue(String in, long out) {
        boolean one = is(in, "#N put N into the queue");
        boolean isInitial = !one && is(in, "the queue received N TIMES, counting its initial elements");
        assertTrue(one || isInitial || is(in, "N acknowledged enqueues put N into the queue"), in);
        long value = number(isInitial ? 1 : 2);
        assertTrue(!one || Objects.equals(op(1).argument(), value));
        assertEquals(enqueued(value, Outcome.OK), one ? 1 : number(isInitial ? 2 : 1));
        assertEquals(Collections.frequency(truth.dequeued(), value), out);
        assertTrue(out < enqueued(value, Outcome.OK));
    }

    private void lostInSet(Operation read, Long value, String known) {
        assertLast(read);
        assertFalse(returned(read, value));
        if (is(known, "#N had (added|returned) it before that read began")) {
            assertTrue(op(1).completed() < read.invoked());
            assertTrue(match.group(2).equals("added") ? value.equals(op(1).argument()) : returned(op(1), value));
        } else {
            assertEquals("the set held it initially", known);
            assertTrue(initial.contains(value));
        }
    }

    private void counter() {
        long start = initial.isEmpty() ? 0 : initial.get(0);
        long value = number(2);
        assertTrue(truth.finalReads().contains(op(1)) && returned(op(1), value));
        assertEquals(start, match.group(3) == null ? 0 : number(3));
        List<Operation> hidden = truth.with("add", Outcome.OK).stream()
                .filter(add -> !example.operations().contains(add))
                .toList();
        assertEquals(truth.with("add", Outcome.OK).size(), number(4));
        assertEquals(truth.acknowledgedSum(), number(5));
        assertEquals(
                hidden.stream().mapToLong(add -> (Long) add.argument()).sum(), match.group(6) == null ? 0 : number(6));
        assertEquals(hidden.size(), match.group(7) == null ? 0 : number(7));
        String rest = match.group(8);
        long base = start + truth.acknowledgedSum();
        List<Operation> indeterminate = truth.with("add", Outcome.INFO);
        assertTrue(example.operations().containsAll(indeterminate));
        assertFalse(truth.subsetSums().contains(value - base));
        if (is(rest, "with N indeterminate adds? the counter is between N and N")) {
            assertEquals(base + Collections.min(truth.subsetSums()), number(2));
            assertEquals(base + Collections.max(truth.subsetSums()), number(3));
            assertTrue(value < number(2) || value > number(3));
        } else if (is(rest, "no subset of N indeterminate adds? sums to N")) {
            assertEquals(value - base, number(2));
        } else {
            assertEquals("no add is indeterminate", rest);
        }
        assertEquals(indeterminate.size(), match.matches() ? number(1) : 0);
    }

    private void role(Operation op, String role) {
        if (is(role, "(?:a final read; it )?returned N")) {
            assertTrue(returned(op, number(1)));
        } else if (is(role, "the last successful (?:drain|read); it lacks N")) {
            assertLast(op);
            assertFalse(returned(op, number(1)));
        } else if (is(role, "tried to add N")) {
            assertEquals(number(1), op.argument());
        } else if (role.equals("the last completed operation")) {
            for (int later = history.size() - 1; history.index(later) != op.index(); later--) {
                assertEquals(Outcome.INFO, history.outcome(later));
            }
        } else {
            assertEquals(
                    op.outcome() == Outcome.OK ? "acknowledged" : op.outcome() == Outcome.INFO ? "indeterminate" : "",
                    role);
        }
    }
}
