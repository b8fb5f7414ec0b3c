package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Evidence;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A thread that imposes and lifts a cut in turn. Proven by seeing each link both open and silent. */
public final class FlakyEffect extends LinkEffect {
    private final Duration open;
    private final Duration closed;
    private final Thread thread = Threads.daemon("minos-flaky", this::flicker);
    private volatile boolean over;
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile @Nullable IOException failure;

    public FlakyEffect(Network network, SortedSet<Link> links, Duration open, Duration closed)
            throws CannotInjectException {
        super(network, links, new Trouble.Cut());
        this.open = open;
        this.closed = closed;
    }

    @Override
    public void install() {
        thread.start();
    }

    private void flicker() {
        try {
            while (!over) {
                network.impose(rule);
                cuts.incrementAndGet();
                pause(closed);
                network.lift(rule);
                pause(open);
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    private void pause(Duration length) {
        long end = System.nanoTime() + length.toNanos();
        for (long left = length.toNanos(); left > 0 && !over; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Where another fault cuts a link all the time, seeing it silent is all that can be asked for. */
    @Override
    public Evidence installed() throws IOException {
        Map<Link, Tally> tallies = new TreeMap<>();
        rule.links().forEach(link -> tallies.put(link, new Tally()));
        long deadline = System.nanoTime()
                + open.plus(closed).multipliedBy(4).plusSeconds(20).toNanos();
        boolean proven = false;
        while (!proven && System.nanoTime() - deadline < 0 && failure == null) {
            Map<Link, Network.Probe> probes = network.probe(rule.links(), open.dividedBy(2));
            probes.forEach((link, probe) -> tally(tallies, link).count(probe));
            if (network.losesLinks()) {
                tallies.keySet().retainAll(probes.keySet());
            }
            proven = tallies.entrySet().stream()
                    .allMatch(entry -> entry.getValue().isFlaky(isCutByAnother(entry.getKey())));
        }
        return evidence(proven, tallies);
    }

    private static Tally tally(Map<Link, Tally> tallies, Link link) {
        return tallies.computeIfAbsent(link, unseen -> new Tally());
    }

    private Evidence evidence(boolean proven, Map<Link, Tally> tallies) throws IOException {
        if (failure != null) {
            throw failure;
        }
        SortedMap<String, String> facts = new TreeMap<>();
        tallies.forEach((link, tally) -> facts.put(link.toString(), tally.describe()));
        return new Evidence(proven, facts);
    }

    @Override
    public void undo() throws IOException {
        over = true;
        LockSupport.unpark(thread);
        boolean ended = Waiting.until(() -> !thread.isAlive(), Duration.ofSeconds(10));
        network.lift(rule);
        if (!ended) {
            throw new IOException("the thread for flaky links did not stop");
        }
    }

    @Override
    public Evidence undone() throws IOException {
        Evidence healed = super.undone();
        SortedMap<String, String> facts = new TreeMap<>(healed.facts());
        facts.put("cuts", String.valueOf(cuts));
        return new Evidence(healed.proven() && failure == null, facts);
    }

    private static final class Tally {
        private int open;
        private int silent;

        void count(Network.Probe probe) {
            if (probe.reach() == Network.Reach.OPEN) {
                open++;
            } else {
                silent++;
            }
        }

        boolean isFlaky(boolean cutAnyway) {
            return silent > 0 && (open > 0 || cutAnyway);
        }

        String describe() {
            return open + " of " + (open + silent) + " probes arrived without delay";
        }
    }
}
