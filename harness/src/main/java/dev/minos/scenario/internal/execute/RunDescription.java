package dev.minos.scenario.internal.execute;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.execute.client.Pace;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.AtomicFiles;
import dev.minos.scenario.internal.record.MinosVersion;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.util.TreeMap;

/** Writes {@code run.json}, which {@code RunInfo} reads. */
final class RunDescription {
    private RunDescription() {}

    /**
     * Writes the file. A run calls this method when it is created, when its clients start, and when it has ended.
     *
     * @param begunNanos when the clients started, on the run's clock; 0 before that
     * @param endedNanos when they were told to stop; 0 before that
     * @param millis how long the run took; 0 before its end
     */
    static void write(RunFacts run, SystemUnderTest system, Pace pace, long begunNanos, long endedNanos, long millis)
            throws IOException {
        Scenario scenario = run.scenario();
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("scenario", scenario.name())
                .put("description", scenario.description())
                .put("suite", run.origin().suite())
                .put("seed", run.origin().seed())
                .put("system", system.name())
                .put("workload", scenario.workload().kind().word())
                .put("clients", scenario.workload().clients())
                .put("network", system.networkKind())
                .put("started", run.started().toString())
                .put("begun", begunNanos)
                .put("ended", endedNanos)
                .put("millis", millis);
        system.nodes().forEach(root.putArray("nodes")::add);
        scenario.workload().modes().forEach(root.putArray("modes")::add);
        ObjectNode expectations = root.putObject("expectations");
        scenario.expectations().forEach((mode, expectation) -> expectations.put(mode, expectation.text()));
        root.put("rounds", scenario.rounds())
                .put("symptom", scenario.symptom())
                .put("directory", System.getProperty("user.dir"));
        addWorkload(root, scenario.workload());
        if (endedNanos > 0) {
            int percent = pace.meanPercent();
            ArrayNode rates = root.put("loadPercent", percent).putArray("rates");
            scenario.workload().groups().forEach(group -> rates.add(Pace.rate(group.rate(), percent)));
        }
        scenario.nodeOptions().keySet().stream().sorted().forEach(root.putArray("nodeOptions")::add);
        root.put("java", Runtime.version().toString())
                .put("version", MinosVersion.current())
                .put("command", run.origin().command());
        AtomicFiles.write(run.directory().run(), RunJson.pretty(root));
    }

    /** Adds the fields that a later check needs to call the workload's checker with the same arguments. */
    private static void addWorkload(ObjectNode root, Workload workload) {
        root.put("keys", workload.keys());
        new TreeMap<>(workload.kind().settings()).forEach(root.putObject("settings")::put);
        workload.levels().forEach(root.putObject("levels")::put);
        workload.maxStaleness()
                .forEach(
                        (mode, bound) -> root.withObjectProperty("maxStaleness").put(mode, Durations.text(bound)));
        ArrayNode modes = root.putArray("readModes");
        for (ReadMode mode : workload.systemModes()) {
            ObjectNode json = modes.addObject()
                    .put("name", mode.name())
                    .put("guarantee", mode.guarantee().text())
                    .put("role", mode.role().text());
            if (mode.maxStaleness() != null) {
                json.put("maxStaleness", Durations.text(mode.maxStaleness()));
            }
        }
    }
}
