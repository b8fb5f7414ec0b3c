package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The election after a restart stores a vote and the members. A run is unknown if its trigger never fires. */
final class NodeMetadataIT {
    @ParameterizedTest
    @TakesLong
    @ValueSource(
            strings = {
                "write raft/N/current/raft-meta.new",
                "fsync raft/N/current following rename raft/N/current/raft-meta",
                // The first file is written when the log is replayed.
                "write raft/N/current/raft-meta.conf.tmp in file 2 since restart"
            })
    void aNodeRestartsAfterOneFailedCall(String call, @TempDir Path directory) throws Exception {
        assertPasses(directory, """
                name: error
                description: One failed call, and then a restart.
                nodes: 1
                workload: {keys: 3, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 1s
                writeback: true
                plan:
                  - '0s +1ms on write 20 within 30s: kill all'
                  - 'with 0s +2s on file %s within 60s: disk-error it once'
                  - 'instead 1s +1ms restart all'
                  # The node is down during those faults. If they last long, a run needs one under which it serves.
                  - 'then 0s +500ms until 20 writes within 30s: slow-fsync all 1ms'
                quiet: 1s
                expect: {consistent: linearizable}
                """.formatted(call));
    }

    /** A vote takes two fsyncs. The run fails if the node exits, or does not serve again after the fault. */
    @Test
    @TakesLong
    void aNodeOutlastsAVoteThatHangsForHalfAMinute(@TempDir Path directory) throws Exception {
        assertPasses(directory, """
                name: hang
                description: The disk of a follower hangs during an election.
                # With three nodes, the election would need the old leader, which could win it again.
                nodes: 5
                workload: {keys: 3, clients: [{count: 5, rate: 18, mix: {write: 1, consistent-read: 1}}]}
                warm-up: 2s
                plan:
                  - '0s +5s slow-fsync follower-1 16s'
                  - 'with 100ms +4s kill first-leader'
                reach: failover
                quiet: 1s
                expect: {consistent: linearizable}
                """);
        StringBuilder logs = new StringBuilder();
        for (String node : List.of("n1", "n2", "n3")) {
            logs.append(Files.readString(directory.resolve("runs/latest/nodes/" + node + "/node.log")));
        }
        List<Long> waits = Pattern.compile("leader elected after (\\d+)ms")
                .matcher(logs)
                .results()
                .map(match -> Long.parseLong(match.group(1)))
                .toList();
        assertTrue(waits.stream().anyMatch(millis -> millis >= 30_000), "no vote hung: " + waits);
    }

    private static void assertPasses(Path directory, String yaml) throws Exception {
        assumeTrue(VolatileDisk.obstacle() == null, VolatileDisk::obstacle);
        Path scenario = Files.writeString(directory.resolve("scenario.yaml"), yaml);
        try (CommandProcess run =
                CommandProcess.start(directory, "run", "" + scenario, "--out", "" + directory.resolve("runs"))) {
            assertEquals(0, run.exitCode(), run.output());
        }
    }
}
