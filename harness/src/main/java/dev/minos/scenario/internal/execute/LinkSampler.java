package dev.minos.scenario.internal.execute;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Grudges;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.record.SampleFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Writes twice a second to {@code links.jsonl} how many bytes have crossed each link since the run began. A thread of
 * its own. The class is thread-safe.
 */
final class LinkSampler implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofMillis(500).toNanos();
    /**
     * Counting takes at most one of this many parts of the time where it is not free, as when a program must query a
     * bridge.
     */
    private static final int SHARE = 20;

    private final Network network;
    private final List<Link> links;
    private final LongSupplier nanos;
    private final SampleFile out;
    private final Thread thread;
    private final SilentLinks silent;
    /** The first count of each link; not zero on a cluster that earlier scenarios have used. */
    private final Map<Link, Long> initial = new TreeMap<>();

    private volatile Map<Link, Long> latest = Map.of();

    private LinkSampler(Network network, List<Link> links, LongSupplier nanos, SampleFile out) {
        this.network = network;
        this.links = links;
        this.nanos = nanos;
        this.out = out;
        silent = new SilentLinks(links);
        thread = Threads.daemon("links", this::watch);
    }

    static LinkSampler start(Network network, List<String> nodes, Path file, LongSupplier nanos) throws IOException {
        LinkSampler sampler =
                new LinkSampler(network, List.copyOf(Grudges.links(nodes, nodes)), nanos, SampleFile.create(file));
        sampler.thread.start();
        return sampler;
    }

    /**
     * Returns bytes by link as they were last counted. The result is empty before that, or where the network does not
     * count.
     */
    Map<Link, Long> latest() {
        return latest;
    }

    SilentLinks silent() {
        return silent;
    }

    private void watch() {
        while (!out.isClosed()) {
            long started = System.nanoTime();
            try {
                sample();
            } catch (IOException | UnsupportedOperationException e) {
                return; // A full disk, or a network that does not count: the verdict does not rest on samples.
            }
            long took = System.nanoTime() - started;
            LockSupport.parkNanos(Math.max(INTERVAL_NANOS - took, SHARE * took));
        }
    }

    private void sample() throws IOException {
        long now = nanos.getAsLong();
        Map<Link, Long> bytes = new TreeMap<>();
        for (Link link : links) {
            long count = network.traffic(link).bytes();
            bytes.put(link, Math.max(0, count - initial.computeIfAbsent(link, first -> count)));
        }
        latest = Collections.unmodifiableMap(bytes);
        silent.sample(now, bytes);
        ObjectNode line = RunJson.object().put("time", now);
        ObjectNode counts = line.putObject("bytes");
        bytes.forEach((link, count) -> counts.put(link.toString(), count));
        out.write(line);
    }

    @Override
    public void close() throws IOException {
        out.close();
        LockSupport.unpark(thread);
        // The network must not be closed under the hands of somebody who counts on it.
        Threads.join(thread, Duration.ofSeconds(5));
    }
}
