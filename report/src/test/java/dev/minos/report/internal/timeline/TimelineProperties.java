package dev.minos.report.internal.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Run;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.InflaterInputStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** What a page carries of random histories, in which "strong" reads are linearizable and "weak" reads are arbitrary. */
class TimelineProperties {
    @Property(tries = 100)
    void everyOrderInThePageIsALinearization(@ForAll long seed) throws IOException {
        History history = history(seed, 60);
        JsonNode data = data(section(history).markup(TimelineSection.ROOM_BYTES).html());
        assertEquals(history.size(), data.at("/columns/invoked").size());
        assertEquals(2, data.at("/modes/0/orders").size());
        for (JsonNode mode : data.path("modes")) {
            History checked = history.withReadsOf(mode.path("name").asText());
            if (mode.path("violated").asBoolean()) {
                assertTrue(mode.path("orders").isEmpty());
                continue;
            }
            for (JsonNode key : data.path("keys")) {
                String name = key.path("name").asText();
                replay(
                        checked.select(i -> name.equals(checked.operation(i).key())),
                        mode.path("orders").path(key.path("id").asText()));
            }
        }
    }

    @Example
    void theTimelineOpensOnTheKeyOfTheFirstCounterexample() throws IOException {
        for (String busier : List.of("a", "b")) {
            HistoryBuilder builder = History.builder();
            for (String key : List.of("a", "b")) {
                builder.in(null).invoke(0, Operation.WRITE, key, "written");
                builder.ok(0);
                builder.in("strong").invoke(0, Operation.READ, key);
                builder.ok(0, null);
            }
            builder.in(null).invoke(0, Operation.WRITE, busier, "later");
            builder.ok(0);

            JsonNode data = data(section(builder.build()).markup(2_000).html());

            int cited = Integer.parseInt(data.at("/anomalies/0").fieldNames().next());
            assertEquals(cited < 4 ? "a" : "b", data.at("/keys/0/name").asText());
        }
    }

    /** The definition of linearizability for a register. */
    private static void replay(History history, JsonNode order) {
        Map<Integer, Operation> left = new HashMap<>();
        IntStream.range(0, history.size()).forEach(i -> left.put(history.invoked(i), history.operation(i)));
        Object state = null;
        int latest = -1;
        for (JsonNode step : order) {
            Operation op = left.remove(step.asInt());
            assertNotNull(op, "a foreign or repeated operation");
            latest = Math.max(latest, op.invoked());
            assertTrue(latest < op.completed(), "against real time");
            assertTrue(op.outcome() != Outcome.FAIL || op.refused(), "a failed operation");
            if (op.f().equals(Operation.CAS)) {
                assertEquals(!op.refused(), Objects.equals(state, op.expected()));
            }
            if (op.f().equals(Operation.READ)) {
                assertEquals(state, op.result());
            } else if (!op.refused()) {
                state = op.argument();
            }
        }
        assertEquals(
                List.of(),
                left.values().stream()
                        .filter(op -> op.outcome() == Outcome.OK || op.refused())
                        .toList());
    }

