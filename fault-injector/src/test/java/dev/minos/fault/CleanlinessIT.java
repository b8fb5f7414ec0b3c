package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Testbeds that are ended at random moments, while they start or while faults are in force, leave nothing behind: no
 * process, mount, control group, shared memory or temporary file; a namespace ends with its last process. Every second one
 * runs in namespaces, with a packet switch and disks of its own. {@code -Dminos.rounds=100} makes the long test end many
 * of them, {@code -Dminos.seed=1} others.
 */
class CleanlinessIT {
    /** A few seconds are promised; tests share their machine. */
    private static final Duration PROMISED = Duration.ofSeconds(20);

    private static final List<String> SIGNALS = List.of("KILL", "KILL", "KILL", "TERM", "INT");
    /** What libfaketime leaves bears the number of a process. */
    private static final Pattern CLOCK = Pattern.compile("faketime_[a-z]+_(\\d+)$");

    private static final int ROUNDS = Integer.getInteger("minos.rounds", 6);
    private static final long SEED = Long.getLong("minos.seed", 17);

    @TempDir
    Path directory;

    /** Earlier programs may have left these, and those of another user cannot be removed. */
    private final List<String> earlierMemory = named(new File("/dev/shm"), 1, name -> true);

    @Test
    @Timeout(600)
    void aTestbedEndedAmidFaultsLeavesNothing() throws Exception {
        endTestbeds(0, 2, Moment.AMID_FAULTS);
    }

    @Test
    @TakesLong
    @Timeout(3_600)
    void aTestbedEndedAtAnyMomentLeavesNothing() throws Exception {
        endTestbeds(2, ROUNDS, Moment.ANY);
    }

    private enum Moment {
        AMID_FAULTS,
        ANY
    }

    /** Two at a time: most of a round is waiting. */
    private void endTestbeds(int first, int count, Moment moment) throws Exception {
        List<Callable<Boolean>> rounds = new ArrayList<>();
        for (int i = first; i < first + count; i++) {
            int round = i;
            rounds.add(() -> wasEndedAmidFaults(round, moment));
        }
        ExecutorService hands = Executors.newFixedThreadPool(2);
        try {
            for (Future<Boolean> round : hands.invokeAll(rounds)) {
                assertTrue(round.get() || moment == Moment.ANY, "a testbed was not ended amid faults");
            }
        } finally {
            hands.shutdownNow();
        }
    }

    private boolean wasEndedAmidFaults(int round, Moment moment) throws Exception {
        // Not a Random: the first draws of neighbouring seeds are alike.
        SplittableRandom random = new SplittableRandom(SEED * 1_000 + round);
        Path root = Files.createDirectories(directory.resolve("round" + round));
        Path temporary = Files.createDirectories(directory.resolve("tmp" + round));
        boolean inNamespaces = round % 2 == 1 && VolatileDisk.obstacle() == null;
        Class<?> main = inNamespaces ? FaultyNamespaces.class : FaultyTestbed.class;
        String where = "round " + round + " of " + main.getSimpleName();
        Process testbed = testbed(main, root, temporary, SEED * 1_000 + round);
        try {
            if (random.nextInt(4) > 0 || moment == Moment.AMID_FAULTS) {
                awaitUp(testbed);
            }
            if (moment == Moment.AMID_FAULTS) {
                Await.until("the first fault of " + where, () -> hasFaults(root));
            }
            LockSupport.parkNanos(random.nextInt(1_500) * 1_000_000L);
            assertTrue(testbed.isAlive(), where + ": the testbed ended by itself");
            end(testbed, SIGNALS.get(random.nextInt(SIGNALS.size())), random.nextInt(4) == 0);
            assertTrue(testbed.waitFor(90, TimeUnit.SECONDS), where + ": does not end");
        } finally {
            testbed.destroyForcibly();
        }
        Await.until(
                () -> "the end of " + Survivors.of(root) + " in " + where,
                PROMISED,
                () -> Survivors.of(root).isEmpty());
        assertEquals(List.of(), entries(temporary), where);
        long pid = testbed.pid();
        Await.until(
                () -> "the removal of " + leftovers(pid) + " in " + where,
                PROMISED,
                () -> leftovers(pid).isEmpty());
        return hasFaults(root);
    }

    private static boolean hasFaults(Path root) throws IOException {
        Path faults = root.resolve("faults.jsonl");
        return Files.exists(faults) && Files.size(faults) > 0;
    }

    /** The signal for the testbed; or SIGKILL for the program inside its namespaces, where there is one already. */
    private static void end(Process testbed, String signal, boolean inside) throws IOException {
        List<ProcessHandle> programs = inside
                ? children(testbed.toHandle(), "unshare").stream()
                        .flatMap(ProcessHandle::children)
                        .flatMap(reaper -> children(reaper, "java").stream())
                        .toList()
                : List.of();
        if (programs.isEmpty()) {
            Tools.run(List.of("/bin/sh", "-c", "kill -" + signal + " " + testbed.pid()));
        } else {
            programs.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> children(ProcessHandle process, String name) {
        return process.children()
                .filter(child -> child.info().command().orElse("").endsWith("/" + name))
                .toList();
    }

    /** Mounts and control groups of this testbed, and shared memory of clocks whose process is gone; others may test, too. */
    private Set<String> leftovers(long testbed) {
        Set<String> found = new TreeSet<>();
        try {
            Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                    .filter(line -> line.contains(directory.toString()))
                    .forEach(found::add);
            found.addAll(named(new File("/sys/fs/cgroup"), 4, name -> name.startsWith("minos-" + testbed + "-")));
            found.addAll(named(new File("/dev/shm"), 1, name -> {
                Matcher clock = CLOCK.matcher(name);
                return clock.find() && !Files.exists(Path.of("/proc", clock.group(1)));
            }));
            found.removeAll(earlierMemory);
            return found;
        } catch (IOException changing) {
            return Set.of("cannot be listed: " + changing);
        }
    }

    /** Skips directories that vanish meanwhile or that only another user may read. */
    private static List<String> named(File place, int depth, Predicate<String> wanted) {
        File[] entries = depth == 0 ? null : place.listFiles();
        if (entries == null) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        for (File entry : entries) {
            if (wanted.test(entry.getName())) {
                found.add(entry.getPath());
            }
            found.addAll(named(entry, depth - 1, wanted));
        }
        return found;
    }

    private static Process testbed(Class<?> main, Path root, Path temporary, long seed) throws Exception {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xmx64m",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                root.toString(),
                String.valueOf(seed));
        ProcessBuilder builder = new ProcessBuilder(Signals.heeding(command))
                .redirectError(root.resolve("stderr").toFile());
        // Everything that it starts, guards and programs inside namespaces included, can be found by this.
        builder.environment().put(ShellCluster.ENVIRONMENT, root.toString());
        return builder.start();
    }

    private static void awaitUp(Process testbed) throws IOException {
        BufferedReader out = testbed.inputReader();
        assertEquals("up", out.readLine());
    }

    private static List<String> entries(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (var entries = Files.newDirectoryStream(directory)) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
        }
        return names;
    }
}
