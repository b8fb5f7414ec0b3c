package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Plan;
import dev.minos.fault.Target;
import dev.minos.fault.Trigger.Event;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.generate.Chains;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Combinations;
import dev.minos.scenario.internal.generate.FaultFamily;
import dev.minos.scenario.internal.generate.FaultTemplate;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Lag;
import dev.minos.scenario.internal.generate.Operations;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.WorkloadSource;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.search.internal.crash.CrashPoints;
import dev.minos.system.internal.spi.Promises;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Searches a simulated store, in which every fault takes effect and no node receives a snapshot. */
final class SchedulerTest {
    private static final Duration QUICK = Duration.ofMillis(150);
    private static final Generator.Speed SPEED =
            new Generator.Speed(Duration.ofMillis(400), QUICK, QUICK, QUICK, QUICK, true);
    private static final Repertoire STORE = new Repertoire(
            Map.of(
                    WorkloadSource.REGISTERS,
                    Objects.requireNonNull(
                            WorkloadSource.builtIn(name -> Optional.empty()).get(WorkloadSource.REGISTERS))),
            Stream.of(
                            FaultFamily.PARTITION,
                            FaultFamily.KILL,
                            FaultFamily.PAUSE,
                            FaultFamily.DELAY,
                            FaultFamily.LOSS,
                            FaultFamily.POWER,
                            FaultFamily.DISK,
                            FaultFamily.CLOCK)
                    .flatMap(family -> family.templates().stream())
                    .toList(),
            Set.of(Event.values()),
            Repertoire.SIZES,
            Set.of("snapshot-every"),
            true,
            false);

    private record Ran(Strategy author, List<String> verbs, long millis) {}

    private static List<Ran> search(long seed, long seconds, Predicate<Strategy> passes) throws IOException {
        Generator generator = new Generator(STORE, seed);
        Scheduler scheduler = new Scheduler(
                new Operations(List.of(new AdminFault("compact", Target.Role.ONE))),
                new Combinations(),
                new CrashPoints(new CrashPoints.Rules(Promises.DEFAULT, List.of(), false, false)));
        ClusterUse use = new ClusterUse(false);
        List<Ran> all = new ArrayList<>();
        while (millis(all, Strategy.class) < seconds * 1000) {
            ClusterSettings cluster = use.settings();
            if (cluster == null || use.isUsedUp(QUICK, true)) {
                Strategy first = scheduler.peek(one -> generator.preview(0, SPEED, one.wish(STORE)));
                cluster = use.begin(generator.cluster(all.size(), 0, SPEED, first.wish(STORE)), 0);
            }
            Strategy author = scheduler.next(generator.stage(cluster, SPEED));
            Scenario scenario =
                    generator.draw(all.size(), cluster, SPEED, author::draw).scenario();
            List<RunEvents.Strike> strikes = scenario.faults().stream()
                    .map(fault -> new RunEvents.Strike(0, fault.line(), Set.of()))
                    .toList();
            RunEvents events =
                    new RunEvents(List.of(new RunEvents.Event("snapshot", "n1", "taken", 0, 1)), strikes, Set.of());
            Duration took = author instanceof Chains ? Duration.ofSeconds(5) : time(scenario.plan());
            scheduler.ended(author, new Strategy.Outcome(scenario, Path.of(""), events, took, passes.test(author)));
            use.add(took);
            all.add(new Ran(author, strikes.stream().map(RunEvents.Strike::verb).toList(), took.toMillis()));
        }
        return all;
    }

    /** At 200 writes a second, with a second for the verdict. */
    private static Duration time(Plan plan) {
        long writes = plan.steps().stream()
                .mapToLong(step -> step.until() == null ? 0 : step.until().writes())
                .sum();
        return plan.length().plusMillis(1000 + 5 * writes);
    }

    private static long millis(List<Ran> all, Class<?> strategy) {
        return all.stream()
                .filter(ran -> strategy.isInstance(ran.author()))
                .mapToLong(Ran::millis)
                .sum();
    }

    private static double share(List<Ran> all, Class<?> strategy) {
        return (double) millis(all, strategy) / millis(all, Strategy.class);
    }

    @Test
    void everyFaultRunsEarlyAndAnOperationMeetsAPowerFailure() throws IOException {
        for (int seed = 1; seed <= 3; seed++) {
            List<Ran> all = search(seed, 120, any -> true);
            Set<String> missing = new HashSet<>(
                    STORE.faults().stream().map(FaultTemplate::verb).toList());
            all.forEach(ran -> missing.removeAll(ran.verbs()));

            assertEquals(Set.of(), missing);
            assertTrue(all.stream().anyMatch(ran -> ran.verbs().equals(List.of("admin compact", "unsync-drop"))));
            assertTrue(share(all, Lag.class) < 0.15, all::toString);
        }
    }

    @Test
    void chainsKeepTheirShareOnlyWhileTheyChangeLeaders() throws IOException {
        assertTrue(share(search(1, 400, any -> true), Chains.class) >= 0.5);
        assertTrue(share(search(1, 400, author -> !(author instanceof Chains)), Chains.class) < 0.1);
    }

    @Test
    void aSnapshotThatNeverComesIsAwaitedLessAndLess() throws IOException {
        List<Ran> all = search(1, 600, any -> true);

        assertEquals(3, all.stream().filter(ran -> ran.author() instanceof Lag).count());
        assertTrue(share(all, Lag.class) < 0.1);
    }
}
