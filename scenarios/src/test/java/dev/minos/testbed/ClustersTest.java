package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClustersTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void onRemoteHostsDiskFaultsAreKnownToReachOnlyTheDataOfMinosOwnNodes() throws Exception {
        assertNull(doubtOnHosts("minos"));
        assertTrue(String.valueOf(doubtOnHosts("etcd")).contains("without --hosts"));
    }

    private @Nullable String doubtOnHosts(String system) throws Exception {
        Path empty = Files.writeString(directory.resolve("empty"), "");
        Path hosts = Files.writeString(directory.resolve("hosts.yaml"), """
                {user: root, key: '%s', known-hosts: '%s', directory: /srv, hosts: [{address: 127.0.0.2}]}
                """.formatted(empty, empty));
        Scenario scenario = ScenarioFile.parse("outage.yaml", """
                name: outage
                description: Is never run.
                nodes: 1
                workload: {keys: 1, clients: [{count: 1, rate: 1, mix: {write: 1, consistent-read: 1}}]}
                plan: ['0s +1s unsync-drop n1']
                expect: {consistent: linearizable}
                """);
        return new Clusters(Places.on(Places.of(system), hosts), 1, Links.AS_NEEDED, null)
                .diskDoubt(scenario, directory, () -> false);
    }
}
