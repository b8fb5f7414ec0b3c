package dev.minos.drivers.maelstrom;

import dev.minos.drivers.maelstrom.Message.Passage;
import dev.minos.drivers.maelstrom.NodeProgram.Latency;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Rules;
import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Links that carry whole messages. A cut link drops them, also those in flight. Probes take the same way as messages,
 * without the normal latency. Thread-safe.
 */
final class MessageNetwork implements Network {
    /** A reordered message is held back for between one and ten times as long. */
    private static final long HOLD_NANOS = Duration.ofMillis(10).toNanos();

    private final Courier courier = new Courier();
    private final Latency latency;
    private final SplittableRandom random;
    private final Map<Link, State> states = new HashMap<>();
    private final Rules rules = new Rules(this::treat);

    /** Guarded by the network. */
    private static final class State {
        List<Trouble> troubles = List.of();
        volatile boolean isCut;
        long lastSlowedNanos = System.nanoTime() - Long.MAX_VALUE / 2;
        long bytes;
        long delivered;
        long dropped;
    }

    MessageNetwork(Latency latency, SplittableRandom random) {
        this.latency = latency;
        this.random = random;
    }

    private synchronized State state(Link link) {
        return states.computeIfAbsent(link, unused -> new State());
    }

    private synchronized void treat(Link link, List<Trouble> troubles) {
        state(link).troubles = List.copyOf(troubles);
        state(link).isCut = troubles.stream().anyMatch(trouble -> trouble instanceof Trouble.Cut);
    }

    /** For a message from or to a client: no delay and no fault. */
    void carryAtOnce(Message message, Consumer<Message> delivery) {
        courier.at(message.passage().dueNanos(), message.weightBytes(), () -> delivery.accept(message));
        courier.runDue();
    }

    /** For a message from or to a service, or from a node to itself: the normal latency, but no fault. */
    void carry(Message message, Consumer<Message> delivery) {
        long nanos = latencyNanos();
        carryAtOnce(
                nanos == 0
                        ? message
                        : message.waiting(new Passage(message.origin().nanos() + nanos, 0, false)),
                delivery);
    }

    private synchronized long latencyNanos() {
        return latency.nextNanos(random);
    }

    /** For a message between nodes. {@code dropped} is told why. */
    void carryOnLink(Message message, Consumer<Message> delivery, BiConsumer<Message, String> dropped) {
        State state = state(new Link(message.origin().sender(), message.dest()));
        boolean wasCut = state.isCut;
        List<Passage> copies = plan(state, message.origin().nanos(), latencyNanos());
        if (copies.isEmpty()) {
            count(state, 0);
            dropped.accept(message, wasCut || state.isCut ? "partition" : "loss");
        }
        for (Passage passage : copies) {
            Message copy = message.waiting(passage);
            courier.at(passage.dueNanos(), copy.weightBytes(), () -> {
                if (state.isCut) {
                    count(state, 0);
                    dropped.accept(copy, "partition");
                } else {
                    count(state, copy.bytes().length);
                    delivery.accept(copy);
                }
            });
        }
        courier.runDue();
    }

    /** No bytes means that a message was dropped. */
    private synchronized void count(State state, int bytes) {
        state.bytes += bytes;
        state.delivered += bytes > 0 ? 1 : 0;
        state.dropped += bytes > 0 ? 0 : 1;
    }

    void awaitRoom() {
        courier.awaitRoom();
    }

    /** How each copy of a message passes the link; none does if it is dropped. */
    private synchronized List<Passage> plan(State state, long sentNanos, long latencyNanos) {
        if (state.isCut || strikes(state, Trouble.Mishap.LOSE)) {
            return List.of();
        }
        // A slow link keeps the order; the normal latency and the fault 'reorder' do not.
        long slowNanos = Math.max(0, Math.max(delayNanos(state), state.lastSlowedNanos - sentNanos));
        if (slowNanos > 0) {
            state.lastSlowedNanos = sentNanos + slowNanos;
        }
        long held = slowNanos + (strikes(state, Trouble.Mishap.REORDER) ? holdNanos() : 0);
        Passage first = new Passage(sentNanos + latencyNanos + held, held, false);
        if (!strikes(state, Trouble.Mishap.DUPLICATE)) {
            return List.of(first);
        }
        long later = holdNanos();
        return List.of(first, new Passage(first.dueNanos() + later, held + later, true));
    }

