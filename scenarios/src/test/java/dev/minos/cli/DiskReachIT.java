package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.TakesLong;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store passes a power failure only if its data is where the failure reaches it. */
final class DiskReachIT {
    @TempDir
    private Path directory = Path.of("");

    private List<String> wrapper = List.of();

    @ParameterizedTest
    @TakesLong
    @CsvSource(delimiter = '|', textBlock = """
            elsewhere       | 2 | survived
            home+encoded    | 2 | survived
            link+encoded    | 2 | survived
            home+index      | 2 | 'log' of n1
            home+index+encoded | 2 | 'log' of n1
            elsewhere+index+encoded+open | 2 | /log' of n1
            elsewhere+index | 2 | /log'
            memory+index    | 2 | '/dev/shm/scattered-log'
            blobs           | 2 | /blob-
            blobs+renames   | 2 | /blob-
            elsewhere+index+checks | 2 | /log'
            notes           | 0 | expected
            founds-once     | 0 | expected
            buffers+encoded | 0 | expected
            """)
    void onlyAStoreWhoseDataTheFaultsReachPasses(String habits, int code, String text) throws Exception {
        String output = run(habits, code, "outage");
        assertTrue(output.contains(text), output);
    }

    @Test
    @TakesLong
    void aSuiteMakesTheExperimentOnce() throws Exception {
        run("plain", 0, "first", "second");
        // Each scenario starts the node twice, and so does the one experiment.
        assertEquals(6, Files.readAllLines(directory.resolve("starts")).size());
    }

    @Test
    @TakesLong
    void aFileThatAnotherProcessWritesLosesNothing() throws Exception {
        Path requests = directory.resolve("requests");
        try (var other = Files.newOutputStream(requests, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            other.write("not the store's\n".getBytes(StandardCharsets.UTF_8));
            run("buffers", 0, "outage");
        }
        // The experiment writes sixteen keys twice, and one more after each of its two restarts.
        assertEquals(
                34,
                Files.readAllLines(requests).stream()
                        .filter(line -> line.matches(".* \\d{9}"))
                        .count());
    }

    @Test
    @TakesLong
    void linesThatAnotherProcessAppendsByPathAreKept() throws Exception {
        Path requests = directory.resolve("requests");
        FutureTask<String> run = new FutureTask<>(() -> run("buffers", 0, "outage"));
        new Thread(run).start();
        long appended = 0;
        for (; !run.isDone(); appended++) {
            Files.writeString(requests, "another's\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            LockSupport.parkNanos(20_000_000);
        }
        run.get();
        assertEquals(
                appended,
                Files.readAllLines(requests).stream()
                        .filter("another's"::equals)
                        .count());
    }

    /** Linux allows one seccomp listener, so Minos then forbids writes outside. */
    @ParameterizedTest
    @TakesLong
    @CsvSource({"uncounted, 0, expected", "uncounted+elsewhere+index, 2, listener", "uncounted+blobs, 2, listener"})
    void theExperimentAlsoWorksBelowAnotherSeccompListener(String habits, int code, String text) throws Exception {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the filter is for x86-64");
        wrapper = List.of("python3", "-c", """
                import ctypes, struct, subprocess, sys
                allow = ctypes.create_string_buffer(struct.pack("HBBI", 6, 0, 0, 0x7FFF0000))
                libc = ctypes.CDLL(None)
                libc.prctl(38, 1, 0, 0, 0)
                assert libc.syscall(317, 1, 8, struct.pack("HP", 1, ctypes.addressof(allow))) >= 0
                sys.exit(subprocess.call(sys.argv[1:]))
                """);
        String output = run(habits, code, "outage");
        assertTrue(output.contains(text), output);
    }

    private String run(String habits, int code, String... scenarios) throws Exception {
        assumeTrue(VolatileDisk.obstacle() == null, VolatileDisk::obstacle);
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        Path store = Path.of(Objects.requireNonNull(getClass().getResource("scattered_store.py"))
                .toURI());
        Path system = Files.writeString(directory.resolve("system.yaml"), """
                name: scattered
                description: Has files outside its data directory.
                nodes: 1
                command: [python3, '%s', '{http}', '{data}', '%s', %s]
                status: {get: /}
                requests:
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                  read:
                    consistent: {get: '/{key}', answers: [{status: 404, means: absent}, {status: 200, means: ok}]}
                """.formatted(store, directory, habits));
        List<String> words =
                new ArrayList<>(List.of("run", "--system", "" + system, "--out", "" + directory.resolve("runs")));
        for (String name : scenarios) {
            words.add("" + Files.writeString(directory.resolve(name + ".yaml"), """
                    name: %s
                    description: One power failure.
                    nodes: 1
                    workload: {keys: 30, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                    warm-up: 500ms
                    plan: ['500ms +200ms unsync-drop n1']
                    quiet: 1s
                    expect: {consistent: linearizable}
                    """.formatted(name)));
        }
        try (CommandProcess run = CommandProcess.start(directory, wrapper, Map.of(), words.toArray(String[]::new))) {
            assertEquals(code, run.exitCode(), run.output());
            return run.output().replaceAll("\\s+", " ");
        }
    }
}
