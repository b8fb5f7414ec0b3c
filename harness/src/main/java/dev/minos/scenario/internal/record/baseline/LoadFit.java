package dev.minos.scenario.internal.record.baseline;

import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import java.time.Duration;
import java.util.List;

/**
 * The clients of a scenario, fitted to the load that a store can sustain.
 *
 * <p>A client waits for each response, so the queue at a store has at most one request per client, until the clients
 * time out. From then on the store also works for clients that have left, and soon serves none in time. A store
 * therefore sustains a scenario if it serves one request of every client well within the timeout.
 *
 * @param change a sentence on how the load was lowered; empty if it was not
 * @param advice a sentence on the load that the store would sustain instead; empty if it sustains this one
 */
public record LoadFit(Workload workload, String change, String advice) {
    /**
     * The ratio of the timeout to the longest wait at a healthy store. The margin is for forwarding and for a busy
     * machine.
     */
    private static final int SLACK = 3;

    /**
     * The timeout beyond which clients are removed instead, since a longer one would keep them waiting through whole
     * faults.
     */
    private static final double PATIENT_SECONDS = 1;

    /**
     * The share of the capacity that the clients may use. The rest is for status requests, and for the backlog of a
     * fault.
     */
    private static final double UTILIZATION = 0.7;

    private static final int TIMEOUT_STEP_MILLIS = 50;

    /**
     * Lowers the number of clients and their rates, and raises their timeout. Closed loops without faults are meant to
     * saturate the store, so only their timeout is raised.
     *
     * @param workloads how many workloads share the store
     */
    public static LoadFit of(Scenario scenario, Baseline baseline, int workloads) {
        Capacity capacity = baseline.capacity();
        Workload stated = scenario.workload();
        // A client whose node refuses adds nothing to the queue of a node that serves.
        double weight = baseline.hasOneWriter() ? (double) workloads / scenario.nodes() : workloads;
        double timeout = stated.timeout().toNanos() / 1e9;
        if (capacity == null || SLACK * capacity.secondsFor(weight * stated.clients()) <= timeout) {
            return new LoadFit(stated, "", "");
        }
        boolean saturates = !scenario.breaks() && stated.groups().stream().anyMatch(group -> group.rate() == 0);
        double wait = Math.max(Math.max(timeout, PATIENT_SECONDS) / SLACK, capacity.secondsFor(0));
        double total = capacity.perSecond() / weight;
        Workload fewer = saturates ? stated : slowed(fewer(stated, total * wait, scenario.nodes()), total);
        Workload fitted = waiting(fewer, SLACK * capacity.secondsFor(weight * fewer.clients()));
        return new LoadFit(
                fitted,
                "The load was fitted to the store, where " + capacity.text() + ": " + text(fitted) + " instead of "
                        + text(stated) + ".",
                "");
    }

    /** Leaves the scenario as its author wrote it, and only gives advice if the store cannot sustain its load. */
    public static LoadFit unchanged(Scenario scenario, Baseline baseline, int workloads) {
        Capacity capacity = baseline.capacity();
        Workload fitted = of(scenario, baseline, workloads).workload;
        return new LoadFit(
                scenario.workload(),
                "",
                capacity == null || fitted.equals(scenario.workload())
                        ? ""
                        : "The scenario may overload the store, where " + capacity.text() + "; it would bear "
                                + text(fitted) + ".");
    }

    /** Reduces the number of clients. Each group keeps a client at every node, which the liveness check needs. */
    private static Workload fewer(Workload workload, double clients, int nodes) {
        double share = Math.min(1, clients / workload.clients());
        return workload.withGroups(workload.groups().stream()
                .map(group -> new ClientGroup(
                        Math.max(Math.min(nodes, group.clients()), (int) (group.clients() * share)),
                        group.rate(),
                        group.mix()))
                .toList());
    }

    /**
     * Limits the clients' rates. All clients get the same limit, so that no kind of request becomes too rare for a
     * verdict.
     */
    private static Workload slowed(Workload workload, double perSecond) {
        double most = Math.ceil(10 * UTILIZATION * perSecond / workload.clients()) / 10;
        return workload.withGroups(workload.groups().stream()
                .map(group -> new ClientGroup(
                        group.clients(), group.rate() == 0 ? most : Math.min(most, group.rate()), group.mix()))
                .toList());
    }

    private static Workload waiting(Workload workload, double seconds) {
        long millis = (long) Math.ceil(seconds * 1000 / TIMEOUT_STEP_MILLIS) * TIMEOUT_STEP_MILLIS;
        return workload.withTimeout(
                Duration.ofMillis(Math.max(millis, workload.timeout().toMillis())));
    }

    private static String text(Workload workload) {
        List<ClientGroup> groups = workload.groups();
        double rate = groups.stream()
                .mapToDouble(group -> group.clients() * group.rate())
                .sum();
        return workload.clients() + " clients with "
                + (groups.stream().anyMatch(group -> group.rate() == 0)
                        ? "closed loops"
                        : Math.round(rate) + " requests a second")
                + " and a timeout of " + Durations.text(workload.timeout());
    }
}
