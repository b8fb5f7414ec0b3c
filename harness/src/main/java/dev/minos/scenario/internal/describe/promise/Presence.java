package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Judges answers that show many keys at once. An answer that covers a key says of it what a read would have said: its
 * value, or that there is none. So for each key there is a history of a register, made of what changed the key and of
 * every answer that covers it, and the checker decides it exactly: a key that was certainly there during the whole request
 * and is missing, one that was certainly gone and is shown, and a value from the past are all reads that no order
 * explains.
 *
 * <p>That each key by itself can be explained does not say that all can be by one moment; who promises that must look at
 * it beside.
 */
public final class Presence {
    private final long startNanos = System.nanoTime();
    private final History history;
    private final CheckOptions options;
    private final List<Change> changes = new ArrayList<>();

    /** The failed changes, by key. They change nothing, but a counterexample shows the one whose value was seen. */
    private final Map<String, List<Change>> failed = new HashMap<>();

    private final List<Sighting> sightings = new ArrayList<>();
    private final Map<String, List<Sighting>> ofOneKey = new HashMap<>();

    /**
     * Something that changes a key.
     *
     * @param value what it holds then; null when it is gone
     */
    private record Change(int row, String key, @Nullable String value) {}

    /** An answer; of each key that it covers it knows the value, or null. */
    private record Sighting(int row, Coverage coverage, Map<String, String> shown) {}

    /** Which keys an answer says something of. */
    public interface Coverage {
        boolean covers(String key);
    }

    public Presence(History history, CheckOptions options) {
        this.history = history;
        this.options = options;
    }

    /** Records that operation {@code row} sets a key to a value that no other operation gives it, or removes it. */
    public void changes(int row, String key, @Nullable String value) {
        if (history.outcome(row) != Outcome.FAIL) {
            changes.add(new Change(row, key, value));
        } else {
            failed.computeIfAbsent(key, unused -> new ArrayList<>()).add(new Change(row, key, value));
        }
    }

    /**
     * Records that operation {@code row} was answered with the values of these keys, and with no others of those it
     * covers.
     */
    public void shows(int row, Coverage coverage, Map<String, String> shown) {
        sightings.add(new Sighting(row, coverage, shown));
    }

    /**
     * Records that operation {@code row} returned this value for one key; null means that the key was absent. It is for
     * callers that choose the responses for each key themselves.
     */
    void shows(int row, String key, @Nullable String value) {
        ofOneKey.computeIfAbsent(key, unused -> new ArrayList<>())
                .add(new Sighting(row, any -> true, value == null ? Map.of() : Map.of(key, value)));
    }

    public int sightings() {
        return sightings.size();
    }

    /** Adds a finding for each key of which anything was said. All keys together get the time that the options give. */
    public void judge(Findings findings) {
        judge(findings, UnaryOperator.identity());
    }

    /**
     * Checks each key as {@link #judge(Findings)} does, and rewords the counterexamples. It is for callers whose keys
     * and values are not those of the history.
     */
    public void judge(Findings findings, UnaryOperator<Counterexample> wording) {
        long deadline = startNanos + options.timeout().toNanos();
        Map<String, List<Change>> byKey = new HashMap<>();
        changes.forEach(change ->
                byKey.computeIfAbsent(change.key(), unused -> new ArrayList<>()).add(change));
        sightings.forEach(sighting ->
                sighting.shown().keySet().forEach(key -> byKey.computeIfAbsent(key, unused -> new ArrayList<>())));
        ofOneKey.keySet().forEach(key -> byKey.putIfAbsent(key, List.of()));
        byKey.keySet().stream().sorted().forEach(key -> findings.add(judge(key, byKey.get(key), deadline, wording)));
    }

    /** One event of the history of a key, at its place among all. */
    private record Event(int position, int row, Consumer<HistoryBuilder> what) {}

    private KeyResult judge(
            String key, @Nullable List<Change> its, long deadlineNanos, UnaryOperator<Counterexample> wording) {
        Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
        if (left.isNegative() || left.isZero()) {
            String reason =
                    "the check did not finish within " + options.timeout().toSeconds() + " s";
            return new KeyResult(key, KeyResult.Decision.UNKNOWN, 0, "none", 0, 0, reason, List::of, null);
        }
        List<Event> events = new ArrayList<>();
        List<Change> all = new ArrayList<>(its == null ? List.of() : its);
        all.addAll(failed.getOrDefault(key, List.of()));
        for (Change change : all) {
            int process = history.process(change.row());
            String f = change.value() == null ? Operation.DELETE : Operation.WRITE;
            events.add(new Event(
                    history.invoked(change.row()), change.row(), to -> to.invoke(process, f, key, change.value())));
            if (history.outcome(change.row()) == Outcome.OK) {
                events.add(new Event(history.completed(change.row()), change.row(), to -> to.ok(process)));
            } else if (history.outcome(change.row()) == Outcome.FAIL) {
                events.add(new Event(history.completed(change.row()), change.row(), to -> to.fail(process)));
            }
        }
        for (Sighting sighting : ofOneKey.getOrDefault(key, sightings)) {
            if (sighting.coverage().covers(key)) {
                int process = history.process(sighting.row());
                events.add(new Event(
                        history.invoked(sighting.row()),
                        sighting.row(),
                        to -> to.invoke(process, Operation.READ, key)));
                events.add(new Event(
                        history.completed(sighting.row()),
                        sighting.row(),
                        to -> to.ok(process, sighting.shown().get(key))));
            }
        }
        events.sort(Comparator.comparingInt(Event::position));
        HistoryBuilder builder = History.builder();
        for (Event event : events) {
            boolean begins = event.position() == history.invoked(event.row());
            builder.at(begins ? history.invokedNanos(event.row()) : history.completedNanos(event.row()));
            event.what().accept(builder);
        }
        return here(key, Linearizability.check(builder.build(), options.withTimeout(left)), events, wording);
    }

    /** Returns the result of a key's history in terms of the operations of the whole history. */
    private KeyResult here(String key, Verdict verdict, List<Event> events, UnaryOperator<Counterexample> wording) {
        if (verdict.keys().isEmpty()) {
            return new KeyResult(key, KeyResult.Decision.LINEARIZABLE, 0, "zones", 0, 0, "", List::of, null);
        }
        KeyResult found = verdict.keys().get(0);
        Counterexample example = found.counterexample();
        return new KeyResult(
                key,
                found.decision(),
                found.operations(),
                found.engine(),
                found.nanos(),
                found.explainNanos(),
                found.reason(),
                List::of,
                example == null ? null : wording.apply(here(example, events)),
                found.limit());
    }

    private Counterexample here(Counterexample example, List<Event> events) {
        Map<Integer, String> roles = new HashMap<>();
        example.roles()
                .forEach((index, role) -> roles.put(original(index, events).index(), role));
        Operation evidence = example.evidence();
        return new Counterexample(
                example.key(),
                example.operations().stream()
                        .map(operation -> original(operation.index(), events))
                        .toList(),
                roles,
                example.kind(),
                example.sentence(),
                original(example.culprit().index(), events),
                evidence == null ? null : original(evidence.index(), events),
                example.start(),
                example.gapNanos());
    }

    /**
     * Returns the operation of the whole history that an index of a key's history stands for. In a history that was
     * built event by event the index of an operation is the place of its invocation.
     */
    private Operation original(int index, List<Event> events) {
        return history.operation(events.get(index).row());
    }
}