    private long holdNanos() {
        return random.nextLong(HOLD_NANOS, 10 * HOLD_NANOS);
    }

    private boolean strikes(State state, Trouble.Mishap mishap) {
        return !state.troubles.isEmpty()
                && state.troubles.stream()
                        .anyMatch(trouble -> trouble instanceof Trouble.Packets packets
                                && packets.mishap() == mishap
                                && random.nextDouble() < packets.chance());
    }

    private long delayNanos(State state) {
        long nanos = 0;
        for (Trouble trouble : state.troubles) {
            if (trouble instanceof Trouble.Delay slow) {
                long jitter = slow.jitter().toNanos();
                nanos += slow.delay().toNanos() + random.nextLong(-jitter, jitter + 1);
            }
        }
        return nanos;
    }

    @Override
    public Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException {
        long sent = System.nanoTime();
        Map<Link, Probe> probes = new ConcurrentHashMap<>();
        CountDownLatch arrivals = new CountDownLatch(links.size());
        boolean hasAll;
        do { // Again and again, as a link may lose some.
            for (Link link : links) {
                Runnable arrival = () -> {
                    Probe probe = new Probe(link, Reach.OPEN, Duration.ofNanos(System.nanoTime() - sent));
                    if (probes.putIfAbsent(link, probe) == null) {
                        arrivals.countDown();
                    }
                };
                send(link, arrival);
            }
            hasAll = await(arrivals, Duration.ofMillis(50));
        } while (!hasAll && System.nanoTime() - sent < patience.toNanos());
        Duration waited = Duration.ofNanos(System.nanoTime() - sent);
        Map<Link, Probe> seen = new HashMap<>(probes);
        links.forEach(link -> seen.putIfAbsent(link, new Probe(link, Reach.SILENT, waited)));
        return seen;
    }

    /** Returns when its last copy is due. */
    private long send(Link link, Runnable arrival) {
        State state = state(link);
        long due = System.nanoTime();
        for (Passage passage : plan(state, due, 0)) {
            due = passage.dueNanos();
            courier.at(due, 0, () -> {
                if (!state.isCut) {
                    arrival.run();
                }
            });
        }
        courier.runDue();
        return due;
    }

    @Override
    public Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        Map<Link, List<Integer>> arrived = new HashMap<>();
        long last = System.nanoTime();
        for (Link link : links) {
            List<Integer> numbers = new ArrayList<>();
            arrived.put(link, numbers);
            for (int i = 0; i < datagrams; i++) {
                int number = i;
                long due = send(link, () -> numbers.add(number));
                last = due - last > 0 ? due : last;
            }
        }
        Map<Link, Sample> samples = new HashMap<>();
        CountDownLatch counted = new CountDownLatch(1);
        courier.at(last, 0, () -> {
            arrived.forEach((link, numbers) -> samples.put(link, sample(link, datagrams, numbers)));
            counted.countDown();
        });
        courier.runDue();
        if (!await(counted, patience.plusNanos(Math.max(0, last - System.nanoTime())))) {
            throw new IOException("the sample of messages did not arrive in time");
        }
        return samples;
    }

    private static Sample sample(Link link, int sent, List<Integer> numbers) {
        BitSet seen = new BitSet();
        int late = 0;
        for (int number : numbers) {
            late += !seen.get(number) && number < seen.length() ? 1 : 0;
            seen.set(number);
        }
        return new Sample(link, sent, seen.cardinality(), numbers.size() - seen.cardinality(), late);
    }

    private static boolean await(CountDownLatch latch, Duration patience) throws InterruptedIOException {
        try {
            return latch.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while probing links");
        }
    }

    @Override
    public InetSocketAddress address(String from, String to) {
        throw new UnsupportedOperationException("Maelstrom nodes have no addresses");
    }

    @Override
    public boolean bears(Trouble trouble) {
        return NodeProgram.bears(trouble);
    }

    @Override
    public void impose(Rule rule) throws IOException {
        rules.impose(rule);
    }

    @Override
    public void lift(Rule rule) throws IOException {
        rules.lift(rule);
    }

    @Override
    public Collection<Rule> rules() {
        return rules.inForce();
    }

    @Override
    public synchronized Traffic traffic(Link link) {
        return new Traffic(link, state(link).bytes);
    }

    @Override
    public synchronized String counters(Link link) {
        return state(link).delivered + " messages delivered and " + state(link).dropped + " dropped so far";
    }

    @Override
    public void close() {
        courier.close();
    }
}
