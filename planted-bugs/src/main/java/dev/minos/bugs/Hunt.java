package dev.minos.bugs;

import dev.minos.bugs.client.Manner;
import dev.minos.bugs.client.Plain;
import dev.minos.scenario.Expectation;
import dev.minos.testbed.builtin.Catalogue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The runs that must detect a bug.
 *
 * @param scenario a built-in one by name, or a file beside this class ({@code restarts.yaml})
 * @param nodes how many; three are quick to start
 * @param runs the maximum number of runs, each with another seed
 * @param manner how clients send requests
 * @param catches what the run must end with
 * @param anomaly the name of an anomaly that the mode {@code consistent} must show; null for a hunt that needs none
 */
public record Hunt(
        String scenario,
        int nodes,
        int runs,
        Manner manner,
        Catch catches,
        @Nullable String anomaly) {
    /** The outcome of a run that has caught a bug. */
    public enum Catch {
        /** The consistent reads are not linearizable. */
        VIOLATION,
        /** That, or replicas diverge, or a node crashes because of its data. */
        ANY_FAILURE
    }

    private static final int NODES = 3;
    private static final int RUNS = 3;

    /** Three nodes, three runs, clients that read and write by one request each. */
    public static Hunt by(String scenario) {
        return new Hunt(scenario, NODES, RUNS, new Plain(), Catch.VIOLATION, null);
    }

    public Hunt within(int most) {
        return new Hunt(scenario, nodes, most, manner, catches, anomaly);
    }

    public Hunt onNodes(int number) {
        return new Hunt(scenario, number, runs, manner, catches, anomaly);
    }

    public Hunt asking(Manner other) {
        return new Hunt(scenario, nodes, runs, other, catches, anomaly);
    }

    public Hunt orAnyFailure() {
        return new Hunt(scenario, nodes, runs, manner, Catch.ANY_FAILURE, anomaly);
    }

    /** Only a run that reports an anomaly of this name has caught the bug. */
    public Hunt showing(String name) {
        return new Hunt(scenario, nodes, runs, manner, catches, name);
    }

    boolean hasFile() {
        return scenario.endsWith(".yaml");
    }

    /** Such a run could stop at a violation in another mode, before the consistent reads show the bug. */
    private boolean requiresSeveralModes() {
        return Catalogue.scenario(scenario).stream()
                        .flatMap(found -> found.expectations().values().stream())
                        .filter(Expectation::isStrict)
                        .count()
                > 1;
    }

    /**
     * The arguments of {@code minos}.
     *
     * @param file where the scenario is, if it is a file
     */
    List<String> words(String file, String system, long seed) {
        List<String> words = new ArrayList<>(List.of("run", hasFile() ? file : scenario));
        words.addAll(List.of("--nodes", Integer.toString(nodes)));
        if (!requiresSeveralModes()) {
            words.add("--stop-at-violation");
        }
        words.addAll(List.of("--system", system, "--seed", Long.toString(seed)));
        return words;
    }
}
