package dev.minos.testbed;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Step;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every place promises. It is tried with each example of the table of faults, so a new fault needs no line here. */
abstract class PlaceContract {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String SCENARIO = """
            name: contract
            description: One fault.
            nodes: 3
            workload: {%s, clients: [{count: 3, rate: 10, mix: {write: 1, strongest-read: 1}}]}
            expect: {strongest: linearizable}
            time: 10s
            schedule: [{fault: '%s', for: 1s}]
            """;

    @TempDir
    Path directory = Path.of("");

    private final Set<String> effective = new TreeSet<>();
    private final Map<String, String> refused = new TreeMap<>();

    /** Skips the test, with the reason, if this machine cannot have it. */
    abstract Place place() throws Exception;

    /** Faults that must take effect, so that a place cannot pass by refusing everything. */
    abstract Set<String> promised();

    /** What is left beside processes that the test's JVM has started. */
    List<String> leftovers() throws IOException {
        return List.of();
    }

    @Test
    void startsItsNodesAppliesOrRefusesEachFaultAndLeavesNothing() throws Exception {
        Place place = place();
        Scenario rolling = scenario(place, Fault.parse("restart n1")).withNodeOption("upgrade-to", "");
        if (!place.isLocal()) {
            assertThrows(
                    Fitting.UnfitException.class, () -> place.fitted(rolling, line -> {}), "a restart is no upgrade");
        }
        if (place instanceof SshHosts) {
            Scenario remote = rolling.withNodeOption("upgrade-to", "/only/on/the/hosts");
            assertEquals(remote.nodeOptions(), place.fitted(remote, line -> {}).nodeOptions());
        }
        Set<Long> before = children();
        // Faults that the store itself carries out are the same at every place that offers them.
        Map<Set<Need>, List<Fault>> offered = Arrays.stream(FaultKind.values())
                .flatMap(kind -> kind.examples().stream())
                .map(Fault::parse)
                .filter(fault -> isOffered(place, fault))
                .filter(fault -> FaultKind.of(fault).mechanism().help() == Mechanism.Help.NONE)
                .collect(groupingBy(Fault::needs, LinkedHashMap::new, toList()));

        for (List<Fault> faults : offered.values()) {
            RunDirectory run = new RunDirectory(Files.createTempDirectory(directory, "run"));
            Scenario scenario = place.fitted(scenario(place, faults.get(0)), line -> {});
            try (SystemUnderTest system = place.make(scenario, run, 1, Links.AS_NEEDED)) {
                system.start(PATIENCE);
                assertEquals(
                        place.carriesMessages() ? List.of("n0", "n1", "n2") : List.of("n1", "n2", "n3"),
                        system.nodes());
                assertTrue(system.nodes().stream().allMatch(system.cluster()::isUp), system::states);
                applyEach(faults, system, run);
            }
            assertEquals(place.getClass(), Places.ofRun(run, ComposeChoice.NONE).getClass(), "the place of a replay");
            Await.until("its processes have ended", () -> before.containsAll(children()));
            Await.until(() -> "nothing is left", PATIENCE, () -> leftovers().isEmpty());
        }

        assertTrue(effective.containsAll(promised()), () -> "took effect: " + effective + "; refused: " + refused);
        refused.forEach(
                (fault, reason) -> assertTrue(reason.strip().contains(" "), fault + " is refused without a reason"));
        assertFalse(refused.isEmpty(), "no store of these tests has failpoints");
    }

    private boolean isOffered(Place place, Fault fault) {
        try {
            place.fitted(scenario(place, fault), line -> {});
            return !isRefused(fault, place.obstacle(fault.needs()));
        } catch (Fitting.UnfitException e) {
            return !isRefused(fault, String.valueOf(e.getMessage()));
        }
    }

    private boolean isRefused(Fault fault, @Nullable String reason) {
        if (reason != null) {
            refused.put(fault.line(), reason);
        }
        return reason != null;
    }

    private void applyEach(List<Fault> faults, SystemUnderTest system, RunDirectory run) throws IOException {
        List<FaultLog.Entry> entries = new CopyOnWriteArrayList<>();
        try (FaultLog log = FaultLog.create(run.faults(), System::nanoTime);
                Injector injector = new Injector(system.cluster(), log, 1)) {
            log.onEntry(entries::add);
            for (Fault fault : faults) {
                if (isRefused(fault, fault.obstacle(system.cluster()))) {
                    continue;
                }
                entries.clear();
                try (Injection injection = injector.inject(fault)) {
                    if (injection.isInstalled() && fault.needs().contains(Need.DISK)) {
                        // A disk fault counts only if it hits the node's own I/O.
                        try (SystemClient client = system.client("n1", PATIENCE)) {
                            client.execute(new Request.Write("key", "1"));
                        }
                    }
                }
                List<FaultLog.Phase> phases =
                        entries.stream().map(FaultLog.Entry::phase).toList();
                if (phases.equals(List.of(FaultLog.Phase.SKIPPED))) {
                    refused.put(fault.line(), String.valueOf(entries.get(0).reason()));
                } else {
                    assertEquals(List.of(FaultLog.Phase.INSTALLED, FaultLog.Phase.HEALED), phases, entries::toString);
                    effective.add(FaultKind.of(fault).verb());
                }
                Await.until(() -> "the cluster is ready after " + fault.line(), PATIENCE, system::isReady);
            }
        }
        assertEquals(List.of(), system.crashes());
    }

    private static Scenario scenario(Place place, Fault fault) {
        String workload = place.carriesMessages() ? "kind: maelstrom, keys: 2" : "keys: 2";
        Scenario healthy = ScenarioFile.parse("contract.yaml", SCENARIO.formatted(workload, "kill n1"));
        // The reader would refuse some faults before the place is asked.
        return ScenarioBuilder.of(healthy, draft -> {
            Step step = healthy.schedule().get(0);
            draft.schedule = List.of(new Step(
                    step.before(),
                    List.of(fault.line()),
                    step.hold(),
                    step.drawn(),
                    step.until(),
                    step.on(),
                    List.of()));
        });
    }

    private static Set<Long> children() {
        return ProcessHandle.current().descendants().map(ProcessHandle::pid).collect(Collectors.toSet());
    }
}
