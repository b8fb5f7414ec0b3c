package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunConditions;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.Saturation;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The JSON files of a run and of a suite, as they are documented and read by the report. */
public final class RunJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private RunJson() {}

    /** Returns the text of {@code verdict.json}. */
    public static String verdict(RunResult result) {
        return pretty(tree(result));
    }

    /** Returns the fields of {@code verdict.json}. */
    public static ObjectNode tree(RunResult result) {
        RunVerdict verdict = result.verdict();
        ObjectNode root = JSON.createObjectNode();
        root.put("scenario", result.scenario().name())
                .put("outcome", result.conclusion().text())
                .put("exit", result.conclusion().exitCode())
                .put("cause", result.cause().text())
                .put("sentence", result.sentence())
                .put("operations", result.operations());
        root.set("observations", NotesJson.write(verdict.notes()));
        lostWrites(root.putObject("lostWrites"), result.lostWrites());
        verdict.writeModes(root);
        verdict.checks().forEach(check -> root.withArrayProperty("checks").add(RunFiles.fields(check)));
        DiskFaults.of(new RunDirectory(result.directory()), verdict)
                .forEach(text -> root.withArrayProperty("diskFaults").add(text));
        ArrayNode unexplained = root.putArray("unexplainedResponses");
        verdict.recorded().unexplained().forEach(one -> unexplained.add(RunFiles.fields(one)));
        ObjectNode modes = root.putObject("modes");
        for (ModeResult mode : result.modes()) {
            ObjectNode json = mode(mode).put("promise", mode.subject().claim());
            String level = mode.subject().level();
            if (level != null) {
                json.put("level", level);
            }
            modes.set(mode.mode(), json);
        }
        ArrayNode windows = root.putArray("windows");
        result.windows().forEach(window -> windows.add(window(window)));
        if (!result.online().modes().isEmpty()) {
            online(root.putObject("online"), result.online());
        }
        conditions(root, verdict.conditions());
        result.availability().write(root);
        return root;
    }

    private static void conditions(ObjectNode root, RunConditions conditions) {
        Saturation saturation = conditions.saturation();
        if (saturation != null) {
            root.putObject("saturation")
                    .put("saturated", saturation.saturated())
                    .put("cpuUtilization", saturation.cpuUtilization())
                    .put("schedulingDelayMillis", saturation.schedulingDelayMillis());
        }
        conditions.earlierScenarios().forEach(root.putArray("earlierScenarios")::add);
        figures(root, conditions.figures());
        root.put("restsOn", conditions.reached().text()).set("reached", RunFiles.fields(conditions.reached()));
    }

    private static void figures(ObjectNode json, Map<String, ? extends Number> figures) {
        Figures.decimal(figures)
                .forEach((name, value) -> json.withObjectProperty("figures").put(name, value));
    }

    private static void lostWrites(ObjectNode json, LostWrites lost) {
        ArrayNode keys = json.put("count", lost.count()).putArray("keys");
        lost.keys().forEach(key -> keys.add(RunFiles.fields(key)));
    }

    /** Writes what was decided while the run went on. */
    private static void online(ObjectNode json, OnlineResult online) {
        OnlineResult.Stop stop = online.stop();
        if (stop != null) {
            json.put("stoppedAt", stop.nanos()).put("stoppedBy", stop.mode());
        }
        ObjectNode modes = json.putObject("modes");
        online.modes().forEach((mode, verdict) -> {
            ObjectNode one = modes.putObject(mode);
            one.put("verdict", verdict.decision().name().toLowerCase(Locale.ROOT))
                    .put("operations", verdict.operations());
            if (!verdict.reason().isEmpty()) {
                one.put("reason", verdict.reason());
            }
            OnlineVerdict.Violation violation = verdict.violation();
            if (violation != null) {
                one.put("key", String.valueOf(violation.key())).put("sentence", violation.sentence());
            }
        });
    }

    private static ObjectNode mode(ModeResult mode) {
        ObjectNode json = JSON.createObjectNode();
        json.put("verdict", mode.verdict().text())
                .put("expectation", mode.expectation().text())
                .put("met", mode.met())
                .put("operations", mode.size().operations())
                .put("keys", mode.size().keys())
                .put("violatedKeys", mode.size().violatedKeys())
                .put("millis", mode.size().millis())
                .put("engine", mode.size().engine())
                .put("reason", mode.reason());
        AnomaliesJson.write(json, mode.validity(), mode.anomalies(), mode.details());
        figures(json, mode.figures());
        ArrayNode violations = json.putArray("counterexamples");
        mode.violations().forEach(violation -> violations.add(violation(violation)));
        ModeResult.StaleReads stale = mode.staleness();
        if (stale != null) {
            json.set("staleness", RunFiles.fields(stale));
        }
        RunVerdict.writeBound(json, mode);
        mode.claims().forEach(claim -> json.withArrayProperty("claims").add(RunFiles.fields(claim)));
        if (mode.measures() != null) {
            MeasuresJson.write(json.putObject("measures"), mode.measures());
        }
        return json;
    }

    private static ObjectNode violation(ModeResult.Violation violation) {
        ObjectNode json = JSON.createObjectNode();
        json.put("key", violation.key()).put("sentence", violation.sentence());
        ArrayNode operations = json.putArray("operations");
        violation.operations().forEach(operations::add);
        ObjectNode roles = json.putObject("roles");
        violation.operations().stream()
                .filter(violation.roles()::containsKey)
                .forEach(index -> roles.put(index.toString(), violation.roles().get(index)));
        if (!violation.roleTypes().isEmpty()) {
            ObjectNode types = json.putObject("roleTypes");
            new TreeMap<>(violation.roleTypes()).forEach((index, type) -> types.put(index.toString(), type.label()));
        }
        return json;
    }

    private static ObjectNode window(Window window) {
        ObjectNode json = JSON.createObjectNode();
        json.put("id", window.id())
                .put("fault", window.fault())
                .put("from", window.fromNanos())
                .put("to", window.toNanos());
        ObjectNode traffic = json.putObject("traffic");
        window.traffic().forEach((mode, counts) -> traffic.set(mode, RunFiles.fields(counts)));
        json.put("majority", window.left() != Window.Left.NO_MAJORITY)
                .put("stallMillis", millis(window.recovery().stallNanos()))
                .put("outageMillis", millis(window.recovery().outageNanos()));
        json.put("recovered", window.recovered());
        ObjectNode recovery = json.putObject("recoveryMillis");
        window.recovery().afterNanos().forEach((kind, nanos) -> recovery.put(kind, millis(nanos)));
        return json;
    }

    private static double millis(long nanos) {
        return Math.round(nanos / 1e5) / 10.0;
    }

    /** Returns the text of {@code suite.json}. */
    public static String suite(Suite suite, SuiteFacts facts, List<RunResult> results) {
        ObjectNode root = JSON.createObjectNode();
        boolean isFinished = results.size() == suite.scenarios().size();
        Conclusion worst = Standing.State.of(true, isFinished)
                .outcome(results.stream().map(RunResult::conclusion).toList());
        root.put("suite", suite.name())
                .put("description", suite.description())
                .put("seed", facts.seed())
                .put("started", facts.started())
                .put("millis", facts.millis())
                .put("finished", isFinished)
                .put("outcome", worst.text())
                .put("exit", worst.exitCode())
                .put("command", facts.command());
        suite.skipped().forEach(root.putObject("skipped")::put);
        ArrayNode scenarios = root.putArray("scenarios");
        for (RunResult result : results) {
            scenarios
                    .addObject()
                    .put("scenario", result.scenario().name())
                    .put("directory", result.scenario().name())
                    .put("outcome", result.conclusion().text())
                    .put("exit", result.conclusion().exitCode())
                    .put("sentence", result.sentence())
                    .put("millis", result.took().toMillis());
        }
        suite.scenarios().stream()
                .skip(results.size())
                .forEach(one -> root.withArrayProperty("pending").add(one.name()));
        return pretty(root);
    }

    /** What a suite's file says beside its results. */
    public record SuiteFacts(long seed, String started, long millis, String command) {}

    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    public static String pretty(JsonNode json) {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(json) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize a JSON tree", e);
        }
    }
}
