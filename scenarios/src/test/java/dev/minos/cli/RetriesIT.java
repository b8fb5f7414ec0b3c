package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scenario {@code retries} on a real Redis, whose script keeps one number for each client. */
final class RetriesIT {
    private static final String SYSTEM = """
            name: once
            description: Redis with a table of clients.
            driver: redis
            nodes: 1
            command: [redis-server, --bind, '{host}', --port, '{redis-port}', --dir, '{data}', --appendonly, 'yes', --appendfsync, always]
            promises: {exactly-once: true}
            requests:
              read:
                get: {commands: 'GET {key}', guarantee: linearizable}
              write:
                commands: EVAL "%1$s" 1 {key} {client-id} {sequence} SET {value}
              append:
                commands: EVAL "%1$s" 1 {key} {client-id} {sequence} APPEND {value}
            """;
    private static final String SCRIPT =
            "if (tonumber(redis.call('HGET', 'clients', ARGV[1])) or 0) %s tonumber(ARGV[2]) then"
                    + " redis.call('HSET', 'clients', ARGV[1], ARGV[2]) redis.call(ARGV[3], KEYS[1], ARGV[4]) end return 1";

    @TempDir
    private Path directory = Path.of("");

    private Shell.Said minos(String system, String command) throws Exception {
        Files.writeString(directory.resolve("once.yaml"), system);
        return new Shell(directory).run("./minos " + command + " --system once.yaml");
    }

    @ParameterizedTest
    @TakesLong
    @CsvSource({
        "<, true, 0, took effect once, Passed: retries",
        "<, false, 0, took effect once, Passed: retries",
        "<=, true, 1, seems to have taken effect twice, Failed: a write is applied twice",
        "<=, false, 1, seems to have taken effect twice, Failed: a write is applied twice",
        "~=, true, 1, took effect once, Failed: a write is applied twice"
    })
    void onlyAHigherNumberMayTakeEffect(String comparison, boolean appends, int code, String probed, String result)
            throws Exception {
        assumeTrue(Tools.find("redis-server").isPresent(), "redis-server is not installed");
        String whole = SYSTEM.formatted(SCRIPT.formatted(comparison));
        String system = appends ? whole : whole.replaceFirst("(?s)  append:.*", "");

        Shell.Said probe = minos(system, "probe");
        assertTrue(probe.code() == 0 && Printed.unwrapped(probe.text()).contains(probed), probe.text());
        Shell.Said run = minos(system, "run retries");
        assertTrue(run.code() == code && run.text().contains(result), run.text());
    }

    @Test
    @TakesLong
    void aStoreWithoutADiskIsNotKilled() throws Exception {
        assumeTrue(Tools.find("redis-server").isPresent(), "redis-server is not installed");
        String system = SYSTEM.formatted(SCRIPT.formatted("<"))
                .replace("'yes'", "'no'")
                .replace("once: true", "once: true, survives: []");

        Shell.Said said = minos(system, "run retries");

        assertEquals(0, said.code(), said.text());
    }

    @Test
    @TakesLong
    void aStoreThatRefusesEveryCopyFails() throws Exception {
        assumeTrue(Tools.find("redis-server").isPresent(), "redis-server is not installed");
        String script = SCRIPT.formatted("<").replace("end return 1", "return 1 end return {err='LOADING'}");

        Shell.Said said = minos(SYSTEM.formatted(script), "run retries");

        assertTrue(said.code() == 1 && said.text().contains("another result"), said.text());
    }

    @Test
    void thePromiseNeedsAWriteThatTheStoreCanRecognize() throws Exception {
        Shell.Said said = minos(SYSTEM.formatted("return 1").replace("{sequence}", "1"), "run retries");

        assertTrue(said.code() == 65 && said.text().contains("once.yaml:6: "), said.text());
    }
}
