package dev.minos.fault.internal.effect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** How long the probes of a healed link may take. The network is simulated, so no test waits. */
final class LinkEffectTest {
    private static final Link LINK = new Link("n1", "n2");

    private final SimulatedNetwork network = new SimulatedNetwork();

    private boolean healingIsVerified() throws Exception {
        LinkEffect cut = new LinkEffect(network, new TreeSet<>(Set.of(LINK)), new Trouble.Cut());
        cut.install();
        cut.undo();
        return cut.undone().proven();
    }

    @Test
    void aFaultThatBeginsDuringTheProbeCostsOnlyAShortWait() throws Exception {
        network.duringFirstProbe.add(new Network.Rule(Set.of(LINK), new Trouble.Cut()));
        assertTrue(healingIsVerified());
        assertEquals(List.of(Duration.ofMillis(500), Duration.ofMillis(150)), network.timeouts);
    }

    @Test
    void aSlowMachineGetsTheLongTimeout() throws Exception {
        network.latency = Duration.ofSeconds(5);
        assertTrue(healingIsVerified());
        assertEquals(List.of(Duration.ofMillis(500), Duration.ofSeconds(15)), network.timeouts);
    }

    @Test
    void aLinkThatStaysSilentIsNotHealed() throws Exception {
        network.latency = Duration.ofDays(1);
        assertFalse(healingIsVerified());
    }

    private static final class SimulatedNetwork implements Network {
        final List<Rule> rules = new ArrayList<>();
        final List<Rule> duringFirstProbe = new ArrayList<>();
        final List<Duration> timeouts = new ArrayList<>();
        Duration latency = Duration.ZERO;

        @Override
        public Map<Link, Probe> probe(Set<Link> links, Duration timeout) {
            timeouts.add(timeout);
            rules.addAll(duringFirstProbe);
            duringFirstProbe.clear();
            boolean arrives = rules.isEmpty() && latency.compareTo(timeout) <= 0;
            return Map.of(
                    LINK, arrives ? new Probe(LINK, Reach.OPEN, latency) : new Probe(LINK, Reach.SILENT, timeout));
        }

        @Override
        public InetSocketAddress address(String from, String to) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean bears(Trouble trouble) {
            return true;
        }

        @Override
        public void impose(Rule rule) {
            rules.add(rule);
        }

        @Override
        public void lift(Rule rule) {
            rules.remove(rule);
        }

        @Override
        public Collection<Rule> rules() {
            return rules;
        }

        @Override
        public Traffic traffic(Link link) {
            return new Traffic(link, 0);
        }

        @Override
        public void close() {}
    }
}
