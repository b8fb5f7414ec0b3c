package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Evidence;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A mishap to packets, proven by a sample of datagrams over each link: at least one must have met it, and none once it
 * is healed. A link that another rule cuts proves nothing here and is only noted.
 */
public final class PacketEffect extends RuleEffect {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** So many mishaps are expected in a sample, so that none at all is one case in 150,000. */
    private static final double EXPECTED = 12;

    private static final int LEAST_DATAGRAMS = 50;
    private static final int MOST_DATAGRAMS = 3_000;
    private static final int TRIES = 3;

    private final Trouble.Packets packets;

    public PacketEffect(Network network, SortedSet<Link> links, Trouble.Packets packets) throws CannotInjectException {
        super(network, links, packets);
        this.packets = packets;
    }

    @Override
    public Evidence installed() throws IOException {
        int datagrams = (int) Math.min(MOST_DATAGRAMS, Math.max(LEAST_DATAGRAMS, EXPECTED / packets.chance()));
        boolean mustShow = datagrams * packets.chance() >= EXPECTED - 1;
        return look(datagrams, sample -> !mustShow || struck(sample) > 0);
    }

    @Override
    public Evidence undone() throws IOException {
        return look(LEAST_DATAGRAMS, sample -> struck(sample) == 0 || isInForce(sample.link()));
    }

    /** Looks again when it does not show: a machine under load may lose or delay a datagram by itself. */
    private Evidence look(int datagrams, Predicate<Network.Sample> isGood) throws IOException {
        Evidence evidence = once(datagrams, isGood);
        for (int i = 1; i < TRIES && !evidence.proven(); i++) {
            evidence = once(datagrams, isGood);
        }
        return evidence;
    }

    private Evidence once(int datagrams, Predicate<Network.Sample> isGood) throws IOException {
        Map<Link, Network.Sample> samples = network.sample(rule.links(), datagrams, PATIENCE);
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        for (Link link : rule.links()) {
            if (!samples.containsKey(link) && network.losesLinks()) {
                facts.put(link.toString(), ABSENT);
                continue;
            }
            Network.Sample sample = Objects.requireNonNull(samples.get(link), "no link was sampled");
            boolean cut = isCutByAnother(link);
            proven &= cut || isGood.test(sample);
            facts.put(link.toString(), (cut ? "cut at the same time; " : "") + describe(sample));
        }
        return new Evidence(proven, facts);
    }

    /** A datagram with a wrong checksum is dropped by the receiver's kernel: damage shows as loss. */
    private int struck(Network.Sample sample) {
        return switch (packets.mishap()) {
            case LOSE, CORRUPT -> sample.missing();
            case DUPLICATE -> sample.repeated();
            case REORDER -> sample.late();
        };
    }

    private String describe(Network.Sample sample) {
        return "of " + sample.sent() + " datagrams, " + sample.missing() + " lost, " + sample.repeated()
                + " duplicated, " + sample.late() + " reordered; " + network.counters(sample.link());
    }

    private boolean isInForce(Link link) {
        return network.rules().stream()
                .anyMatch(other -> other.links().contains(link)
                        && other.trouble() instanceof Trouble.Packets still
                        && (still.mishap() == packets.mishap() || still.mishap() != Trouble.Mishap.DUPLICATE));
    }
}
