package dev.minos.scenario.internal.execute;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.life.ExitRule;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.reuse.ClusterLease;
import dev.minos.scenario.internal.judge.failure.CrashScan;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.SampleFile;
import dev.minos.scenario.internal.record.timeline.FaultOutcomes;
import dev.minos.system.LogRules;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.StoreTraits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run's use of the cluster's {@link Supervisor}, and its part of the record of the processes. An instance belongs
 * to the thread of the run, except for {@link #events}.
 */
final class RunProcesses implements AutoCloseable {
    private final RunFacts run;
    private final SystemUnderTest system;

    /** The run's lease of a shared cluster; null if the run has a cluster of its own. */
    private final @Nullable ClusterLease lease;

    private final Supervisor supervisor;
    private final List<Exit> excused = new ArrayList<>();

    /** @param event one of {@link #events} */
    record Exit(String node, ProcessEvent event) {}

    RunProcesses(RunFacts run, SystemUnderTest system) {
        this.run = run;
        this.system = system;
        this.lease = ClusterLease.of(system).orElse(null);
        this.supervisor = lease == null ? new Supervisor(system.cluster()) : lease.supervisor();
    }

    Supervisor supervisor() {
        return supervisor;
    }

    /** @param start how long the cluster took to start, if this run started it */
    void begin(Duration start) {
        if (lease == null || lease.earlier().isEmpty()) {
            supervisor.start(
                    new Supervisor.Store(
                            system::members,
                            StoreTraits.of(system)
                                    .promises()
                                    .quorum(system.nodes().size()),
                            system.logRules().allowed().stream()
                                    .flatMap(allowed -> allowed.faults().stream())
                                    .collect(Collectors.toSet()),
                            start),
                    node -> lease == null
                            ? run.directory().nodes().resolve(node).resolve("node.log")
                            : lease.log(node));
            LogRules rules = system.logRules();
            supervisor.logs().recognize((log, events) -> CrashScan.endsWithAllowedLine(log, rules, events));
        }
        supervisor.allow(run.scenario().timing().settleWithin());
    }

    /** Returns where this run's part begins in the file that the node writes. */
    long logStart(String node) {
        return lease == null ? 0 : lease.logStart(node);
    }

    /** Returns the node's events since the cluster started, with their positions in this run's part of its log. */
    List<ProcessEvent> events(String node) {
        return supervisor.logs().events(node).stream()
                .map(event -> inThisRun(node, event))
                .toList();
    }

    private ProcessEvent inThisRun(String node, ProcessEvent event) {
        return new ProcessEvent(
                event.kind(), event.nanos(), event.logBytes() - logStart(node), event.number(), event.fault());
    }

    /** Stores the events that no earlier run has stored, and tells the outcomes when excused nodes were down. */
    void end(FaultOutcomes outcomes) throws IOException {
        long origin = System.nanoTime() - run.clock().getAsLong();
        try (SampleFile file = SampleFile.create(run.directory().processes())) {
            for (String node : system.nodes()) {
                List<ProcessEvent> own = supervisor.logs().takeEvents(node);
                Map<ProcessEvent, ExitRule.Judgement> exits =
                        ExitRule.ofExits(supervisor.logs().events(node));
                for (ProcessEvent event : own) {
                    ExitRule.Judgement exit = exits.get(event);
                    file.write(json(node, event, origin, exit));
                    if (exit != null && exit.verdict() == ExitRule.Verdict.EXCUSED) {
                        excused.add(new Exit(node, inThisRun(node, event)));
                        outcomes.wasDown(node, event.nanos() - origin, nextStart(own, event) - origin);
                    }
                }
            }
        }
    }

    private static long nextStart(List<ProcessEvent> events, ProcessEvent exit) {
        return events.stream()
                .dropWhile(event -> !event.equals(exit))
                .filter(event -> event.kind() == ProcessEvent.Kind.STARTED)
                .mapToLong(ProcessEvent::nanos)
                .findFirst()
                .orElseGet(System::nanoTime);
    }

    private ObjectNode json(String node, ProcessEvent event, long origin, ExitRule.@Nullable Judgement exit) {
        ObjectNode json = RunJson.object()
                .put("time", event.nanos() - origin)
                .put("node", node)
                .put("event", text(event.kind()))
                .put("log", Math.max(0, event.logBytes() - logStart(node)));
        if (!event.fault().isEmpty()) {
            json.put("fault", event.fault());
        }
        return exit == null ? json : json.put("code", event.number()).put("verdict", text(exit.verdict()));
    }

    private static String text(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the excused exits, once the run has ended. */
    List<Exit> excused() {
        return List.copyOf(excused);
    }

    @Override
    public void close() {
        if (lease == null) {
            supervisor.close();
        }
    }
}
