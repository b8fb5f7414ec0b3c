package dev.minos.scenario.internal.execute;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.linux.WriteTrap;
import dev.minos.fault.internal.support.Directories;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.InParallel;
import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.ProcessSystem;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, once for a system, whether disk faults reach its data. They act only on the data directories, so a store
 * with its log elsewhere would survive every power failure, even if it never synced that log. The class is thread-safe.
 *
 * <p>A cluster of its own takes some writes, and is killed. Every data directory is emptied, and gets back only what it
 * held before the writes, because a store without its identity may discard a log that it would otherwise read. No key
 * may survive the restart. A store that cannot restart with all nodes down starts again on empty directories.
 *
 * <p>That cannot show a store whose data directory holds only the index to a log elsewhere. So the cluster takes writes
 * again. What the nodes wrote to files outside meanwhile is taken back, and the keys must survive the restart. A
 * {@link WriteTrap} shows which files those are. Where seccomp has no listener to spare, the nodes
 * cannot write outside their directories instead.
 */
public final class DiskExperiment {
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final long GLANCE_NANOS = Duration.ofMillis(100).toNanos();
    private static final int GLANCES_BETWEEN_STARTS = 10;
    private static final int MOST_FILES = 3;
    private static final String UNREACHED = "the disk faults cannot reach data that the store keeps outside {data}: ";
    private static final String SURVIVED = UNREACHED + "in an experiment, writes survived their removal from the data"
            + " directory of every node; move the store's files into {data}";

    private final Systems systems;
    private boolean isDone;
    private @Nullable String doubt;

    public DiskExperiment(Systems systems) {
        this.systems = systems;
    }

    /**
     * Returns why disk faults may miss the store's data, as a clause; null if they reach it.
     *
     * @param scenario gives the number of nodes and their options
     * @param directory is replaced, and stays only if the experiment fails
     */
    public synchronized @Nullable String doubt(Scenario scenario, RunDirectory directory, BooleanSupplier stopped)
            throws IOException, InterruptedException {
        if (!isDone) {
            Trees.remove(directory.path());
            Files.createDirectories(directory.path());
            try {
                doubt = new Trial(scenario.following(scenario.name(), Plan.of()), directory, stopped).run();
                Trees.remove(directory.path());
            } catch (IOException e) {
                doubt =
                        "the experiment on whether the store keeps data outside {data}, where disk faults cannot reach it, "
                                + (stopped.getAsBoolean()
                                        ? "was interrupted"
                                        : "failed ("
                                                + AnomalyText.plain(Reason.of(e)
                                                        .lines()
                                                        .findFirst()
                                                        .orElse("")) + ")");
            }
            isDone = !stopped.getAsBoolean();
        }
        return doubt;
    }

    private final class Trial {
        private final Scenario scenario;
        private final RunDirectory directory;
        private final BooleanSupplier stopped;
        private Duration patience = Duration.ZERO;
        private List<String> nodes = List.of();
        private long mark;
        private boolean isConfined;
        private final Set<Path> written = ConcurrentHashMap.newKeySet();
        private volatile WriteTrap.Listener beforeWrite = file -> {};

        Trial(Scenario scenario, RunDirectory directory, BooleanSupplier stopped) {
            this.scenario = scenario;
            this.directory = directory;
            this.stopped = stopped;
        }

        @Nullable
        String run() throws IOException, InterruptedException {
            WriteTrap trap;
            try {
                trap = WriteTrap.below(directory.path(), file -> {
                    written.add(file);
                    beforeWrite.beforeWrite(file);
                });
            } catch (IOException noSeccomp) {
                return confined(noSeccomp);
            }
            try (trap) {
                String found = firstDoubt();
                trap.requireComplete();
                return found;
            }
        }

        private @Nullable String confined(IOException noSeccomp) throws IOException, InterruptedException {
            isConfined = true;
            try {
                return firstDoubt();
            } catch (IOException e) {
                throw new IOException(
                        noSeccomp.getMessage() + ", so the nodes had to do without writing outside their directories: "
                                + Reason.of(e),
                        e);
            }
        }

        private @Nullable String firstDoubt() throws IOException, InterruptedException {
            List<Path> data = new ArrayList<>();
            try (SystemUnderTest system = systems.make(scenario, directory)) {
                start(system);
                nodes.forEach(node -> data.add(system.cluster().directory(node)));
                signal(system, NodeProcess::pause);
                ForEach.forEach(nodes, node -> copy(system.cluster().directory(node), saved(node)));
                signal(system, NodeProcess::resume);

                writeAndKill(system);
                ForEach.forEach(
                        nodes, node -> copy(saved(node), system.cluster().directory(node)));
                if (restarts(system)) {
                    return intact(system) > 0 ? SURVIVED : dependence(system);
                }
            }
            ForEach.forEach(data, Directories::empty);
            try (SystemUnderTest system = systems.make(scenario, directory)) {
                start(system);
                return intact(system) > 0 ? SURVIVED : dependence(system);
            }
        }

