package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.language.Trouble;
import dev.minos.kv.Restore;
import dev.minos.kv.fixture.DataFiles;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While {@link Publications} are written, one mirror follows them through all faults, and further ones are opened one after
 * the other. Every state that any of them shows is checked.
 */
final class MirrorFaultsIT {
    private static final String[] FLAGS = {"--watch-history=5000", "--snapshot-every=20", "--segment-bytes=16384"};

    @TempDir
    Path directory;

    private final Publications publications = new Publications();
    private final AtomicReference<@Nullable Throwable> violation = new AtomicReference<>();
    private final AtomicInteger shown = new AtomicInteger();
    private final AtomicInteger checked = new AtomicInteger();
    private final AtomicInteger stepsBack = new AtomicInteger();
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger published = new AtomicInteger();

    @Test
    @TakesLong
    void aMirrorShowsOnlyStatesThatTheStoreHad() throws Exception {
        try (TestCluster cluster = TestCluster.prepare(directory, 3).withProcesses("n1", "n2", "n3");
                ProxiedCluster network = new ProxiedCluster(cluster, FLAGS)) {
            network.launchAll();
            try (Load load = new Load(cluster, network)) {
                Path backup = directory.resolve("backup");
                load.kv.cluster().backup(backup);
                // A mirror watches at its first endpoint, and moves on to the next.
                for (String id : cluster.ids()) {
                    cluster.kill(id);
                    awaitProgress(cluster, "without " + id);
                    network.launch(id);
                    cluster.awaitHealthy(id);
                }
                for (String id : List.of("n1", "n2")) {
                    cluster.makeLeader(id);
                    network.separate(id, new Trouble.Cut());
                    awaitProgress(cluster, "with the leader " + id + " isolated");
                    network.heal();
                    cluster.awaitHealthy(id);
                }
                pauseUntilASnapshotIsNeeded(cluster, "n3");
                cutOffUntilCompacted(cluster, network, load.mirror);

                killAll(cluster);
                network.launchAll();
                awaitProgress(cluster, "after all nodes have restarted");
                assertEquals(0, stepsBack.get());

                restore(cluster, network, backup);
                await(cluster, "the restored state", () -> stepsBack.get() == 1);
                awaitProgress(cluster, "after the restore");
            }
        }
    }

    @Test
    @TakesLong
    void aMirrorShowsOnlyStatesThatTheStoreHadDuringARollingUpgrade() throws Exception {
        String old = System.getProperty("minos.old.classpath", System.getenv("MINOS_OLD_CLASSPATH"));
        assumeTrue(old != null, "needs the class path of the previous release in minos.old.classpath");
        try (TestCluster cluster = TestCluster.prepare(directory, 3);
                ProxiedCluster network = new ProxiedCluster(cluster, FLAGS)) {
            cluster.ids().forEach(id -> cluster.node(id).runBuild(old));
            network.launchAll();
            try (Load load = new Load(cluster, network)) {
                for (String id : cluster.ids()) {
                    cluster.stop(id);
                    cluster.node(id).runAsProcess();
                    network.launch(id);
                    cluster.awaitHealthy(id);
                    awaitProgress(cluster, "after the upgrade of " + id);
                }
                await(cluster, "a connection", () -> load.mirror.status().connected());
                assertEquals(0, stepsBack.get());
            }
        }
    }

    private void pauseUntilASnapshotIsNeeded(TestCluster cluster, String id) throws Exception {
        long applied = cluster.applied(id);
        cluster.node(id).process().pause();
        await(cluster, "the log to be purged", () -> {
            String leader = cluster.leader();
            cluster.send(leader, "POST", "/snapshot?purge=true", "");
            return cluster.firstLogIndex(leader) > applied + 20;
        });
        cluster.node(id).process().resume();
        await(cluster, "a snapshot to be installed", () -> cluster.firstLogIndex(id) > applied + 20);
        awaitProgress(cluster, "after the pause of " + id);
    }

