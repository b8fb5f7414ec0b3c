package dev.minos.search.generate;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Random variations of the built-in workloads. */
public final class Workloads {
    public static final String DESCRIPTION = "Random faults, clients and settings.";

    private static final OperationKind READ = OperationKind.of("read");

    private Workloads() {}

    public static Scenario registers(int nodes, long failover, Choices choices) {
        // A compare-and-set expects the value that its client last saw.
        Map<OperationKind, Integer> mix = Map.of(OperationKind.of("write"), 4, READ.inMode("consistent"), 1);
        int perNode = nodes == 1 ? 6 : choices.any(List.of(1, 2, 3));
        int rate = (int) Math.max(5, choices.between(100, 400) / ((long) nodes * perNode));
        List<ClientGroup> groups = new ArrayList<>();
        groups.add(new ClientGroup(nodes * perNode, rate, mix));
        // Clients with one operation go on while those with another wait.
        groups.add(new ClientGroup(nodes * choices.any(List.of(1, 3)), 10, Map.of(OperationKind.of("write"), 1)));
        groups.add(new ClientGroup(nodes * perNode, rate, Map.of(READ.inMode("consistent"), 1)));
        groups.add(new ClientGroup(nodes, 10, Map.of(READ.inMode("default"), 1, READ.inMode("stale"), 1)));

        return of(
                nodes,
                new Workload(RegisterWorkload.KIND, 3, timeout(failover, choices), groups),
                Map.of("consistent", Expectation.LINEARIZABLE, "default", Expectation.ANY, "stale", Expectation.ANY));
    }

    /** Returns the clients of a built-in scenario, with another rate and timeout. */
    static Scenario varied(Scenario scenario, int nodes, long failover, Choices choices) {
        Scenario builtIn = scenario.withNodes(nodes);
        Workload usual = builtIn.workload();
        boolean isTransactional = usual.kind().needs().contains(Capability.TRANSACTIONS);
        // Transactions show anomalies only when they conflict.
        double factor = isTransactional ? choices.any(List.of(1.5, 3.0)) : choices.any(List.of(0.5, 1.0));
        Scenario varied = with(builtIn, timeout(failover, choices), scaled(usual.groups(), factor));
        return of(nodes, varied.workload(), builtIn.expectations());
    }

    static List<ClientGroup> scaled(List<ClientGroup> groups, double factor) {
        return groups.stream()
                .map(group -> new ClientGroup(group.clients(), (int) Math.ceil(group.rate() * factor), group.mix()))
                .toList();
    }

    static List<ClientGroup> crowded(List<ClientGroup> groups, int times) {
        return groups.stream()
                .map(group -> new ClientGroup(group.clients() * times, group.rate(), group.mix()))
                .toList();
    }

    static Scenario scaled(Scenario clients, double factor) {
        Workload workload = clients.workload();
        // A group with one slow client at each node has no request to spare for a verdict.
        return with(
                clients,
                workload.timeout(),
                workload.groups().stream()
                        .map(group -> isIdle(group, clients.nodes())
                                ? group
                                : scaled(List.of(group), factor).get(0))
                        .toList());
    }

    static boolean isIdle(ClientGroup group, int nodes) {
        return group.clients() == nodes && group.rate() == WorkloadReader.RATE.least();
    }

    /** Returns the requests per second of all clients but those in closed loops. */
    static int rate(Scenario clients) {
        return clients.workload().groups().stream()
                .mapToInt(group -> (int) Math.ceil(group.clients() * group.rate()))
                .sum();
    }

    /** Slows built-in workloads that run at once down to about so many requests per second. */
    public static List<Scenario> within(int rate, List<Scenario> parts) {
        double offered = parts.stream().mapToInt(Workloads::rate).sum();
        int idle = parts.stream()
                .flatMap(part -> part.workload().groups().stream().filter(group -> isIdle(group, part.nodes())))
                .mapToInt(group -> (int) Math.ceil(group.clients() * group.rate()))
                .sum();
        // Idle groups keep their rate, so the others share the rest, but at least half.
        int kept = Math.min(idle, rate / 2);
        double factor = (rate - kept) / (offered - kept);
        return parts.stream()
                .map(part -> offered > rate && mayVary(part) ? scaled(part, factor) : part)
                .toList();
    }

    /**
     * Draws the clients' timeout. A client that gives up early keeps sending during a fault; a patient one gets the
     * responses that come after it.
     */
    public static Duration timeout(long failover, Choices choices) {
        long scale = Math.min(failover, Generator.LONGEST_SCALE_MILLIS);
        boolean isShort = choices.either("short timeout", Decay.HALF);
        long millis = isShort ? choices.between(scale * 0.15, scale * 0.5) : choices.between(scale * 2.0, scale * 5.0);
        return Duration.ofMillis(
                Math.max(WorkloadReader.TIMEOUT.least(), Math.min(WorkloadReader.TIMEOUT.most(), millis)));
    }

    public static Scenario withTimeout(Scenario scenario, Duration timeout) {
        return with(scenario, timeout, scenario.workload().groups());
    }

    /**
     * Returns a scenario whose clients wait at least so many milliseconds for a response, and whose run waits at least
     * so many for a recovery.
     */
    public static Scenario waiting(Scenario scenario, long response, long recovery) {
        Workload clients = scenario.workload();
        Timing old = scenario.timing();
        Duration within =
                Duration.ofMillis(Math.max(recovery, old.recoverWithin().toMillis()));
        Duration timeout =
                Duration.ofMillis(Math.max(response, clients.timeout().toMillis()));
        Timing timing = new Timing(old.warmUp(), old.time(), old.quiet(), within, false);
        return ScenarioBuilder.of(withTimeout(scenario, timeout), draft -> draft.timing = timing);
    }

    /**
     * Returns whether the search may vary a scenario's clients. The clients of a user's scenario stay as they are, and
     * those of a Maelstrom program as their source drew them.
     */
    public static boolean mayVary(Scenario clients) {
        return clients.description().equals(DESCRIPTION)
                && !clients.workload().kind().word().equals(MaelstromTasks.WORKLOAD);
    }

    static Scenario with(Scenario clients, Duration timeout, List<ClientGroup> groups) {
        Workload workload = clients.workload().withGroups(groups).withTimeout(timeout);
        return ScenarioBuilder.of(clients, draft -> draft.workload = workload);
    }

    private static Scenario of(int nodes, Workload workload, Map<String, Expectation> expectations) {
        Timing timing = new Timing(Duration.ZERO, Duration.ofSeconds(1), Duration.ZERO);
        return ScenarioBuilder.of("clients", DESCRIPTION, nodes, workload, timing, draft -> {
            draft.expectations = new TreeMap<>(expectations);
            draft.generated = true;
        });
    }
}
