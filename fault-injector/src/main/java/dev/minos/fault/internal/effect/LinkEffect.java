package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Evidence;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.ProxyNetwork;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/** A rule on a network, proven by probes over each of its links. */
public class LinkEffect extends RuleEffect {
    private static final Duration SILENCE = Duration.ofMillis(150);
    /** Through a proxy in this process, a probe takes less than a millisecond. */
    private static final Duration SILENCE_OF_A_PROXY = Duration.ofMillis(50);

    private static final Duration FIRST_PATIENCE = Duration.ofMillis(500);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final int ATTEMPTS = 10;

    public LinkEffect(Network network, SortedSet<Link> links, Trouble trouble) throws CannotInjectException {
        super(network, links, trouble);
    }

    @Override
    public Evidence installed() throws IOException {
        Evidence probed = look();
        ThrottleEvidence burst = new ThrottleEvidence(network, rule);
        return probed.proven() && burst.isWorthIt() ? JointEvidence.of(probed, burst.look()) : probed;
    }

    @Override
    public Evidence undone() throws IOException {
        return look();
    }

    /**
     * Compares what the probes see with what all rules in force together promise. When another fault came or went
     * meanwhile, the comparison means nothing and is made again.
     */
    private Evidence look() throws IOException {
        for (int i = 0; ; i++) {
            List<Network.Rule> rules = List.copyOf(network.rules());
            // A probe that is dropped, by this rule or another, costs the whole patience.
            Evidence evidence = look(rules, FIRST_PATIENCE);
            if (!evidence.proven() && (i == ATTEMPTS || rules.equals(List.copyOf(network.rules())))) {
                evidence = look(rules, PATIENCE);
            }
            if (evidence.proven() || i == ATTEMPTS || rules.equals(List.copyOf(network.rules()))) {
                return evidence;
            }
        }
    }

    private Evidence look(List<Network.Rule> rules, Duration ifOpen) throws IOException {
        Map<Link, Expected> expected = new TreeMap<>();
        // Open links answer at once. If they were probed together with silent ones, every look would take their whole
        // patience, and faults that follow each other quickly would spoil it again and again.
        Map<Boolean, SortedSet<Link>> bySilence = new TreeMap<>();
        for (Link link : rule.links()) {
            Expected now = Expected.of(link, rules);
            expected.put(link, now);
            boolean isSilent = now.reach() == Network.Reach.SILENT || isMoot(link, now, rules);
            bySilence.computeIfAbsent(isSilent, unused -> new TreeSet<>()).add(link);
        }
        // Who looks at a cut link only as long as a slow one is silent has seen nothing.
        Duration delay = rule.links().stream()
                .map(link -> Network.Rule.longestDelay(List.of(link), rules))
                .reduce(Duration.ZERO, BinaryOperator.maxBy(Duration::compareTo));
        Duration silence = network instanceof ProxyNetwork ? SILENCE_OF_A_PROXY : SILENCE;
        Map<Link, Network.Probe> probes = new TreeMap<>();
        for (Map.Entry<Boolean, SortedSet<Link>> part : bySilence.entrySet()) {
            probes.putAll(network.probe(part.getValue(), delay.plus(part.getKey() ? silence : ifOpen)));
        }
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        for (Map.Entry<Link, Expected> entry : expected.entrySet()) {
            Network.Probe probe = probes.get(entry.getKey());
            if (probe == null && network.losesLinks()) {
                facts.put(entry.getKey().toString(), ABSENT);
                continue;
            }
            if (probe == null) {
                throw new IOException("link " + entry.getKey() + " has not been probed");
            }
            proven &= isMoot(entry.getKey(), entry.getValue(), rules)
                    || entry.getValue().isMetBy(probe);
            facts.put(entry.getKey().toString(), entry.getValue().describe(probe, network.counters(probe.link())));
        }
        return new Evidence(proven, facts);
    }

    /** Where nothing can come back there is no connection to reset. */
    private static boolean isMoot(Link link, Expected now, List<Network.Rule> rules) {
        return now.reach() == Network.Reach.RESET
                && Expected.of(link.reversed(), rules).reach() == Network.Reach.SILENT;
    }

    /** What a probe of a link should see under the rules in force. */
    private record Expected(Network.Reach reach, Duration delay) {

        static Expected of(Link link, Iterable<Network.Rule> rules) {
            Network.Reach reach = Network.Reach.OPEN;
            Duration delay = Duration.ZERO;
            for (Network.Rule rule : rules) {
                if (!rule.links().contains(link) && !isReset(rule, link.reversed())) {
                    continue;
                }
                if (rule.trouble() instanceof Trouble.Cut || rule.trouble() instanceof Trouble.Stall) {
                    reach = Network.Reach.SILENT;
                } else if (rule.trouble() instanceof Trouble.Reset && reach == Network.Reach.OPEN) {
                    reach = Network.Reach.RESET;
                } else if (rule.trouble() instanceof Trouble.Delay slow) {
                    delay = delay.plus(slow.delay()).minus(slow.jitter());
                }
            }
            return new Expected(reach, delay);
        }

        /** A reset hits connections, and a connection uses the link of either direction. */
        private static boolean isReset(Network.Rule rule, Link back) {
            return rule.trouble() instanceof Trouble.Reset && rule.links().contains(back);
        }

        boolean isMetBy(Network.Probe probe) {
            return probe.reach() == reach
                    && (reach != Network.Reach.OPEN || probe.after().compareTo(delay) >= 0);
        }

        String describe(Network.Probe probe, String counters) {
            String seen = switch (probe.reach()) {
                case OPEN -> "probe arrived after " + micros(probe.after());
                case SILENT -> "probe silent for " + micros(probe.after());
                case PARTLY -> "probe partly arrived within " + micros(probe.after());
                case RESET -> "probe connection was reset";
            };
            return seen + (probe.reach() == reach ? "" : ", expected " + reach) + "; " + counters;
        }

        private static String micros(Duration duration) {
            return Durations.text(Duration.ofNanos(duration.toNanos() / 1000 * 1000));
        }
    }
}
