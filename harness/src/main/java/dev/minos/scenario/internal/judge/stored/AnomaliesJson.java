package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.checker.Anomaly;
import dev.minos.checker.Validity;
import java.util.List;
import java.util.Map;

/** The general result of a check as JSON fields, shared by {@code verdict.json} and the {@code --json} outputs. */
public final class AnomaliesJson {
    private AnomaliesJson() {}

    /** Adds {@code valid} (true, false or "unknown"), {@code anomalies} and, unless there are none, {@code details}. */
    public static void write(
            ObjectNode json, Validity validity, List<Anomaly> anomalies, Map<String, List<String>> details) {
        if (validity == Validity.UNKNOWN) {
            json.put("valid", validity.text());
        } else {
            json.put("valid", validity == Validity.VALID);
        }
        ArrayNode array = json.putArray("anomalies");
        anomalies.forEach(anomaly -> write(array.addObject(), anomaly));
        if (!details.isEmpty()) {
            ObjectNode object = json.putObject("details");
            details.forEach((name, values) -> values.forEach(object.putArray(name)::add));
        }
    }

    private static void write(ObjectNode json, Anomaly anomaly) {
        json.put("name", anomaly.name()).put("description", anomaly.description());
        ArrayNode evidence = json.putArray("evidence");
        for (Anomaly.Evidence fact : anomaly.evidence()) {
            ObjectNode one = evidence.addObject().put("text", fact.text());
            fact.operations().forEach(one.putArray("operations")::add);
            if (fact.edge() != null) {
                one.put("edge", fact.edge());
            }
            for (Anomaly.Step step : fact.steps()) {
                one.withArrayProperty("steps").addArray().add(step.operation()).add(step.position());
            }
        }
    }
}
