package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tuple;

/**
 * Makes the same calls on a direct connection and on a proxied one, and compares what both programs have observed in the
 * end. A cut that heals only delays, so the direct connection is never cut. Failures are not shrunk, because each one
 * waits for a deadline.
 */
class ProxyKernelProperties {
    enum Call {
        WRITE,
        READ,
        HALF_CLOSE,
        /** Reads what has arrived, and closes. */
        CLOSE,
        /** Closes without reading, as the kernel does for a killed process. */
        KILL,
        RESET,
        /** Of the link on which this side sends. */
        CUT,
        HEAL
    }

    enum Side {
        CLIENT,
        SERVER;

        Side other() {
            return this == CLIENT ? SERVER : CLIENT;
        }

        Network.Rule newCut() {
            return new Network.Rule(
                    new TreeSet<>(Set.of(Link.parse(this == CLIENT ? "n1>n2" : "n2>n1"))), new Trouble.Cut());
        }
    }

    enum Path {
        DIRECT,
        PROXIED
    }

    record Step(Side side, Call call, int bytes) {}

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Call> calls = Arbitraries.frequencyOf(
                Tuple.of(1, Arbitraries.of(Call.class)), Tuple.of(1, Arbitraries.of(Call.WRITE, Call.CUT)));
        return Combinators.combine(Arbitraries.of(Side.class), calls, Arbitraries.of(1, 2, 100, 2000))
                .as(Step::new)
                .list()
                .ofMaxSize(12);
    }

    @Provide
    Arbitrary<Call> deaths() {
        return Arbitraries.of(Call.KILL, Call.RESET);
    }

    @Property(tries = 150, shrinking = ShrinkingMode.OFF)
    void programsObserveWhatTheyWouldWithoutTheProxy(@ForAll("steps") List<Step> steps) throws IOException {
        assertSameOnBothPaths(steps.toString(), pair -> {
            for (Step step : steps) {
                pair.perform(step);
            }
            return pair.outcome();
        });
    }

    @Property(shrinking = ShrinkingMode.OFF)
    void aWriterThatNeverReadsNoticesADeathBehindFullBuffers(
            @ForAll Side victim, @ForAll Side flooder, @ForAll("deaths") Call death) throws IOException {
        assertSameOnBothPaths(death + " " + victim + ", flooded by " + flooder, pair -> {
            pair.end(flooder).flood();
            pair.perform(new Step(victim, death, 0));
            return pair.end(victim.other()).writesUntilAnError();
        });
    }

    @Property(shrinking = ShrinkingMode.OFF)
    void oneMessageToAKilledPeerBreaksTheConnection(@ForAll Side victim) throws IOException {
        assertSameOnBothPaths("KILL " + victim, pair -> {
            ObservedSocket survivor = pair.end(victim.other());
            pair.end(victim).close();
            survivor.readAllFrom(pair.end(victim));
            return List.of(survivor.write(100), survivor.awaitError(), survivor.write(100));
        });
    }

    private interface Program {
        Object observe(Pair pair) throws IOException;
    }

    private static void assertSameOnBothPaths(String calls, Program program) throws IOException {
        assertEquals(run(Path.DIRECT, program), run(Path.PROXIED, program), calls);
    }

    private static Object run(Path path, Program program) throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            listener.socket().setSoTimeout((int) ObservedSocket.PATIENCE.toMillis());
            InetSocketAddress address = (InetSocketAddress) listener.getLocalAddress();
            try (ProxyNetwork network = ProxyNetwork.open(Map.of("n1", address, "n2", address), 1);
                    SocketChannel client =
                            SocketChannel.open(path == Path.DIRECT ? address : network.address("n1", "n2"));
                    SocketChannel server = listener.socket().accept().getChannel()) {
                Pair pair = new Pair(network, new ObservedSocket(client), new ObservedSocket(server));
                // A reset that overtakes the end of a connect fails that call, for the proxy as for any client.
                pair.server.write(1);
                pair.client.readAllFrom(pair.server);
                return program.observe(pair);
            }
        }
    }

    private static final class Pair {
        private final ProxyNetwork network;
        private final ObservedSocket client;
        private final ObservedSocket server;
        private final List<Network.Rule> cuts = List.of(Side.CLIENT.newCut(), Side.SERVER.newCut());
        /** A close sends a reset if unread bytes have arrived, so either end is right if a cut may have held them. */
        private boolean mayEndEitherWay;

        Pair(ProxyNetwork network, ObservedSocket client, ObservedSocket server) {
            this.network = network;
            this.client = client;
            this.server = server;
        }

        ObservedSocket end(Side side) {
            return side == Side.CLIENT ? client : server;
        }

        private Network.Rule cut(Side sender) {
            return cuts.get(sender == Side.CLIENT ? 0 : 1);
        }

        private boolean isCut(Side sender) {
            return network.rules().contains(cut(sender));
        }

        void perform(Step step) throws IOException {
            Side side = step.side();
            if (step.call() == Call.HEAL) {
                network.lift(cut(side));
            } else if (step.call() == Call.CUT && !isCut(side)) {
                network.impose(cut(side));
            } else if (end(side).isOpen()) {
                call(step, end(side), end(side.other()));
            }
        }

        private void call(Step step, ObservedSocket own, ObservedSocket peer) throws IOException {
            boolean receives = !isCut(step.side().other());
            if (receives && (step.call() == Call.READ || step.call() == Call.CLOSE)) {
                own.readAllFrom(peer);
            }
            switch (step.call()) {
                case WRITE -> own.write(step.bytes());
                case HALF_CLOSE -> own.halfClose();
                case CLOSE, KILL, RESET -> {
                    if (!peer.isOpen()) {
                        return; // One side stays, to observe.
                    }
                    if (step.call() == Call.RESET) {
                        own.resetOnClose();
                    } else if (own.isBehind(peer) && receives) {
                        own.awaitUnreadBytes();
                    } else {
                        mayEndEitherWay = own.isBehind(peer);
                    }
                    own.close();
                }
                default -> {}
            }
        }

        List<String> outcome() throws IOException {
            for (Side side : Side.values()) {
                network.lift(cut(side));
            }
            List<String> seen = new ArrayList<>();
            for (Side side : Side.values()) {
                ObservedSocket own = end(side);
                ObservedSocket peer = end(side.other());
                if (own.isOpen()) {
                    own.readAllFrom(peer);
                    String reading = own.hasEnded() && mayEndEitherWay ? "ended" : own.ending();
                    boolean fails = peer.isOpen() ? !own.write(1) : own.writesUntilAnError();
                    seen.add(side + " read " + own.received() + " bytes, " + reading + "; writes fail: " + fails);
                }
            }
            return seen;
        }
    }
}
