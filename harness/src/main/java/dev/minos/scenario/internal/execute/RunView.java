package dev.minos.scenario.internal.execute;

import dev.minos.checker.online.OnlineVerdict;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.Meter;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.system.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A run in progress, for observers that may also intervene. It is thread-safe. */
public final class RunView {
    private final Scenario scenario;
    private final RunState state;
    private final LiveRun run;

    RunView(Scenario scenario, RunState state, LiveRun run) {
        this.scenario = scenario;
        this.state = state;
        this.run = run;
    }

    /** One fault; {@code toNanos} is -1 until it is healed. Times count from the start of the run. */
    public record FaultSpan(int id, String fault, long fromNanos, long toNanos) {}

    /**
     * The state of a link, which is {@code cut}, {@code troubled} or empty, and the bytes that have crossed it so far.
     */
    public record LinkState(String from, String to, String trouble, long bytes) {}

    public Scenario scenario() {
        return scenario;
    }

    public List<String> nodes() {
        return run.nodes();
    }

    public String phase() {
        return state.phase();
    }

    /** Returns the current time on the run's clock, which also dates the faults. */
    public long nowNanos() {
        return run.nanos().getAsLong();
    }

    /** Returns the time since the clients started. */
    public Duration elapsed() {
        return state.elapsed();
    }

    /** Returns the planned duration of the scenario's phases; starting and stopping the cluster takes extra time. */
    public Duration expected() {
        return scenario.length();
    }

    /** Returns the latest status of each node; nodes that do not respond are missing. */
    public Map<String, NodeStatus> statuses() {
        return run.statuses().get();
    }

    /** Returns the current readings of the traffic, by read mode and {@code write}. */
    public Map<String, Meter.Reading> readings() {
        return state.meter().read();
    }

    public List<FaultSpan> faults() {
        return run.outcomes().spans().stream()
                .map(span -> new FaultSpan(
                        span.id(),
                        span.fault(),
                        span.fromNanos(),
                        span.toNanos() == Long.MAX_VALUE ? -1 : span.toNanos()))
                .toList();
    }

    /** Returns a sentence for each fault that did not apply, had no verified effect or was healed by hand. */
    public List<String> troubles() {
        return run.outcomes().troubles();
    }

    public List<LinkState> links() {
        Set<Link> cut = new TreeSet<>();
        Set<Link> troubled = new TreeSet<>();
        for (Network.Rule rule : run.network().rules()) {
            (rule.trouble() instanceof Trouble.Cut ? cut : troubled).addAll(rule.links());
        }
        Map<Link, Long> bytes = run.bytes().get();
        List<LinkState> links = new ArrayList<>();
        for (String from : run.nodes()) {
            for (String to : run.nodes()) {
                if (!from.equals(to)) {
                    Link link = new Link(from, to);
                    String trouble = cut.contains(link) ? "cut" : troubled.contains(link) ? "troubled" : "";
                    links.add(new LinkState(from, to, trouble, bytes.getOrDefault(link, 0L)));
                }
            }
        }
        return links;
    }

    /** Returns the verdict so far on the reads of each mode, lagging slightly behind the clients; empty at first. */
    public Map<String, OnlineVerdict> verdictsSoFar() {
        return run.verdicts().get();
    }

    /** Heals every active fault; the schedule continues with its next fault on time, but the run cannot pass. */
    public void heal() {
        run.heal().run();
    }
}
