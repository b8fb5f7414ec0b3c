package dev.minos.cli.check;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.AnomaliesJson;
import dev.minos.scenario.internal.judge.stored.MeasuresJson;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What was found of a file, as the one line of JSON of {@code minos check --json}. */
public final class CheckJson {
    private static final int MAX_ANOMALIES = 100;

    private CheckJson() {}

    public static String line(JudgedHistory judged) {
        return text(object(judged));
    }

    /**
     * Returns the line of JSON with the witnesses: for each mode and linearizable key, the indexes of its operations in
     * an order in which they can have happened.
     */
    public static String lineWithWitness(JudgedHistory judged) {
        ObjectNode json = object(judged);
        ArrayNode witness = json.putArray("witness");
        for (JudgedMode mode : judged.modes()) {
            for (WitnessOrder order : WitnessOrder.of(mode)) {
                ObjectNode one = witness.addObject();
                if (mode.mode() != null) {
                    one.put("mode", mode.mode());
                }
                one.put("key", order.key());
                ArrayNode indexes = one.putArray("order");
                order.operations().forEach(operation -> indexes.add(operation.index()));
            }
        }
        return text(json);
    }

    private static ObjectNode object(JudgedHistory judged) {
        List<JudgedMode> modes = judged.modes();
        if (modes.isEmpty()) {
            return withVerdict(
                    unchecked(judged.file().toString(), judged.verdict().sentence()), judged.verdict());
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("file", judged.file().toString());
        JudgedMode telling = modes.stream()
                .filter(JudgedMode::violated)
                .findFirst()
                .or(() -> modes.stream().filter(JudgedMode::unknown).findFirst())
                .orElse(modes.get(0));
        valid(json, telling);
        json.put("model", judged.model());
        json.put("ops", judged.operations());
        json.put("keys", judged.keys());
        json.put(
                "millis",
                modes.stream()
                        .mapToDouble(mode -> mode.result().size().millis())
                        .sum());
        String engines = modes.stream()
                .flatMap(mode -> Stream.of(mode.engines().split(", ")))
                .filter(engine -> !engine.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        json.put("engine", engines);
        found(json, telling);
        if (TransactionChoice.MODELS.contains(judged.model())) {
            ArrayNode types = json.putArray("anomalyTypes");
            telling.check().anomalies().stream()
                    .map(Anomaly::name)
                    .distinct()
                    .sorted()
                    .forEach(types::add);
            telling.check().details().getOrDefault("not", List.of()).forEach(json.putArray("not")::add);
        }
        json.put("vacuous", modes.stream().anyMatch(JudgedMode::vacuous));
        texts(
                json,
                "warnings",
                modes.stream()
                        .flatMap(mode -> mode.warnings().stream())
                        .distinct()
                        .toList());
        List<JudgedMode> named =
                modes.stream().filter(mode -> mode.mode() != null).toList();
        if (!named.isEmpty()) {
            modes(json.putObject("modes"), named, judged.isOfRun());
        }
        if (modes.get(0).mode() == null) {
            measures(json, modes.get(0));
        }
        reading(json, judged.reading());
        texts(json, "notes", judged.notes());
        if (judged.sources().isJoined()) {
            Stream<Integer> listed = modes.stream()
                    .flatMap(mode -> mode.check().anomalies().stream().limit(MAX_ANOMALIES))
                    .flatMap(anomaly -> anomaly.operations().stream());
            ObjectNode sources = json.putObject("sources");
            judged.places(Stream.concat(listed, modes.stream().flatMap(JudgedMode::shown)))
                    .forEach((index, place) -> sources.putObject(index.toString())
                            .put("file", place.file())
                            .put("line", place.line()));
        }
        return judged.isOfRun() ? withVerdict(json, judged.verdict()) : json;
    }

    private static void reading(ObjectNode json, @Nullable Reading reading) {
        if (reading != null) {
            ObjectNode read = json.putObject("reading").put("key", reading.key());
            reading.unused().forEach(read.putArray("unused")::add);
            texts(read, "unusedFunctions", reading.skipped());
            reading.errors()
                    .forEach(read.put("readsLeftOut", reading.readsLeftOut()).putObject("errors")::put);
        }
    }

    /** Adds the outcome of a run, in the fields of {@code verdict.json}. */
    private static ObjectNode withVerdict(ObjectNode json, RunVerdict verdict) {
        verdict.writeModes(json);
        return json.put("expected", verdict.conclusion() == Conclusion.EXPECTED)
                .put("outcome", verdict.conclusion().text())
                .put("exit", verdict.conclusion().exitCode())
                .put("cause", verdict.cause().text())
                .put("sentence", verdict.sentence());
    }

    private static void texts(ObjectNode json, String field, List<String> texts) {
        if (!texts.isEmpty()) {
            texts.forEach(json.putArray(field)::add);
        }
    }

    /**
     * Returns the line for a file that could not be read. Its {@code valid} is unknown, and its reason names the line
     * of the file.
     */
    public static String unreadable(String file, @Nullable String reason) {
        return text(unchecked(file, reason));
    }

    private static ObjectNode unchecked(String file, @Nullable String reason) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("file", file)
                .put("valid", "unknown")
                .put("ops", 0)
                .put("keys", 0)
                .put("millis", 0);
        json.put("engine", "").put("reason", reason).putArray("operations");
        json.put("anomalyCount", 0).putArray("anomalies");
        return json;
    }

    private static void modes(ObjectNode json, List<JudgedMode> modes, boolean isOfRun) {
        for (JudgedMode mode : modes) {
            ObjectNode one = json.putObject(Objects.requireNonNull(mode.mode()));
            valid(one, mode);
            one.put("ops", mode.result().size().operations());
            one.put("keys", mode.result().size().keys());
            one.put("millis", mode.result().size().millis());
            one.put("engine", mode.engines());
            found(one, mode);
            one.put("vacuous", mode.vacuous());
            if (isOfRun) {
                one.put("expectation", mode.result().expectation().text());
                one.put("met", mode.result().met());
                RunVerdict.writeBound(one, mode.result());
            }
            measures(one, mode);
        }
    }

    private static void measures(ObjectNode json, JudgedMode mode) {
        ModeConsistency measures = mode.result().measures();
        if (measures != null) {
            MeasuresJson.write(json.putObject("measures"), measures);
        }
    }

    private static void valid(ObjectNode json, JudgedMode mode) {
        json.set("valid", general(mode).get("valid"));
    }

    /** Returns the fields that {@code verdict.json} has for any workload. */
    private static ObjectNode general(JudgedMode mode) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        CheckResult result = mode.check();
        List<Anomaly> listed = result.anomalies().stream().limit(MAX_ANOMALIES).toList();
        AnomaliesJson.write(json, result.validity(), listed, result.details());
        return json.put("anomalyCount", AnomalyText.total(result.anomalies(), result.details()));
    }

