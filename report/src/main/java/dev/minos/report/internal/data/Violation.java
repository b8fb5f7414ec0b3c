package dev.minos.report.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Counterexample.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One anomaly as a page shows it: a counterexample, whose operations have roles, or an anomaly of any other checker, which
 * has evidence instead.
 *
 * @param name the kind of anomaly; empty in runs of older versions
 * @param operations the indexes of the invocations
 * @param roles by index; empty unless this is a counterexample
 */
public record Violation(
        String name, String sentence, List<Long> operations, Map<Long, Part> roles, List<Evidence> evidence) {
    /** Runs of older versions have no {@code roleTypes}, only these fixed phrases. */
    private static final Map<String, Role> LEGACY_ROLES = Map.of(
            "stale read", Role.STALE_OBSERVATION,
            "saw a deleted value", Role.STALE_OBSERVATION,
            "saw nothing where a value was", Role.STALE_OBSERVATION,
            "the newer state, acknowledged", Role.NEWER_STATE,
            "proves the newer state", Role.NEWER_STATE);

    /** The part that an operation plays in a counterexample, as a type and in words. */
    public record Part(Role type, String text) {}

    /** One fact; {@code edge} is the type of dependency from its first operation to its second, if it is one. */
    public record Evidence(
            String text, List<Long> operations, @Nullable String edge) {}

    public Violation {
        operations = List.copyOf(operations);
        roles = Map.copyOf(roles);
        evidence = List.copyOf(evidence);
    }

    public boolean isCounterexample() {
        return !roles.isEmpty();
    }

    public Part roleOf(long index) {
        return roles.getOrDefault(index, new Part(Role.CONTEXT, ""));
    }

    /** The anomalies of one check; the first ones are those made from {@code examples}. */
    public static List<Violation> of(List<Counterexample> examples, List<Anomaly> anomalies) {
        return merge(
                examples.stream().map(Violation::of).toList(),
                anomalies.stream().map(Violation::of).toList());
    }

    /** The anomalies of one mode in {@code verdict.json}. */
    static List<Violation> in(JsonNode mode) {
        return merge(
                mode.path("counterexamples")
                        .valueStream()
                        .map(Violation::counterexample)
                        .toList(),
                mode.path("anomalies").valueStream().map(Violation::anomaly).toList());
    }

    /** An anomaly that repeats a counterexample only gives it its name. */
    private static List<Violation> merge(List<Violation> examples, List<Violation> anomalies) {
        List<Violation> all = new ArrayList<>(examples);
        for (int i = 0; i < anomalies.size(); i++) {
            Violation anomaly = anomalies.get(i);
            Violation example = i < examples.size() ? examples.get(i) : null;
            if (example != null && Set.copyOf(example.operations).equals(Set.copyOf(anomaly.operations))) {
                all.set(i, new Violation(anomaly.name, example.sentence, example.operations, example.roles, List.of()));
            } else {
                all.add(anomaly);
            }
        }
        return all;
    }

    private static Violation of(Counterexample example) {
        Map<Long, Part> roles = new HashMap<>();
        for (int index : example.indexes()) {
            roles.put(
                    (long) index,
                    new Part(example.roleOf(index), example.roles().getOrDefault(index, "")));
        }
        return new Violation("", example.sentence(), widen(example.indexes()), roles, List.of());
    }

    private static Violation of(Anomaly anomaly) {
        return withEvidence(
                anomaly.name(),
                anomaly.description(),
                anomaly.evidence().stream()
                        .map(fact -> new Evidence(fact.text(), widen(fact.operations()), fact.edge()))
                        .toList());
    }

    private static Violation counterexample(JsonNode json) {
        List<Long> operations = indexes(json);
        Map<Long, Part> roles = new HashMap<>();
        for (long index : operations) {
            String text = json.path("roles").path(String.valueOf(index)).asText("");
            Role type = json.has("roleTypes")
                    ? role(json.path("roleTypes").path(String.valueOf(index)).asText())
                    : LEGACY_ROLES.getOrDefault(text, Role.CONTEXT);
            roles.put(index, new Part(type, text));
        }
        return new Violation("", json.path("sentence").asText(""), operations, roles, List.of());
    }

    private static Role role(String label) {
        return Arrays.stream(Role.values())
                .filter(role -> role.label().equals(label))
                .findFirst()
                .orElse(Role.CONTEXT);
    }

    private static Violation anomaly(JsonNode json) {
        return withEvidence(
                json.path("name").asText(""),
                json.path("description").asText(""),
                json.path("evidence")
                        .valueStream()
                        .map(fact -> new Evidence(
                                fact.path("text").asText(""),
                                indexes(fact),
                                fact.path("edge").textValue()))
                        .toList());
    }

    private static Violation withEvidence(String name, String description, List<Evidence> evidence) {
        List<Long> operations = evidence.stream()
                .flatMap(fact -> fact.operations().stream())
                .distinct()
                .toList();
        return new Violation(name, description, operations, Map.of(), evidence);
    }

    private static List<Long> indexes(JsonNode json) {
        return json.path("operations").valueStream().map(JsonNode::asLong).toList();
    }

    private static List<Long> widen(List<Integer> indexes) {
        return indexes.stream().map(Integer::longValue).toList();
    }
}
