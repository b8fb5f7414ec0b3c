package dev.minos.testbed.maelstrom;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Step;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.system.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The options of one test, which become a scenario.
 *
 * @param latency the mean latency of messages between nodes
 */
public record MaelstromOptions(
        Settings settings, int nodes, int clients, int keys, Duration latency, Duration time, Nemesis nemesis) {
    /** A run needs ten successes of each kind to pass, and some of them while a fault is active. */
    private static final int ENOUGH_WRITES = 15;

    /** The time by which a step may be extended to get enough writes. */
    private static final Duration EXTENSION = Duration.ofSeconds(15);

    /** Twice the bound of other scenarios: course projects have election timeouts of several seconds. */
    private static final Duration RECOVER_WITHIN = Duration.ofSeconds(30);

    /** @param interval the mean length of a fault, and of the time between two */
    public record Nemesis(List<FaultKind> kinds, Duration interval) {}

    public Scenario scenario(long seed) {
        Task task = settings.task();
        List<Step> schedule = schedule(new Random(new SplittableRandom(seed).nextLong()));
        Duration length = schedule.stream().map(Step::length).reduce(Duration.ZERO, Duration::plus);
        WorkloadKind kind = MaelstromWorkload.of(settings);
        Map<String, Expectation> expectations = new LinkedHashMap<>();
        Workload workload = new Workload(kind, keys, timeout(), groups());
        for (String mode : workload.readModes()) {
            expectations.put(mode, task == Task.LIN_KV ? Expectation.LINEARIZABLE : Expectation.KEPT);
        }
        kind.promises().forEach(name -> expectations.put(name, Expectation.KEPT));
        Timing timing = new Timing(Duration.ZERO, length, Duration.ZERO, recoverWithin(length), false);
        return ScenarioBuilder.of(
                task.text(), "Maelstrom's workload " + task.text() + ".", nodes, workload, timing, draft -> {
                    draft.schedule = schedule;
                    draft.expectations = expectations;
                });
    }

    public MaelstromOptions with(Settings.Ending ending) {
        return new MaelstromOptions(settings.with(ending), nodes, clients, keys, latency, time, nemesis);
    }

    /** Returns the time within which the program must serve again. Only a store must serve during a fault. */
    private Duration recoverWithin(Duration length) {
        Duration bound = longer(RECOVER_WITHIN, timeFor(30));
        return isStore() ? bound : bound.plus(length);
    }

    private boolean isStore() {
        return settings.task().protocol() == null;
    }

    /** Returns Maelstrom's timeout of a request, but at most 10 s, because clients must stop in time. */
    private Duration timeout() {
        return settings.task() == Task.LIN_KV
                ? shorter(longer(Duration.ofSeconds(1), latency.multipliedBy(10)), Duration.ofSeconds(10))
                : Duration.ofSeconds(5);
    }

    /**
     * Returns the groups of clients. With two clients a node, one only reads: it goes on while the other waits for a
     * write that cannot commit.
     */
    private List<ClientGroup> groups() {
        Protocol protocol = settings.task().protocol();
        if (protocol != null) {
            return List.of(new ClientGroup(clients, 0, protocol.mix()));
        }
        if (settings.task() != Task.LIN_KV) {
            return List.of(new ClientGroup(
                    clients, 0, Map.of(OperationKind.of(Transaction.F).inMode(MaelstromWorkload.MODE), 1)));
        }
        OperationKind read = OperationKind.of("read").inMode(MaelstromWorkload.MODE);
        OperationKind write = OperationKind.of("write");
        OperationKind cas = OperationKind.of("cas");
        return clients < 2 * nodes
                ? List.of(new ClientGroup(clients, 0, Map.of(read, 2, write, 1, cas, 1)))
                : List.of(
                        new ClientGroup(clients - clients / 2, 0, Map.of(write, 1, cas, 1)),
                        new ClientGroup(clients / 2, 0, Map.of(read, 1)));
    }

    /**
     * Returns a schedule with one fault at a time, the kinds in turn. A short run has shorter intervals, so that it has
     * a fault at all.
     */
    private List<Step> schedule(Random random) {
        List<FaultKind> kinds = new ArrayList<>(nemesis.kinds());
        kinds.removeIf(kind -> kind.faults(nodes).isEmpty());
        if (kinds.isEmpty()) {
            return List.of(new Step(time, List.of(), Duration.ZERO, enough(time)));
        }
        Collections.shuffle(kinds, random);
        Duration interval = shorter(nemesis.interval(), time.dividedBy(3L * kinds.size()));
        List<Step> steps = new ArrayList<>();
        Duration left = time;
        while (true) {
            Duration wait = around(interval, random);
            // A fault during which no client sends a read and a write makes the run unknown.
            Duration least = longer(interval.dividedBy(2), timeFor(clients < 2 * nodes ? 20 : 6));
            Duration room = left.minus(wait);
            if (steps.size() >= kinds.size() && least.compareTo(room) > 0) {
                break;
            }
            Duration hold = longer(shorter(around(interval, random), room), least);
            List<String> faults = kinds.get(steps.size() % kinds.size()).faults(nodes);
            String fault = faults.get(steps.isEmpty() ? 0 : random.nextInt(faults.size()));
            boolean needsWrites = steps.isEmpty() && nodes >= 3 && isStore();
            steps.add(new Step(wait, List.of(fault), hold, needsWrites ? enough(hold) : null));
            left = left.minus(wait).minus(hold);
        }
        Duration rest = longer(left, Duration.ofMillis(1));
        if (!isStore()) {
            // The writes come first: after the faults they could repair what those have lost.
            Step first = steps.get(0);
            steps.set(0, new Step(Duration.ZERO, first.faults(), first.hold()));
            steps.add(0, new Step(first.before(), List.of(), Duration.ZERO, enough(first.before())));
        }
        if (nodes < 3 && isStore()) {
            // On so few nodes the faults leave no majority, so the writes may have to come afterwards.
            steps.add(new Step(rest, List.of(), Duration.ZERO, enough(rest)));
        } else if (rest.equals(left)) {
            steps.add(new Step(rest, List.of(), Duration.ZERO));
        }
        return steps;
    }

    /**
     * Returns the writes that a step waits for, or null if the run has no rate. A run with many requests for each node
     * gets most of them outside this step.
     */
    private Step.@Nullable Until enough(Duration least) {
        if (settings.rate() == 0) {
            return null;
        }
        boolean isLong = timeFor(60 * nodes).compareTo(time) <= 0 && least.compareTo(time.dividedBy(2)) <= 0;
        return new Step.Until(isLong ? ENOUGH_WRITES / 3 : ENOUGH_WRITES, least.plus(EXTENSION));
    }

    private Duration timeFor(int requests) {
        return settings.rate() == 0
                ? Duration.ZERO
                : Duration.ofMillis((long) Math.ceil(requests * 1000 / settings.rate()));
    }

    private static Duration around(Duration mean, Random random) {
        return Duration.ofMillis(Math.max(1, Math.round(mean.toMillis() * (0.5 + random.nextDouble()))));
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) <= 0 ? a : b;
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }
}
