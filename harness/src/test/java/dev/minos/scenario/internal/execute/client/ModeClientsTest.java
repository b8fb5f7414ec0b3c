package dev.minos.scenario.internal.execute.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.yaml.YamlMap;
import org.junit.jupiter.api.Test;

final class ModeClientsTest {
    private static final String WRITERS = "{count: 6, rate: 70, mix: {write: 3, consistent-read: 1}}";

    private static Workload workload(String groups) {
        return WorkloadReader.read(YamlMap.parse("test", "keys: 1\nclients: [" + groups + "]"), null);
    }

    private static void assertSeparated(String expected, String written) {
        Workload separated = ModeClients.separate(workload(written), 3);

        assertEquals(workload(expected), separated);
        assertEquals(separated, ModeClients.separate(separated, 3), "a replay has the same clients");
    }

    @Test
    void readersOfSeveralModesDivideTheirRate() {
        assertSeparated(
                WRITERS
                        + ", {count: 3, rate: 10, mix: {consistent-read: 1}}, {count: 3, rate: 30, mix: {stale-read: 3}}",
                WRITERS + ", {count: 3, rate: 40, mix: {consistent-read: 1, stale-read: 3}}");
    }

    @Test
    void readersInAClosedLoopDivideTheirClientsAndStayAtEveryNode() {
        assertSeparated(
                WRITERS + ", {count: 3, mix: {consistent-read: 1}}, {count: 6, mix: {stale-read: 3}}",
                WRITERS + ", {count: 8, mix: {consistent-read: 1, stale-read: 3}}");
    }

    @Test
    void aModeGetsClientsWhereItHasNoneOfItsOwn() {
        String written = WRITERS + ", {count: 1, rate: 40, mix: {stale-read: 1}}";

        assertSeparated(
                written
                        + ", {count: 3, rate: 10, mix: {consistent-read: 1}}, {count: 3, rate: 10, mix: {stale-read: 1}}",
                written);
    }

    @Test
    void noClientIsAddedAtANodeThatHadNoReader() {
        assertSeparated(
                "{count: 3, mix: {write: 1}}, {count: 1, rate: 1, mix: {default-read: 1}}, {count: 1, rate: 1, mix: {stale-read: 1}}",
                "{count: 3, mix: {write: 1}}, {count: 1, rate: 1, mix: {default-read: 1, stale-read: 1}}");
    }

    @Test
    void aSingleModeKeepsItsClients() {
        assertSeparated(WRITERS, WRITERS);
    }
}
