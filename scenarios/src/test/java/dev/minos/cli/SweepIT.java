package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps of a real process on the FUSE disk. */
@TakesLong
final class SweepIT {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void theShardsOfASweepOfACorrectStoreEndAndAddUp() throws Exception {
        for (String shard : new String[] {"1/2", "2/2"}) {
            String said = sweep("none", 0, "--shard=" + shard);
            assertTrue(said.contains(shard.equals("1/2") ? "The sweep is unfinished" : "The sweep has ended"), said);
        }
    }

    @ParameterizedTest
    @CsvSource({"read", "write"})
    void anIgnoredErrorIsFoundAtItsCallAndReplays(String call) throws Exception {
        String said = sweep(call, 1, "--stop-at-violation");
        assertTrue(said.contains("at the call '" + call + " log following"), said);
        assertTrue(
                Files.readString(directory.resolve("runs/latest/report.html")).contains("reproduced in 1 of 1"));
    }

    private String sweep(String ignored, int code, String option) throws Exception {
        assumeTrue(VolatileDisk.obstacle() == null, VolatileDisk::obstacle);
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        Path store = Path.of(Objects.requireNonNull(SweepIT.class.getResource("swept_store.py"))
                .toURI());
        Path system = Files.writeString(directory.resolve("swept.yaml"), """
                name: swept
                description: One node with a synced log.
                nodes: 1
                max-value: 1KiB
                promises: {serves: leader, survives: [crash, power-failure]}
                command: [python3, '%s', '{host}', '{http-port}', '{data}', %s]
                status: {get: /}
                requests:
                  read:
                    consistent: {get: '/{key|url}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
                  write: {post: '/{key|url}={value|url}', answers: [{status: 200, means: ok}]}
                """.formatted(store, ignored));
        try (CommandProcess command = CommandProcess.start(
                directory,
                "search",
                "--system=" + system,
                "--crash-points",
                "--store-build=1",
                "--time=90s",
                "--replays=1",
                "--out=" + directory.resolve("runs"),
                option)) {
            int actual = command.exitCode();
            assertEquals(code, actual, command.output());
            return command.output();
        }
    }
}