    private static void found(ObjectNode json, JudgedMode mode) {
        Evidence evidence = mode.evidence();
        if (evidence != null) {
            json.put("acknowledgedWrites", evidence.acknowledged()).put("constrainingReads", evidence.constraining());
        }
        json.put("reason", mode.reason());
        Doubt doubt = mode.check().doubt();
        if (doubt != null) {
            json.put("doubt", doubt.kind().text()).put("question", doubt.question());
            for (Doubt.Answer answer : doubt.answers()) {
                ObjectNode entry = json.withArrayProperty("answers").addObject();
                AnomaliesJson.write(entry.put("action", answer.action()), answer.validity(), List.of(), Map.of());
                entry.retain("action", "valid");
            }
        }
        String level = mode.result().subject().level();
        if (level != null) {
            json.put("level", level);
        }
        texts(json, "hints", mode.hints());
        texts(
                json,
                "undecidedKeys",
                mode.undecided().stream().map(key -> String.valueOf(key.key())).toList());
        ArrayNode operations = json.putArray("operations");
        mode.check().anomalies().stream()
                .limit(1)
                .forEach(first -> first.operations().forEach(operations::add));
        List<Counterexample> counterexamples = mode.counterexamples();
        if (!counterexamples.isEmpty() && counterexamples.get(0).start() != null) {
            json.put("start", counterexamples.get(0).start());
        }
        counterexamples.stream()
                .limit(1)
                .flatMap(first -> first.folded().stream())
                .forEach(index -> json.withArrayProperty("folded").add(index));
        json.setAll(general(mode));
        mode.check()
                .figures()
                .forEach((name, value) ->
                        json.withObjectProperty("figures").put(name, new BigDecimal(value.toString())));
    }

    /**
     * Returns JSON as text. Unlike {@code toString}, this needs no ObjectMapper, which takes longer to set up than most
     * checks run.
     */
    private static String text(ObjectNode json) {
        StringWriter text = new StringWriter();
        try (JsonParser in = json.traverse();
                JsonGenerator out = new JsonFactory().createGenerator(text)) {
            in.nextToken();
            out.copyCurrentStructure(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
