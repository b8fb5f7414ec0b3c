package dev.minos.fault;

import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The links between the nodes of a cluster. Safe for use by many threads.
 *
 * <p>A {@link Rule} applies one fault to some links until it is lifted. Rules may overlap: a link is cut as long as any
 * rule cuts it, delays add up, and the lowest rate applies.
 */
public interface Network extends AutoCloseable {

    /** One fault on some links. Two rules are distinct even if their content is equal. */
    final class Rule {
        private final SortedSet<Link> links;
        private final Trouble trouble;

        public Rule(Collection<Link> links, Trouble trouble) {
            this.links = Collections.unmodifiableSortedSet(new TreeSet<>(links));
            this.trouble = trouble;
        }

        public SortedSet<Link> links() {
            return links;
        }

        public Trouble trouble() {
            return trouble;
        }

        /** The longest delay that these rules together can cause on any of these links. */
        public static Duration longestDelay(Collection<Link> links, Collection<Rule> rules) {
            return links.stream()
                    .map(link -> rules.stream()
                            .filter(rule -> rule.links().contains(link))
                            .map(Rule::trouble)
                            .map(trouble -> trouble instanceof Trouble.Delay slow
                                    ? slow.delay().plus(slow.jitter())
                                    : Duration.ZERO)
                            .reduce(Duration.ZERO, Duration::plus))
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
        }

        @Override
        public String toString() {
            return trouble.verb() + " " + links + " " + trouble.parameters();
        }
    }

    /** The result of probing one link. */
    record Probe(Link link, Reach reach, Duration after) {}

    /** Whether bytes get from one end of a link to the other. */
    enum Reach {
        /** Every byte sent arrived. */
        OPEN,
        /** No byte arrived while the probe waited. */
        SILENT,
        /** Some arrived and some did not. */
        PARTLY,
        /** The connection was reset. */
        RESET
    }

    /** Bytes that crossed the link since the network was opened. */
    record Traffic(Link link, long bytes) {}

    /**
     * The fate of datagrams sent in sequence over a link: how many arrived at least once, how many were duplicated, and
     * how many came after one that had been sent later.
     */
    record Sample(Link link, int sent, int arrived, int repeated, int late) {
        public int missing() {
            return sent - arrived;
        }
    }

    /**
     * The measurement of a link by a dedicated stream: how long a burst of bytes took, and how long the end of the
     * stream took.
     *
     * @param arrived whether all bytes arrived; if not, {@code took} is the time waited
     */
    record Burst(Link link, boolean arrived, Duration took, Duration endTook) {
        public static Burst lost(Link link, Duration waited) {
            return new Burst(link, false, waited, Duration.ZERO);
        }
    }

    /** Where {@code from} must connect to reach {@code to}; a node's own address for itself. */
    InetSocketAddress address(String from, String to);

    /** Whether this network supports such a fault. */
    boolean bears(Trouble trouble);

    /** Why it does not, with a remedy; null when it does. */
    default @Nullable String obstacle(Trouble trouble) {
        return bears(trouble) ? null : "this network does not support '" + trouble.verb() + "'";
    }

    /** Applies the fault to the links. It affects every byte not yet delivered when this returns. */
    void impose(Rule rule) throws IOException;

    /** Removes the rule; an inactive rule is ignored. */
    void lift(Rule rule) throws IOException;

    /** The active rules. */
    Collection<Rule> rules();

    /** The {@link Cluster#services} that have links of their own. Any other shares those of a node, or has no network. */
    default List<String> linkedServices() {
        return List.of();
    }

    /**
     * Whether a link exists only while both of its nodes run, as between containers. Measurements then leave out the
     * other links, and a rule applies to them from the node's next start.
     */
    default boolean losesLinks() {
        return false;
    }

    /** Sends something over each link, end to end, and waits until it arrives or {@code patience} has passed. */
    Map<Link, Probe> probe(Set<Link> links, Duration patience) throws IOException;

    /** Sends many datagrams over each link. Only for a network that supports {@link Trouble.Packets}. */
    default Map<Link, Sample> sample(Set<Link> links, int datagrams, Duration patience) throws IOException {
        throw new UnsupportedOperationException("this network carries TCP streams, not packets");
    }

    /** Whether {@link #burst} is supported. */
    default boolean measuresBursts() {
        return false;
    }

    /** Sends a burst of this many bytes over a new connection on each link, and ends the stream. */
    default Map<Link, Burst> burst(Set<Link> links, int bytes, Duration patience) throws IOException {
        throw new UnsupportedOperationException("this network cannot measure streams");
    }

    Traffic traffic(Link link);

    /** The link's counters, as text. */
    default String counters(Link link) {
        return traffic(link).bytes() + " bytes so far";
    }

    /** Releases all resources and closes the connections through this network. */
    @Override
    void close() throws IOException;
}
