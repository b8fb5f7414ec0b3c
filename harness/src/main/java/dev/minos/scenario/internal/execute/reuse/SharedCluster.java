package dev.minos.scenario.internal.execute.reuse;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.judge.failure.CrashScan;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.baseline.Baseline;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that consecutive scenarios use in turn, which saves their start-up and warm-up. An instance belongs to one
 * thread.
 *
 * <p>The nodes of a suite live in the first scenario's directory, those of episodes in one of
 * their own. After {@link #close} every run directory looks as if its scenario had had a cluster of its own: it has the
 * system's description and its part of the logs, and the nodes' data if the scenario did not pass.
 */
public final class SharedCluster extends ForwardingSystems implements AutoCloseable {
    private static final Duration READY_WITHIN = Duration.ofSeconds(5);
    private static final String LOG = "node.log";
    /** A node's log since the cluster started, in the directory of an episode that failed. */
    private static final String WHOLE_LOG = "cluster.log";

    private static final String DATA = "data";
    /** What a replay needs to make the same system. */
    private static final List<Function<RunDirectory, Path>> DESCRIPTIONS =
            List.of(RunDirectory::system, RunDirectory::systemClass, RunDirectory::hosts, RunDirectory::compose);

    private final List<Scenario> scenarios = new ArrayList<>();
    private final Map<String, LogSplitter> logs = new LinkedHashMap<>();
    /** The directory in which the nodes of episodes live; null in a suite. */
    private final @Nullable RunDirectory ownHome;

    private final @Nullable SettledKeys settled;
    private @Nullable Running running;
    private @Nullable Supervisor supervisor;
    private @Nullable Baseline baseline;
    private @Nullable Use last;
    private boolean lastPassed;
    private List<Companion> companions = List.of();
    private int keySpaces;

    private record Running(SystemUnderTest system, RunDirectory home) {}

    private record Use(ClusterLease lease, RunDirectory directory) {}

    /** Creates a cluster for the scenarios of a suite. */
    public SharedCluster(Systems systems) {
        super(systems);
        this.ownHome = null;
        this.settled = null;
    }

    /** Creates a cluster for episodes, which reread each other's keys. Whatever is in {@code home} is deleted. */
    public SharedCluster(Systems systems, RunDirectory home) {
        super(systems);
        this.ownHome = home;
        this.settled = new SettledKeys();
    }

    /** Sets the companions of the next scenario. */
    public void expect(List<Companion> next) {
        companions = List.copyOf(next);
        // The first key space has no prefix, so its scans would show the keys of the others.
        keySpaces = Math.max(keySpaces, next.isEmpty() ? 0 : 1);
    }

    /** Returns a lease of the cluster for one scenario. The first call makes the cluster. */
    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
        lastPassed = false;
        Running cluster = running == null ? create(scenario, directory) : running;
        running = cluster;
        ClusterLease lease = new ClusterLease(cluster.system, this, scenario, ++keySpaces, settled);
        for (Companion companion : companions) {
            lease.add(new ClusterLease(cluster.system, this, companion.scenario(), ++keySpaces, null));
        }
        scenarios.add(scenario);
        last = new Use(lease, directory);
        if (!directory.equals(cluster.home)) {
            moveOn(cluster.home, directory);
        }
        return lease;
    }

    /** Returns the cluster's baseline, which the first scenario measures beside the keys of every lease. */
    @Override
    public Baseline baseline(SystemUnderTest lease, Scenario scenario, BooleanSupplier stopped) {
        if (baseline == null) {
            baseline = super.baseline(Objects.requireNonNull(system()), scenario, stopped);
        }
        return baseline;
    }

    private Running create(Scenario scenario, RunDirectory directory) throws IOException {
        if (ownHome != null) {
            RunDirectory.delete(ownHome.path());
            Files.createDirectories(ownHome.path());
        }
        RunDirectory home = ownHome == null ? directory : ownHome;
        SystemUnderTest system = super.make(scenario, home);
        system.nodes().forEach(node -> logs.put(node, new LogSplitter(file(home, node, LOG))));
        return new Running(system, home);
    }

    private void moveOn(RunDirectory home, RunDirectory directory) throws IOException {
        for (Function<RunDirectory, Path> description : DESCRIPTIONS) {
            Path original = description.apply(home);
            if (Files.exists(original)) {
                Files.write(description.apply(directory), Files.readAllBytes(original));
            }
        }
        for (Map.Entry<String, LogSplitter> log : logs.entrySet()) {
            log.getValue().continueIn(file(directory, log.getKey(), LOG));
        }
    }

    /** Returns the scenarios that have leased the cluster so far, in order. */
    public List<Scenario> scenarios() {
        return List.copyOf(scenarios);
    }

    /** Returns the shared system, or null before the first lease. */
    @Nullable
    public SystemUnderTest system() {
        return running == null ? null : running.system;
    }

    Supervisor supervisor() {
        if (supervisor == null) {
            supervisor = new Supervisor(Objects.requireNonNull(system()).cluster());
        }
        return supervisor;
    }

    Map<String, LogSplitter> logs() {
        return Map.copyOf(logs);
    }

    /**
     * Returns whether a node has crashed since the last scenario passed. The next scenario on this cluster reports
     * that.
     */
    public boolean hasUnjudgedFailure() {
        Running cluster = running;
        if (cluster == null || !lastPassed) {
            return false;
        }
        SystemUnderTest system = cluster.system;
        CrashScan scan = new CrashScan(
                cluster.home.nodes(), system.logRules(), supervisor().logs()::events);
        logs.forEach((node, log) -> scan.skip(node, log.assigned()));
        try {
            system.fetchLogs();
            return !system.crashes().isEmpty()
                    || !FailureSource.failuresOf(system).isEmpty()
                    || !scan.crashes(system.nodes()).isEmpty();
        } catch (IOException hostIsOutOfReach) {
            return false;
        }
    }

    public long logBytes() {
        return logs.values().stream().mapToLong(LogSplitter::assigned).sum();
    }

    /** Records that the scenario of the last lease has ended, in a suite. */
    public void ended(RunResult result) {
        passed(result.conclusion() == Conclusion.EXPECTED);
    }

    /**
     * Records that an episode and its companions have ended. Those that only proved too little leave a usable cluster.
     */
    public void ended(List<RunResult> results) {
        ClusterLease lease = Objects.requireNonNull(last).lease;
        Set<Cause> harmless = Set.of(Cause.NONE, Cause.INCONCLUSIVE, Cause.VIOLATION_NOT_SHOWN);
        Optional<RunResult> failed = results.stream()
                .filter(result -> !harmless.contains(result.cause())
                        || !result.lostWrites().isEmpty())
                .findFirst();
        failed.ifPresent(result -> last = new Use(lease, new RunDirectory(result.directory())));
        passed(failed.isEmpty() && lease.hasFinished());
    }

    public void passed(boolean passed) {
        lastPassed = passed;
    }

    public boolean hasPassed() {
        return lastPassed;
    }

    /**
     * Returns whether the next scenario of a suite is to run here: nothing could change its result, or it must report a
     * crash.
     */
    public boolean isKept() {
        SystemUnderTest system = system();
        return system != null && lastPassed && (system.unexplained().isEmpty() || hasUnjudgedFailure());
    }

    /** Returns what is wrong with the cluster now, or null if every node runs and serves and no fault is active. */
    public @Nullable String problem() {
        SystemUnderTest system = system();
        if (system == null) {
            return "it was not started";
        }
        Cluster cluster = system.cluster();
        Optional.ofNullable(supervisor).ifPresent(Supervisor::catchUp);
        for (String node : cluster instanceof UnbreakableCluster ? List.<String>of() : system.nodes()) {
            NodeProcess process = cluster.process(node);
            if (!process.isAlive() || process.isPaused() || process.isStrobed()) {
                return "node " + node + " is not running (" + process.describe() + "); see "
                        + file(Objects.requireNonNull(last).directory, node, LOG);
            }
            Disk disk = cluster.disk(node);
            if (process.isDamaged() || (disk != null && !disk.troubles().isEmpty())) {
                return "the files of node " + node + " are still affected by a fault";
            }
        }
        if (!cluster.network().rules().isEmpty()) {
            return "a network fault is still active";
        }
        return Waiting.until(system::isReady, READY_WITHIN) ? system.loss() : "not ready: " + system.states();
    }

    /** Stops the nodes and completes the directories of the scenarios. */
    @Override
    public void close() throws IOException {
        Running cluster = running;
        running = null;
        if (cluster != null) {
            Optional.ofNullable(supervisor).ifPresent(Supervisor::close);
            cluster.system.close();
            if (ownHome == null) {
                completeSuite(cluster.home, Objects.requireNonNull(last).directory);
            } else {
                completeEpisode(cluster.home, Objects.requireNonNull(last));
            }
        }
    }

    private void completeSuite(RunDirectory home, RunDirectory directory) throws IOException {
        for (Map.Entry<String, LogSplitter> log : logs.entrySet()) {
            log.getValue().finish();
            log.getValue().cutBack();
            Path data = file(home, log.getKey(), DATA);
            if (!lastPassed && !directory.equals(home) && Files.exists(data)) {
                Files.move(data, file(directory, log.getKey(), DATA));
            }
        }
        if (lastPassed) {
            home.forgetData();
        }
    }

    /**
     * Moves the cluster's files to the last episode if that did not pass. The directory of an episode that passed may
     * be gone by now.
     */
    private void completeEpisode(RunDirectory home, Use use) throws IOException {
        if (!lastPassed) {
            for (Map.Entry<String, LogSplitter> log : logs.entrySet()) {
                log.getValue().finish();
                Path whole = file(home, log.getKey(), LOG);
                if (scenarios.size() > 1 && Files.exists(whole)) {
                    Files.move(whole, whole.resolveSibling(WHOLE_LOG));
                }
            }
            moveMissing(home.path(), use.directory.path());
        }
        // The message about a failed start points to the logs in here.
        if (lastPassed || scenarios.size() > 1 || use.lease.hasStarted()) {
            RunDirectory.delete(home.path());
        }
    }

    /** Moves the files of one tree that the other lacks. */
    public static void moveMissing(Path from, Path to) throws IOException {
        if (!Files.exists(to, NOFOLLOW_LINKS)) {
            Files.move(from, to);
        } else if (Files.isDirectory(from, NOFOLLOW_LINKS)) {
            try (Stream<Path> entries = Files.list(from)) {
                for (Path entry : entries.toList()) {
                    moveMissing(entry, to.resolve(entry.getFileName().toString()));
                }
            }
        }
    }

    private static Path file(RunDirectory directory, String node, String name) {
        return directory.nodes().resolve(node).resolve(name);
    }
}
