package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.Trouble;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holders take one lock while nodes are killed, paused and isolated. If the previous release is at hand, some holders use its
 * client, and one node runs its build.
 */
@TakesLong
@Timeout(300)
final class LockFaultsIT {
    private static final String NAME = "jobs/lock";
    private static final Duration TTL = Duration.ofSeconds(6);

    private final @Nullable String old =
            System.getProperty("minos.old.classpath", System.getenv("MINOS_OLD_CLASSPATH"));
    private final List<Term> terms = new CopyOnWriteArrayList<>();
    private final Map<String, AtomicInteger> counts = new ConcurrentHashMap<>();
    private volatile boolean isOver;

    /** A time during which a client certainly believed that it held the lock. */
    private record Term(long token, long fromNanos, long toNanos) {}

    @Test
    void holdersExcludeEachOtherAndTheirTokensRise(@TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (TestCluster cluster = TestCluster.prepare(directory, 3).withProcesses("n1", "n2", "n3");
                ProxiedCluster network = new ProxiedCluster(cluster);
                URLClassLoader release = release()) {
            if (old != null) {
                cluster.node("n1").runBuild(old);
            }
            network.launchAll();
            String[] endpoints =
                    cluster.ids().stream().map(id -> cluster.node(id).http).toArray(String[]::new);
            List<Future<?>> holders = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                boolean isOld = old != null && i < 2;
                Class<?> type = isOld ? release.loadClass(KvClient.class.getName()) : KvClient.class;
                AtomicInteger count = new AtomicInteger();
                counts.put((isOld ? "released " : "present ") + i, count);
                holders.add(threads.submit(() -> hold(type, endpoints, count)));
            }
            awaitEveryHolder(cluster, holders);

            String leader = cluster.leader();
            cluster.kill(leader);
            awaitEveryHolder(cluster, holders);
            network.launch(leader);
            cluster.awaitHealthy(leader);

            // The watches of the waiters are at the first endpoint.
            cluster.node("n1").process().pause();
            awaitEveryHolder(cluster, holders);
            cluster.node("n1").process().resume();
            cluster.awaitHealthy("n1");

            network.separate(cluster.leader(), new Trouble.Cut());
            awaitEveryHolder(cluster, holders);
            network.heal();

            isOver = true;
            for (Future<?> holder : holders) {
                holder.get();
            }
        } finally {
            threads.shutdownNow();
        }
        List<Term> sorted =
                terms.stream().sorted(Comparator.comparingLong(Term::token)).toList();
        for (int i = 1; i < sorted.size(); i++) {
            Term before = sorted.get(i - 1);
            Term after = sorted.get(i);
            assertTrue(before.token() < after.token() && before.toNanos() < after.fromNanos(), before + " " + after);
        }
        System.out.println("acquisitions: " + counts);
    }

    private URLClassLoader release() throws IOException {
        List<URL> jars = new ArrayList<>();
        if (old != null) {
            try (Stream<Path> files = Files.list(Path.of(old.replace("*", "")))) {
                for (Path jar : files.toList()) {
                    jars.add(jar.toUri().toURL());
                }
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private void awaitEveryHolder(TestCluster cluster, List<Future<?>> holders) {
        counts.forEach((name, count) -> {
            int before = count.get();
            cluster.await(
                    "an acquisition by " + name,
                    () -> count.get() > before || holders.stream().anyMatch(Future::isDone));
        });
    }

    /** Calls by reflection, because the class may be that of the release. */
    private int hold(Class<?> type, String[] endpoints, AtomicInteger count) throws Exception {
        try (AutoCloseable client =
                (AutoCloseable) type.getMethod("connect", String[].class).invoke(null, (Object) endpoints)) {
            while (!isOver) {
                Optional<?> acquired =
                        (Optional<?>) type.getMethod("lock", String.class, String.class, Duration.class, Duration.class)
                                .invoke(client, NAME, "holder", TTL, Duration.ofMinutes(1));
                try (AutoCloseable lock =
                        (AutoCloseable) acquired.orElseThrow(() -> new AssertionError("a waiter starved: " + counts))) {
                    long from = System.nanoTime();
                    TimeUnit.MILLISECONDS.sleep(30); // the work
                    long to = System.nanoTime();
                    if ((Boolean) lock.getClass().getMethod("isHeld").invoke(lock)) {
                        terms.add(new Term(
                                (Long) lock.getClass().getMethod("token").invoke(lock), from, to));
                        count.incrementAndGet();
                    }
                }
                // The released client does not queue, so it rarely wins unless the queue is sometimes empty.
                TimeUnit.MILLISECONDS.sleep(type == KvClient.class ? 600 : 100);
            }
            return count.get();
        }
    }
}
