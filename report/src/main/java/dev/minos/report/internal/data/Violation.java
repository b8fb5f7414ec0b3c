package dev.minos.report.internal.data;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.Counterexample.Role;
import dev.minos.scenario.ModeResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One anomaly as a page shows it: a counterexample, whose operations have roles, or an anomaly of any other checker, which
 * has evidence instead.
 *
 * @param name the kind of anomaly; empty in runs of older versions
 * @param operations the indexes of the invocations
 * @param roles by index; empty unless this is a counterexample
 */
public record Violation(
        String name, String sentence, List<Integer> operations, Map<Integer, Part> roles, List<Evidence> evidence) {
    /** The part that an operation plays in a counterexample, as a type and in words. */
    public record Part(Role type, String text) {}

    public Violation {
        operations = List.copyOf(operations);
        roles = Map.copyOf(roles);
        evidence = List.copyOf(evidence);
    }

    public boolean isCounterexample() {
        return !roles.isEmpty();
    }

    public Part roleOf(int index) {
        return roles.getOrDefault(index, new Part(Role.CONTEXT, ""));
    }

    /** Whether pictures show the operation. Those that only lead up to the state are folded into one line. */
    public boolean shows(int index) {
        return roleOf(index).type() != Role.SETUP;
    }

    /** The anomalies of a mode. One that repeats a counterexample only gives it its name. */
    public static List<Violation> of(ModeResult mode) {
        List<Violation> all = new ArrayList<>();
        for (int i = 0; i < Math.max(mode.violations().size(), mode.anomalies().size()); i++) {
            ModeResult.Violation example =
                    i < mode.violations().size() ? mode.violations().get(i) : null;
            Anomaly anomaly = i < mode.anomalies().size() ? mode.anomalies().get(i) : null;
            String name = example != null
                            && anomaly != null
                            && Set.copyOf(example.operations()).equals(Set.copyOf(anomaly.operations()))
                    ? anomaly.name()
                    : "";
            if (example != null) {
                all.add(of(name, example));
            }
            if (anomaly != null && name.isEmpty()) {
                all.add(new Violation(
                        anomaly.name(), anomaly.description(), anomaly.operations(), Map.of(), anomaly.evidence()));
            }
        }
        return all;
    }

    private static Violation of(String name, ModeResult.Violation example) {
        Map<Integer, Part> roles = new HashMap<>();
        for (int index : example.operations()) {
            roles.put(
                    index,
                    new Part(
                            example.roleTypes().getOrDefault(index, Role.CONTEXT),
                            example.roles().getOrDefault(index, "")));
        }
        return new Violation(name, example.sentence(), example.operations(), roles, List.of());
    }
}
