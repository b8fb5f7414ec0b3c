package dev.minos.scenario.internal.record.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

final class LoadFitProperties {
    private static final String SCENARIO = """
            name: crowd
            description: Many impatient clients.
            nodes: 3
            workload:
              keys: 2
              timeout: 250ms
              clients: [{count: %d, %s mix: {write: 1}}, {count: 6, rate: 20, mix: {consistent-read: 1}}]
            time: 5s
            %s
            expect: {consistent: linearizable}
            """;
    private static final String FAULT = "plan: ['0s +1s kill n1']";

    /** The store serves one request at a time, so its queue is the sum of all waiting requests. */
    @Property(tries = 200)
    void aSerialStoreServesEveryClientOfTheFittedScenarioInTime(
            @ForAll @IntRange(min = 1, max = 2000) int millis,
            @ForAll @IntRange(min = 1, max = 64) int writers,
            @ForAll @IntRange(min = 1, max = 3) int workloads,
            @ForAll boolean isClosedLoop) {
        Scenario written = scenario(writers, isClosedLoop ? "" : "rate: 50,", FAULT);
        Baseline baseline = serial(millis, Map.of());
        LoadFit fit = LoadFit.of(written, baseline, workloads);
        Workload fitted = fit.workload();

        long queueMillis = (long) workloads * fitted.clients() * millis;
        assertTrue(2 * queueMillis < fitted.timeout().toMillis(), fit.change());
        assertTrue(fitted.groups().get(0).clients() >= Math.min(3, writers), fit.change());
        assertEquals(fit.change().isEmpty(), fitted.equals(written.workload()));
        Scenario recorded = ScenarioBuilder.of(written, draft -> draft.workload = fitted);
        assertEquals(recorded, ScenarioFile.parse("again.yaml", ScenarioYaml.text(recorded)));
        assertEquals("", LoadFit.of(recorded, baseline, workloads).change());
    }

    @Example
    void aFastStoreGetsTheScenarioAsItIs() {
        Scenario written = scenario(24, "rate: 50,", FAULT);

        assertSame(
                written.workload(), LoadFit.of(written, serial(1, Map.of()), 1).workload());
        assertSame(written.workload(), LoadFit.of(written, Baseline.NONE, 1).workload());
    }

    @Example
    void aSlowStoreGetsFewerAndSlowerClientsAndIsToldSo() {
        LoadFit fit = LoadFit.of(scenario(24, "rate: 50,", FAULT), serial(100, Map.of()), 1);

        assertEquals(
                "The load was fitted to the store, where a write takes 100.0 ms, and the store bears about 10 a second:"
                        + " 6 clients with 7 requests a second and a timeout of 1800ms instead of 30 clients with 1320"
                        + " requests a second and a timeout of 250ms.",
                fit.change());
    }

    @Example
    void clientsThatFollowersRefuseAreNoLoad() {
        Service atLeader = new Service(Set.of("n1"), Set.of("HTTP 409"));
        Scenario written = scenario(24, "rate: 50,", FAULT);

        assertEquals(
                "", LoadFit.of(written, serial(5, Map.of("write", atLeader)), 1).change());
        assertTrue(LoadFit.of(written, serial(5, Map.of()), 1).change().startsWith("The load was fitted"));
    }

    @Example
    void closedLoopsWithoutFaultsStillSaturateTheStore() {
        Workload fitted =
                LoadFit.of(scenario(24, "", ""), serial(100, Map.of()), 1).workload();

        ClientGroup writers = fitted.groups().get(0);
        assertEquals(24, writers.clients());
        assertEquals(0, writers.rate());
        assertTrue(fitted.timeout().toSeconds() >= 9, fitted::toString);
    }

    @Example
    void anAuthorsScenarioOnlyGetsAdvice() {
        Scenario written = scenario(24, "rate: 50,", FAULT);
        LoadFit fit = LoadFit.unchanged(written, serial(100, Map.of()), 1);

        assertSame(written.workload(), fit.workload());
        assertEquals("", fit.change());
        assertTrue(fit.advice().contains("it would bear 6 clients"), fit.advice());
    }

    private static Scenario scenario(int writers, String rate, String faults) {
        return ScenarioFile.parse("crowd.yaml", SCENARIO.formatted(writers, rate, faults));
    }

    private static Baseline serial(int millis, Map<String, Service> services) {
        return new Baseline(services, new Capacity(Duration.ofMillis(millis), 1000.0 / millis));
    }
}
