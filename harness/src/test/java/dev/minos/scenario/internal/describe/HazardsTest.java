package dev.minos.scenario.internal.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.ScenarioFile;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HazardsTest {
    private static final String SCENARIO = """
            name: kills
            description: A test.
            nodes: 3
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
            time: 30s
            schedule: [%s]
            expect: {consistent: linearizable}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {faults: [kill n1, kill n2], for: 1s}                                           | true
            {faults: [kill n1, kill n2], pattern: overlapping, rest: 1s, hold: 1s, for: 9s} | true
            {faults: [kill n1, kill n2], pattern: periodic, rest: 1s, hold: 1s, for: 9s}    | false
            {fault: kill n1, for: 1s}, {wait: 1s}, {fault: kill n2, for: 1s}                | false
            """)
    void crashesOfOneStepCountTogether(String steps, boolean isBeyond) {
        Hazards hazards = new Hazards(new Promises(true, Promises.A_MINORITY, Set.of(Hazard.FAILOVER)), 3);
        assertEquals(
                isBeyond ? Set.of(Hazard.CRASH) : Set.of(),
                hazards.of(ScenarioFile.parse("s.yaml", SCENARIO.formatted(steps))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            3; isolate follower                                    ; false
            3; cut leader>follower                                 ; false
            3; cut follower-1<>follower-2                          ; false
            3; cut follower-1>first-leader first-leader>follower-1 ; false
            3; isolate follower-1 & slow follower-2 50ms           ; false
            5; partition follower-1,follower-2                     ; false
            3; isolate leader                                      ; true
            3; partition first-leader | follower-1                 ; true
            3; partition follower-1,follower-2                     ; true
            3; isolate follower-1 & pause follower-2               ; true
            3; isolate follower & pause follower                   ; true
            3; transfer follower                                   ; true
            4; partition follower-1,follower-2                     ; true
            """)
    void aLeaderIsSparedOnlyIfItKeepsAMajority(int nodes, String faults, boolean isBeyond) {
        Hazards hazards = new Hazards(new Promises(true, Promises.A_MINORITY, Set.of(Hazard.CRASH)), nodes);
        String step = "{faults: ['" + faults.replace(" & ", "', '") + "'], for: 1s}";
        assertEquals(
                isBeyond ? Set.of(Hazard.FAILOVER) : Set.of(),
                hazards.of(ScenarioFile.parse("s.yaml", SCENARIO.formatted(step))));
    }

    @Test
    void aPlanMayStrikeOneFollowerAfterAnother() {
        String plan =
                SCENARIO.replace("schedule", "plan").formatted("0s +2s isolate follower-1, 9s +2s isolate follower-2");
        Hazards hazards = new Hazards(new Promises(true, Promises.A_MINORITY, Set.of(Hazard.CRASH)), 3);
        assertEquals(Set.of(), hazards.of(ScenarioFile.parse("s.yaml", plan)));
    }
}
