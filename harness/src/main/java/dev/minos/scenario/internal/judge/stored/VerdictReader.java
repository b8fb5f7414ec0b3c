package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample.Role;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Check;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.scenario.internal.record.Saturation;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the {@code verdict.json} of any release, without the measures, and with the machine's load only if it was
 * saturated.
 *
 * @param nodeLocal the run's node-local modes
 */
record VerdictReader(Set<String> nodeLocal) {

    /** @throws IllegalArgumentException if a field has a value that no release writes */
    RunVerdict read(JsonNode json) {
        Conclusion conclusion = RunFiles.named(json.path("outcome"), Conclusion.UNKNOWN);
        List<ModeResult> modes = json.path("modes").properties().stream()
                .map(mode -> mode(mode.getKey(), mode.getValue()))
                .toList();
        Cause cause = RunFiles.named(json.path("cause"), impliedCause(json, conclusion, modes));
        JsonNode load = json.path("saturation");
        RunRecord recorded = new RunRecord(
                NotesJson.read(json.path("observations")),
                new LostWrites(
                        lostKeys(json.path("lostWrites")),
                        json.path("writeModes").properties().stream()
                                .map(mode -> writeMode(mode.getKey(), mode.getValue()))
                                .toList()),
                online(json.path("online"), cause),
                json.path("operations").asLong(leastOperations(modes)),
                RunFiles.values(json.path("windows"))
                        .filter(window -> window.has("stallMillis"))
                        .map(this::window)
                        .toList(),
                each(json.path("unexplainedResponses"), one -> RunFiles.record(one, UnexplainedResponses.class)),
                new RunConditions(
                        load.path("saturated").asBoolean()
                                ? new Saturation(
                                        load.path("cpuUtilization").asDouble(-1),
                                        load.path("schedulingDelayMillis").asDouble(-1))
                                : null,
                        RunFiles.texts(json.path("earlierScenarios")),
                        figures(json.path("figures")),
                        RunFiles.record(json.path("reached"), Reached.class)));
        return new RunVerdict(conclusion, cause, json.path("sentence").asText(""), modes, recorded);
    }

    private static Map<String, Number> figures(JsonNode json) {
        Map<String, Number> figures = new LinkedHashMap<>();
        json.properties().stream()
                .filter(one -> one.getValue().isNumber())
                .forEach(one -> figures.put(one.getKey(), one.getValue().numberValue()));
        return figures;
    }

    private static List<LostWrites.Key> lostKeys(JsonNode json) {
        return each(json.path("keys"), key -> RunFiles.record(key, LostWrites.Key.class));
    }

    private static WriteModeResult writeMode(String name, JsonNode json) {
        return new WriteModeResult(
                name,
                json.path("guarantee").asText().equals("durable"),
                json.path("acknowledged").asLong(),
                json.path("checked").asLong(),
                lostKeys(json));
    }

    /**
     * Returns a lower bound for the number of operations, which releases before 0.3.0 did not write. A mode of
     * registers counts only operations of the history.
     */
    private static long leastOperations(List<ModeResult> modes) {
        return modes.stream()
                .filter(mode -> mode.staleness() != null)
                .mapToLong(mode -> mode.size().operations())
                .max()
                .orElse(0);
    }

    /** Infers the cause for a file of release 0.1.0, which wrote no {@code cause}. */
    private static Cause impliedCause(JsonNode json, Conclusion conclusion, List<ModeResult> modes) {
        return switch (conclusion) {
            case EXPECTED -> Cause.NONE;
            case UNKNOWN -> Cause.INCONCLUSIVE;
            case FAILED -> Cause.TESTBED_FAILURE;
            case VIOLATED ->
                modes.stream().anyMatch(mode -> !mode.met() && mode.verdict() == ModeResult.Word.VIOLATED)
                        ? Cause.ANOMALY
                        : EarlierReleases.missedItsViolation(
                                        json.path("sentence").asText())
                                ? Cause.VIOLATION_NOT_SHOWN
                                : Cause.SYSTEM_FAILURE;
        };
    }

