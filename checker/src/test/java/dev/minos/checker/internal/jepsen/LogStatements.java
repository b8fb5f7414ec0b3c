package dev.minos.checker.internal.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.internal.jepsen.LogTrace.Call;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks a sentence of the model {@code kafka} against all calls. A sentence of an unknown form fails. */
final class LogStatements {
    private static final Pattern KEY = Pattern.compile("key \"(\\w)\"");
    private static final Pattern MENTION =
            Pattern.compile("the (\\w+) by process (\\d+) \\(#(\\d+)\\)|message (\\d+) at offset (\\d+)");

    /** A message at an offset, with the call that the sentence named last. */
    private record Entry(Call call, long offset, long message) {
        List<Long> pair() {
            return List.of(offset, message);
        }
    }

    private final List<Call> calls;
    private final String key;
    private final List<Call> named = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();

    private LogStatements(List<Call> calls, String key) {
        this.calls = calls.stream().filter(call -> call.keys.contains(key)).toList();
        this.key = key;
    }

    static void verify(List<Call> calls, String sentence) {
        Matcher key = KEY.matcher(sentence.replace("Key", "key"));
        assertTrue(key.find(), sentence);
        LogStatements statements = new LogStatements(calls, key.group(1));
        String form = MENTION.matcher(key.replaceFirst("KEY"))
                .replaceAll(statements::parse)
                .replaceAll("poll returned ENTRY|send stored ENTRY", "FACT");
        assertTrue(statements.entries.stream().allMatch(statements::isRecorded), sentence);
        assertTrue(statements.holds(form), sentence);
    }

    private String parse(MatchResult mention) {
        if (mention.group(1) == null) {
            entries.add(new Entry(last(), Long.parseLong(mention.group(5)), Long.parseLong(mention.group(4))));
            return "ENTRY";
        }
        int index = Integer.parseInt(mention.group(3));
        named.add(calls.stream().filter(call -> call.begin == index).findFirst().orElseThrow());
        assertEquals(last().f + last().process, mention.group(1) + mention.group(2));
        return last().f;
    }

    /** Only a poll shows where an indeterminate send stored its message. */
    private boolean isRecorded(Entry entry) {
        return entry.call.outcome == Outcome.INFO
                ? entry.call.message == entry.message && polled().anyMatch(entry.pair()::equals)
                : pairs(entry.call).contains(entry.pair());
    }

    private boolean holds(String form) {
        Entry a = entries.get(0);
        Entry b = entries.get(Math.min(1, entries.size() - 1));
        List<Call> sends =
                calls.stream().filter(call -> call.message == a.message).toList();
        boolean isUnpolled = polled().noneMatch(pair -> pair.get(1) == a.message);
        boolean goesBack = a.call.process == b.call.process && a.call.end < b.call.begin && b.offset <= a.offset;
        return switch (form.replace("next ENTRY", "next FACT")) {
            case "KEY has two messages at one offset: FACT, and FACT" -> a.offset == b.offset && a.message != b.message;
            case "KEY has one message at two offsets: FACT, and FACT" -> a.offset != b.offset && a.message == b.message;
            case "In KEY, FACT, but no client sent that message to this key" -> sends.isEmpty();
            case "In KEY, FACT, but its only send, send, definitely failed" ->
                sends.equals(List.of(last())) && last().outcome == Outcome.FAIL;
            case "In KEY, FACT, but its only send, send, began after the poll had ended" ->
                sends.equals(List.of(last())) && last().begin > a.call.end;
            case "The sends of one client to KEY did not advance: FACT, and then FACT" -> goesBack;
            case "The sends of one client to KEY did not advance: FACT, and then FACT, as poll shows" ->
                goesBack && pairs(last()).contains(b.pair());
            case "The polls of one client did not advance in KEY: FACT, and next FACT" ->
                isNext(a, b) && b.offset <= a.offset;
            case "A client skipped a message of KEY: FACT, and next FACT, but FACT" ->
                isNext(a, b) && a.offset < entries.get(2).offset && entries.get(2).offset < b.offset;
            case "In KEY, FACT, but no poll returned it, although FACT" -> isUnpolled && b.offset > a.offset;
            case "In KEY, FACT, but no poll returned it. One that could have, poll, began afterwards and did not return it" ->
                isUnpolled && isFinalPollAfter(a) && last().outcome == Outcome.OK;
            case "In KEY, FACT, but no poll returned it. One that could have, poll, began afterwards and did not succeed" ->
                isUnpolled && isFinalPollAfter(a) && last().outcome != Outcome.OK;
            default -> throw new AssertionError("no statement has the form: " + form);
        };
    }

    private boolean isFinalPollAfter(Entry sent) {
        return last().begin > sent.call.end && last().isFinal;
    }

    private boolean isNext(Entry a, Entry b) {
        List<Entry> ofClient = polls().filter(poll -> poll.process == a.call.process)
                .flatMap(poll -> pairs(poll).stream().map(pair -> new Entry(poll, pair.get(0), pair.get(1))))
                .toList();
        return Collections.indexOfSubList(ofClient, List.of(a, b)) >= 0;
    }

    private Call last() {
        return named.get(named.size() - 1);
    }

    private Stream<Call> polls() {
        return calls.stream().filter(call -> call.f.equals("poll"));
    }

    private Stream<List<Long>> polled() {
        return polls().flatMap(poll -> pairs(poll).stream());
    }

    private List<List<Long>> pairs(Call call) {
        return call.pairs.getOrDefault(key, List.of());
    }
}
