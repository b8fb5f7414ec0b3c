package dev.minos.checker.internal.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Invariants;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

class KafkaLogsProperties {
    private static final List<String> KINDS =
            Arrays.stream(LogFindings.Kind.values()).map(LogFindings.Kind::text).toList();

    @Property(tries = 2_500, seed = "1")
    void findsTheAnomaliesOfTheDefinitionsAndProvesOne(@ForAll long seed) {
        LogTrace trace = new LogTrace(seed);
        CheckResult result = check(trace.history());
        Set<String> expected = LogTrace.anomalies(trace.calls);
        Set<String> found = KINDS.stream()
                .filter(kind -> result.figures().containsKey(kind + "-count"))
                .collect(Collectors.toSet());
        if (expected.contains("inconsistent-offsets") || expected.contains("duplicate-message")) {
            // The other rules then have no one log to refer to.
            expected.retainAll(KINDS.subList(0, 2));
            found.retainAll(KINDS.subList(0, 2));
        }
        assertEquals(expected, found);
        Validity clean = trace.isConclusive() ? Validity.VALID : Validity.UNKNOWN;
        assertEquals(expected.isEmpty() ? clean : Validity.INVALID, result.validity());
        for (Anomaly anomaly : result.anomalies()) {
            List<LogTrace.Call> shown = trace.calls.stream()
                    .filter(call -> anomaly.operations().contains(call.begin))
                    .toList();
            assertTrue(expected.contains(anomaly.name()), anomaly::toString);
            assertTrue(LogTrace.anomalies(shown).contains(anomaly.name()), anomaly::toString);
        }
        if (result.verdict() instanceof Verdict.Violated violated) {
            LogStatements.verify(trace.calls, violated.counterexample().sentence());
        }
        Statistics.collect(result.anomalies().stream()
                .map(Anomaly::name)
                .findFirst()
                .orElse(result.validity().name()));
        Statistics.coverage(seen -> {
            // A lost message nearly always comes with a skip, which is shown instead.
            KINDS.stream()
                    .filter(kind -> !kind.equals("lost-message"))
                    .forEach(kind -> seen.check(kind).count(count -> count > 0));
            seen.check("VALID").percentage(share -> share > 20);
            seen.check("UNKNOWN").count(count -> count >= 5);
        });
    }

    @Example
    void explainsASkip() {
        HistoryBuilder history = threeSends();
        poll(history, 1, 0, List.of(List.of(0, 1)));
        poll(history, 1, 1, List.of(List.of(4, 3)));
        assertEquals(
                "A client skipped a message of key \"a\": the poll by process 1 (#6) returned message 1 at offset 0, and"
                        + " next the poll by process 1 (#8) returned message 3 at offset 4, but the send by process 0"
                        + " (#2) stored message 2 at offset 2",
                check(history.build()).anomalies().get(0).description());
    }

    @Example
    void aSkipAfterAnEmptyListIsOnlyADoubtIfAnotherPollReturnsTheMessage() {
        HistoryBuilder history = threeSends();
        poll(history, 1, 0, List.of(List.of(0, 1)));
        poll(history, 1, 1, List.of());
        poll(history, 1, 1, List.of(List.of(4, 3)));
        assertEquals(
                "lost-message", check(history.snapshot()).anomalies().get(0).name());

        poll(history, 2, 2, List.of(List.of(2, 2)));
        assertEquals(
                Validity.UNKNOWN,
                Invariants.check(history.snapshot(), Models.named("kafka")).validity());
        CheckResult result = check(history.build());
        assertEquals(Validity.VALID, result.validity());
        assertEquals(
                List.of("the poll by process 1 (#10) asked for key \"a\" from offset 1 and began with offset 4, but the"
                        + " send by process 0 (#2) stored message 2 at offset 2"),
                result.warnings());
    }

    @Example
    void committedOffsetsAreOnlyDoubted() {
        HistoryBuilder history = threeSends();
        poll(history, 1, 0, List.of(List.of(0, 1), List.of(2, 2), List.of(4, 3)));
        history.invoke(1, "commit", null, Map.of("a", 4)).invoke(2, "assign", null, List.of("a"));
        history.ok(1).ok(2, Map.of());
        assertEquals(List.of(), check(history.snapshot()).warnings(), "the two overlap");

        history.invoke(2, "assign", null, List.of("a")).ok(2, Map.of("a", 2));
        history.invoke(2, "assign", null, List.of("a")).ok(2, Map.of("a", 5));
        assertEquals(
                Validity.UNKNOWN,
                Invariants.check(history.snapshot(), Models.named("kafka")).validity());
        CheckResult result = check(history.build());
        assertEquals(Validity.VALID, result.validity());
        assertEquals(
                List.of(
                        "a committed offset went back: the assign by process 2 (#12) fetched 2 as the committed offset"
                                + " of key \"a\", after the commit by process 1 (#8) of offset 4 was acknowledged",
                        "the assign by process 2 (#14) fetched 5 as the committed offset of key \"a\", which is more"
                                + " than any client committed"),
                result.warnings());
    }

    @Example
    void lagRunsFromTheAcknowledgementOfTheNextMessage() {
        HistoryBuilder history = threeSends().at(70_000_000);
        poll(history, 1, 0, List.of(List.of(0, 1)));
        poll(history, 1, 1, List.of(List.of(2, 2), List.of(4, 3)));
        assertEquals(50L, check(history.build()).figures().get("worst-lag-ms"));
    }

    @Example
    void refusesValuesThatItCannotRead() {
        History repeated = threeSends()
                .invoke(0, "send", null, List.of(List.of("send", "a", 1)))
                .build();
        assertTrue(assertThrows(IllegalArgumentException.class, () -> check(repeated))
                .toString()
                .contains("index 0 and 6 both have 1"));
        HistoryBuilder history = threeSends();
        poll(history, 1, 0, List.of(List.of("zero", 1)));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> check(history.build()))
                .toString()
                .contains("cannot read \"zero\" in the poll at index 6"));
    }

    /** Messages 1, 2 and 3 at offsets 0, 2 and 4, after 10, 20 and 30 ms. */
    private static HistoryBuilder threeSends() {
        HistoryBuilder history = History.builder();
        for (int message = 1; message <= 3; message++) {
            history.invoke(0, "send", null, List.of(List.of("send", "a", message)))
                    .at(message * 10_000_000L)
                    .ok(0, List.of(List.of("send", "a", List.of(2 * message - 2, message))));
        }
        return history;
    }

    private static void poll(HistoryBuilder history, int process, int from, List<?> pairs) {
        history.invoke(process, "poll", null, List.of(List.of("poll", Map.of("a", from))))
                .ok(process, List.of(List.of("poll", Map.of("a", pairs))));
    }

    private static CheckResult check(History history) {
        return Invariants.check(
                history, CheckOptions.defaults().ignoringDoubts().withModel(Models.named("kafka")), keys -> {});
    }
}
