package dev.minos.checker.txn;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.txn.Transcript.Step;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes the text of one piece of evidence apart, from left to right. Each step that the text names must be in the history
 * just as it is quoted, and among the steps that the evidence cites.
 */
final class Statement {
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

    private final Transcript history;
    private final Evidence evidence;
    private String rest;

    /** The elements that the latest quote shows. */
    List<String> quoted = List.of();

    Statement(Transcript history, Evidence evidence) {
        this.history = history;
        this.evidence = evidence;
        rest = evidence.text();
    }

    boolean startsWith(String regex) {
        return PATTERNS.computeIfAbsent(regex, Pattern::compile).matcher(rest).lookingAt();
    }

    /** Consumes the text if it comes next. */
    boolean has(String text) {
        boolean found = rest.startsWith(text);
        rest = found ? rest.substring(text.length()) : rest;
        return found;
    }

    String take(String regex) {
        Matcher match = PATTERNS.computeIfAbsent(regex, Pattern::compile).matcher(rest);
        assertTrue(match.lookingAt(), () -> "expected " + regex + " at: " + rest);
        rest = rest.substring(match.end());
        return match.group();
    }

    long number(String before) {
        take(before);
        return Long.parseLong(take("\\d+"));
    }

    int txn(String before) {
        int txn = (int) number(before + "T");
        assertTrue(evidence.operations().contains(txn), "T" + txn + " is not cited");
        return txn;
    }

    /** "T1 read [1 2] from key 0". Of equal reads, the last that is cited. */
    Step read() {
        int txn = txn("");
        take(" read ");
        String quote = take(history.lists ? "nil|\\[[\\d .]*]" : "nil|\\d+")
                .replace("nil", "")
                .replace("[", "")
                .replace("]", "");
        quoted = quote.isEmpty() ? List.of() : List.of(quote.split(" "));
        String pattern = quoted.stream()
                .map(element -> element.equals("...") ? "(\\d+,)+" : element + ",")
                .collect(Collectors.joining());
        long key = number(" from key ");
        return history.steps(txn).stream()
                .filter(step -> step.isRead() && step.key() == key && isCited(step))
                .filter(step -> PATTERNS.computeIfAbsent(pattern, Pattern::compile)
                        .matcher(
                                step.values().stream().map(value -> value + ",").collect(Collectors.joining()))
                        .matches())
                .reduce((first, second) -> second)
                .orElseThrow(() -> new AssertionError("no such read: " + evidence));
    }

    /** "T1's append of 2", then " to key 0" unless the key is given. */
    Step write(long... key) {
        int txn = txn("");
        long value = number(history.lists ? "'s append of " : "'s write of ");
        return written(txn, key.length == 0 ? number(" to key ") : key[0], value);
    }

    /** "T1 appended 2 to key 0". */
    Step wrote() {
        int txn = txn("");
        long value = number(verb());
        return written(txn, number(" to key "), value);
    }

    /** " and then appended 3". */
    Step thenWrote(Step before) {
        Step write = written(before.txn(), before.key(), number(" and then" + verb()));
        assertTrue(write.position() > before.position());
        return write;
    }

    private String verb() {
        return history.lists ? " appended " : " wrote ";
    }

    private Step written(int txn, long key, long value) {
        Step write = history.writeOf(key, value);
        if (write == null || write.txn() != txn || !isCited(write)) {
            throw new AssertionError("no such write: " + evidence);
        }
        return write;
    }

    private boolean isCited(Step step) {
        return evidence.steps().contains(new Anomaly.Step(step.txn(), step.position()));
    }

    /** The latest quote shows the write. */
    void shows(Step write) {
        assertTrue(quoted.contains(String.valueOf(write.value())), "the quote lacks " + write);
    }

    void end() {
        take("$");
    }
}