        private void start(SystemUnderTest system) throws IOException, InterruptedException {
            if (stopped.getAsBoolean()) {
                throw new IOException("interrupted");
            }
            if (isConfined) {
                confine(system);
            }
            long begun = System.nanoTime();
            system.start(START_PATIENCE);
            patience = scenario.timing().settleWithin().plusNanos(2 * (System.nanoTime() - begun));
            nodes = system.members();
        }

        private void confine(SystemUnderTest system) throws IOException {
            ForwardingSystem.find(system, ProcessSystem.class)
                    .map(ProcessSystem::sharedMemory)
                    .orElseThrow(() -> new IOException("they have no mount namespace"))
                    .confineTo(directory.path());
        }

        private void writeAndKill(SystemUnderTest system) throws IOException {
            writeAndPause(system);
            signal(system, NodeProcess::kill);
        }

        private void writeAndPause(SystemUnderTest system) throws IOException {
            mark = MarkedKeys.newMark();
            try (MarkedKeys keys = new MarkedKeys(system, patience, stopped)) {
                keys.write(mark);
            }
            signal(system, NodeProcess::pause);
        }

        private void signal(SystemUnderTest system, ForEach.Work<NodeProcess> signal) throws IOException {
            try {
                InParallel.forEach(nodes, node -> signal.on(system.cluster().process(node)));
            } catch (IllegalStateException exited) {
                throw new IOException(exited.getMessage(), exited);
            }
        }

        /**
         * Returns whether the cluster serves again in time. A node may give up while its peers are down, and is then
         * restarted.
         */
        private boolean restarts(SystemUnderTest system) throws IOException {
            long deadline = System.nanoTime() + patience.toNanos();
            for (int glance = 0; System.nanoTime() - deadline < 0; glance++) {
                if (stopped.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                    throw new IOException("interrupted");
                }
                if (glance % GLANCES_BETWEEN_STARTS == 0) {
                    ForEach.forEach(nodes, node -> Supervisor.startUnlessAlive(system.cluster(), node));
                }
                if (system.isReady()) {
                    return true;
                }
                LockSupport.parkNanos(GLANCE_NANOS);
            }
            return false;
        }

        private int intact(SystemUnderTest system) throws IOException {
            try (MarkedKeys keys = new MarkedKeys(system, patience, stopped)) {
                return keys.intact(mark);
            }
        }

        /**
         * Returns which files outside its data directories the store needs for its values, or null if it needs none.
         */
        private @Nullable String dependence(SystemUnderTest system) throws IOException {
            Path copies = directory.path().resolve("outside");
            List<StandIn> standIns = new ArrayList<>();
            List<String> changed;
            try {
                EarlierFiles earlier = new EarlierFiles(copies);
                changed = writtenOutside(system, earlier).takeBack(earlier, standIns);
                if (changed.isEmpty() || (restarts(system) && !losesMoreThanUsual(system))) {
                    return null;
                }
            } finally {
                ForEach.forEach(standIns, StandIn::remove);
                Trees.remove(copies);
            }
            return UNREACHED + "in an experiment, it needed "
                    + String.join(" or ", changed.subList(0, Math.min(changed.size(), MOST_FILES)))
                    + (changed.size() > MOST_FILES ? " or another file" : "")
                    + " to recover its writes; move that into {data}";
        }

        /** Lets the cluster take writes, and kills it. Each file outside is kept as it was before those writes. */
        private OutsideFiles writtenOutside(SystemUnderTest system, EarlierFiles earlier) throws IOException {
            signal(system, NodeProcess::pause);
            OutsideFiles before = OutsideFiles.of(system.cluster(), nodes, written);
            for (Path file : before.names().keySet()) {
                earlier.keep(file);
            }
            beforeWrite = file -> {
                if (!before.isAtHome(file)) {
                    earlier.keep(file);
                }
            };
            try {
                signal(system, NodeProcess::resume);
                writeAndPause(system);
            } finally {
                beforeWrite = file -> {};
            }
            written.addAll(earlier.created());
            OutsideFiles after = OutsideFiles.of(system.cluster(), nodes, written);
            signal(system, NodeProcess::kill);
            return after;
        }

        /**
         * Returns whether the cluster has lost more writes than a plain restart loses. Some stores lose writes whenever
         * all nodes are killed, so a loss is compared with that of a plain restart.
         */
        private boolean losesMoreThanUsual(SystemUnderTest system) throws IOException {
            int kept = intact(system);
            if (kept == MarkedKeys.KEYS) {
                return false;
            }
            writeAndKill(system);
            int usual = restarts(system) ? intact(system) : MarkedKeys.KEYS;
            return usual == MarkedKeys.KEYS || (kept == 0 && usual > 0);
        }

        private Path saved(String node) {
            return directory.path().resolve("saved").resolve(node);
        }

        private static void copy(Path from, Path to) throws IOException {
            Directories.empty(Files.createDirectories(to));
            OutsideFiles.copy(from.toRealPath(), to.toRealPath());
        }
    }
}