    private void cutOffUntilCompacted(TestCluster cluster, ProxiedCluster network, Mirror mirror) throws Exception {
        network.separate(ProxiedCluster.CLIENT, new Trouble.Reset());
        await(
                cluster,
                "the mirror to lose its connection",
                () -> !mirror.status().connected());
        String watch = "/watch?prefix=m/&after=" + cluster.applied(cluster.leader());
        for (String id : cluster.ids()) {
            await(
                    cluster,
                    "a compaction",
                    () -> cluster.send(id, "HEAD", watch, null).statusCode() == 410);
        }
        network.heal();
        awaitProgress(cluster, "after the compaction");
    }

    private static void restore(TestCluster cluster, ProxiedCluster network, Path backup) throws Exception {
        String before = cluster.clusterId("n1");
        killAll(cluster);
        for (String id : cluster.ids()) {
            DataFiles.delete(cluster.data(id));
            try (InputStream in = Files.newInputStream(backup)) {
                Restore.run(in, "the backup", cluster.data(id), id);
            }
        }
        network.launchAll();
        assertNotEquals(before, cluster.clusterId("n1"));
    }

    private static void killAll(TestCluster cluster) throws InterruptedException {
        for (String id : cluster.ids()) {
            cluster.kill(id);
        }
    }

    private void awaitProgress(TestCluster cluster, String when) {
        int writes = published.get() + 12;
        await(cluster, "publications " + when, () -> published.get() >= writes);
        int number = shown.get();
        int mirrors = opened.get();
        await(cluster, "the mirrors to go on " + when, () -> shown.get() > number + 5 && opened.get() > mirrors);
        System.out.printf("%s: state %s, %s checked, %s mirrors%n", when, shown, checked, opened);
    }

    private void await(TestCluster cluster, String what, Callable<Boolean> condition) {
        cluster.await(what, () -> violation.get() != null || condition.call());
        if (violation.get() != null) {
            throw new AssertionError(violation.get());
        }
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    /** The writer and the readers. */
    private final class Load implements AutoCloseable {
        final KvClient kv;
        final KvClient reader;
        final Mirror mirror;
        private final List<Thread> threads = new ArrayList<>();
        private volatile boolean isOver;
        private Mirror.Snapshot seen;

        Load(TestCluster cluster, ProxiedCluster network) {
            kv = KvClient.connect(
                    cluster.ids().stream().map(id -> cluster.node(id).http).toArray(String[]::new));
            reader = network.client(cluster.ids());
            for (int i = 0; i < 4; i++) {
                publications.publish(kv);
            }
            mirror = reader.mirror(Publications.PREFIX);
            seen = mirror.snapshot();
            assertTrue(seen.keys().size() > 1000, "a listing has three pages");
            repeat(() -> {
                publications.publish(kv);
                published.incrementAndGet();
                Thread.sleep(40); // The rate of the writes.
            });
            repeat(this::follow);
            repeat(() -> {
                try (Mirror fresh = reader.mirror(Publications.PREFIX)) {
                    publications.check(fresh.snapshot());
                    opened.incrementAndGet();
                    // It also follows for a moment, which leaves the processors to nodes that start.
                    for (int i = 0; i < 10; i++) {
                        publications.check(fresh.awaitChange(fresh.snapshot(), Duration.ofMillis(100)));
                    }
                }
            });
            awaitProgress(cluster, "without a fault");
        }

        private void follow() throws InterruptedException {
            seen = mirror.awaitChange(seen, Duration.ofSeconds(1));
            int number = publications.check(seen);
            checked.incrementAndGet();
            if (number < shown.getAndSet(number)) {
                stepsBack.incrementAndGet();
            }
        }

        private void repeat(Step step) {
            Thread thread = new Thread(() -> {
                while (!isOver && violation.get() == null) {
                    try {
                        step.run();
                    } catch (UnavailableException | UnknownOutcomeException | InterruptedException e) {
                        // A fault or the end of the test has caused it.
                    } catch (RuntimeException | AssertionError e) {
                        violation.set(e);
                    }
                }
            });
            threads.add(thread);
            thread.start();
        }

        @Override
        public void close() throws InterruptedException {
            isOver = true;
            for (Thread thread : threads) {
                thread.interrupt();
                thread.join();
            }
            mirror.close();
            reader.close();
            kv.close();
            assertEquals(null, violation.get());
        }
    }
}