    @Property(tries = 100)
    void anExcerptHasNoGapsAndKeepsTheCitedOperation(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 70) int limit) {
        History history = history(seed, 60);
        int cited = Math.floorMod(seed, history.size());
        List<KeyExcerpt> keys = KeyExcerpt.of(history, Set.of(history.index(cited)), limit);
        assertTrue(keys.get(0).operations().contains(cited));
        assertEquals(
                Math.min(limit, 60),
                keys.stream().mapToInt(key -> key.operations().size()).sum());
        for (KeyExcerpt key : keys) {
            List<Integer> all = IntStream.range(0, 60)
                    .filter(i -> history.key(i) == key.key())
                    .boxed()
                    .toList();
            assertEquals(
                    all.subList(key.before(), key.before() + key.operations().size()), key.operations());
        }
    }

    @Example
    void beyondItsLimitThePageSaysWhatIsMissingAndHasNoPartialOrder() throws IOException {
        History history = history(1, 900).withReadsOf("strong");
        String html = section(history).markup(2_000).html();
        JsonNode data = data(html);
        int missing = history.size() - data.at("/columns/invoked").size();
        assertTrue(
                html.contains("leaves out " + missing + " of " + history.size()
                        + " operations: 1 key entirely and 1 in part"),
                html);
        assertTrue(html.length() < 2_500, html);
        assertEquals("{}", data.at("/modes/0/orders").toString());
    }

    @Example
    void aDeleteDoesNotWriteItsArgument() throws IOException {
        HistoryBuilder builder = History.builder();
        builder.invoke(0, Operation.DELETE, "k", "old");
        builder.ok(0, null);
        builder.in("strong").invoke(0, Operation.READ, "k");
        builder.ok(0, null);
        JsonNode values = data(section(builder.build()).markup(2_000).html()).at("/columns/value");
        assertEquals(values.required(1), values.required(0));
    }

    private static TimelineSection section(History history) {
        List<Witnesses> witnesses = new ArrayList<>();
        List<ModeResult> modes = new ArrayList<>();
        for (String mode : history.modes()) {
            History checked = history.withReadsOf(mode);
            Verdict verdict =
                    Linearizability.check(checked, CheckOptions.defaults().ignoring(Doubt.Kind.ofReading()));
            CheckResult check = CheckResult.of(verdict);
            witnesses.add(new Witnesses(mode, checked, verdict.keys()));
            ModeResult.Subject subject = new ModeResult.Subject(mode, "", null, true, false);
            modes.add(Judge.result(mode, subject, Expectation.ANY, check, Judge.size(check, 0, "", 0)));
        }
        Run run = Run.of("h", history, new RunVerdict(Conclusion.EXPECTED, Cause.NONE, "", modes, RunRecord.NONE));
        return new TimelineSection(run, OperationGroups.byFunction(history), witnesses, List.of());
    }

    private static JsonNode data(String html) throws IOException {
        byte[] packed = Base64.getDecoder().decode(html.replaceAll("(?s).*data-packed=\"([^\"]*)\".*", "$1"));
        return new ObjectMapper().readTree(new InflaterInputStream(new ByteArrayInputStream(packed)));
    }

    /** Concurrent operations on two registers. Each takes effect when it completes. */
    private static History history(long seed, int size) {
        SplittableRandom random = new SplittableRandom(seed);
        HistoryBuilder builder = History.builder();
        Map<String, String> store = new HashMap<>();
        List<Runnable> open = new ArrayList<>();
        for (int process = 0; process < size; process++) {
            open.add(invoke(builder, process, store, random, "v" + (seed % 2 == 0 ? process : random.nextInt(3))));
            while (open.size() > (process == size - 1 ? 0 : random.nextInt(8))) {
                open.remove(random.nextInt(open.size())).run();
            }
        }
        return builder.build();
    }

    /** Returns the completion. */
    private static Runnable invoke(
            HistoryBuilder builder, int process, Map<String, String> store, SplittableRandom random, String value) {
        String key = "k" + random.nextInt(2);
        String expected = store.getOrDefault(key, "v0");
        int kind = random.nextInt(4);
        if (kind < 2) {
            builder.in(kind == 0 ? "strong" : "weak").invoke(process, Operation.READ, key);
            return () -> builder.ok(process, kind == 1 && random.nextInt(12) == 0 ? "v1" : store.get(key));
        }
        if (kind == 2) {
            builder.in(null).invoke(process, Operation.WRITE, key, value);
        } else {
            builder.in(null).invokeCas(process, key, expected, value);
        }
        return () -> {
            boolean arrives = random.nextInt(6) > 0;
            boolean applies = arrives && (kind == 2 || expected.equals(store.get(key)));
            if (applies) {
                store.put(key, value);
            }
            if (random.nextInt(6) == 0) {
                builder.info(process);
            } else if (applies) {
                builder.ok(process);
            } else if (arrives) {
                builder.refuse(process);
            } else {
                builder.fail(process, "unreachable");
            }
        };
    }
}