    private ModeResult mode(String name, JsonNode json) {
        ModeResult.Word word = RunFiles.named(json.path("verdict"), ModeResult.Word.UNKNOWN);
        Expectation expectation = RunFiles.named(json.path("expectation"), Expectation.ANY);
        List<ModeResult.Violation> violations = each(json.path("counterexamples"), VerdictReader::violation);
        List<Anomaly> anomalies = each(json.path("anomalies"), VerdictReader::anomaly);
        Map<String, List<String>> details = new LinkedHashMap<>();
        json.path("details").properties().forEach(one -> details.put(one.getKey(), RunFiles.texts(one.getValue())));
        boolean isOtherGuarantee = word == ModeResult.Word.KEPT
                || expectation == Expectation.KEPT
                || (violations.isEmpty() && !anomalies.isEmpty());
        JsonNode stale = json.path("staleness");
        return new ModeResult(
                name,
                word,
                expectation,
                new ModeResult.Size(
                        json.path("operations").asLong(),
                        json.path("keys").asInt(),
                        json.path("violatedKeys").asInt(violations.size()),
                        json.path("millis").asDouble(),
                        json.path("engine").asText("")),
                json.path("reason").textValue(),
                violations,
                stale.isObject() ? RunFiles.record(stale, ModeResult.StaleReads.class) : null,
                null,
                anomalies,
                details,
                Figures.decimal(figures(json.path("figures"))),
                new ModeResult.Subject(
                        name,
                        json.path("promise").asText(""),
                        json.path("level").textValue(),
                        !isOtherGuarantee,
                        nodeLocal.contains(name)),
                json.has("stalenessBound") ? bound(json.path("stalenessBound")) : null,
                each(json.path("claims"), claim -> RunFiles.record(claim, Check.class)));
    }

    private static StalenessBound bound(JsonNode json) {
        return new StalenessBound(
                Duration.ofNanos(nanos(json.path("millis"))),
                RunFiles.named(json.path("status"), StalenessBound.Status.UNKNOWN),
                json.path("reason").textValue());
    }

    private static ModeResult.Violation violation(JsonNode json) {
        Map<Integer, String> roles = new HashMap<>();
        Map<Integer, Role> types = new HashMap<>();
        for (int index : operations(json)) {
            String role = json.path("roles").path(String.valueOf(index)).asText("");
            String type = json.path("roleTypes").path(String.valueOf(index)).asText();
            roles.put(index, role);
            types.put(
                    index,
                    Arrays.stream(Role.values())
                            .filter(each -> each.label().equals(type))
                            .findFirst()
                            .orElse(json.has("roleTypes") ? Role.CONTEXT : EarlierReleases.role(role)));
        }
        return new ModeResult.Violation(
                json.path("key").asText(), json.path("sentence").asText(""), operations(json), roles, null, types);
    }

    private static Anomaly anomaly(JsonNode json) {
        return new Anomaly(
                json.path("name").asText(""),
                json.path("description").asText(""),
                each(
                        json.path("evidence"),
                        fact -> new Anomaly.Evidence(
                                fact.path("text").asText(""),
                                operations(fact),
                                fact.path("edge").textValue(),
                                each(fact.path("steps"), VerdictReader::step))));
    }

    private static Anomaly.Step step(JsonNode pair) {
        return new Anomaly.Step(pair.path(0).asInt(), pair.path(1).asInt());
    }

    /**
     * Reads the online result, and keeps its verdicts only if they failed the run. Those of an endless run leave out
     * its last operations, so a violation that a later check finds there contradicts nothing.
     */
    private static OnlineResult online(JsonNode json, Cause cause) {
        Map<String, OnlineVerdict> modes = new HashMap<>();
        if (cause == Cause.TESTBED_FAILURE) {
            for (Map.Entry<String, JsonNode> mode : json.path("modes").properties()) {
                Decision decision = RunFiles.named(mode.getValue().path("verdict"), Decision.UNKNOWN);
                modes.put(mode.getKey(), new OnlineVerdict(decision, "", null, 0, 0));
            }
        }
        return new OnlineResult(
                modes,
                json.has("stoppedAt")
                        ? new OnlineResult.Stop(
                                json.path("stoppedBy").asText(),
                                json.path("stoppedAt").asLong())
                        : null);
    }

    private Window window(JsonNode json) {
        Map<String, Window.Counts> traffic = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> kind : json.path("traffic").properties()) {
            traffic.put(kind.getKey(), RunFiles.record(kind.getValue(), Window.Counts.class));
        }
        Map<String, Long> recovery = new HashMap<>();
        json.path("recoveryMillis").properties().forEach(kind -> recovery.put(kind.getKey(), nanos(kind.getValue())));
        String fault = json.path("fault").asText();
        return new Window(
                json.path("id").asInt(),
                fault,
                FaultSpan.namesAService(fault),
                json.path("from").asLong(),
                json.path("to").asLong(),
                traffic,
                json.path("majority").asBoolean(true) ? Window.Left.A_MAJORITY : Window.Left.NO_MAJORITY,
                new Recovery(
                        nanos(json.path("stallMillis")),
                        nanos(json.path(json.has("outageMillis") ? "outageMillis" : "stallMillis")),
                        recovery),
                nodeLocal);
    }

    private static long nanos(JsonNode millis) {
        return Math.round(millis.asDouble() * 1e6);
    }

    private static List<Integer> operations(JsonNode json) {
        return each(json.path("operations"), JsonNode::asInt);
    }

    private static <T> List<T> each(JsonNode array, Function<JsonNode, T> reader) {
        return RunFiles.values(array).map(reader).toList();
    }
}
