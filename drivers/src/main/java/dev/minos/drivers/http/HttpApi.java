package dev.minos.drivers.http;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.Template;
import dev.minos.system.ReadMode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP requests of a described system.
 *
 * @param tls for HTTPS; null for HTTP
 * @param status null if the store has no status page
 */
public record HttpApi(@Nullable SSLContext tls, @Nullable Status status, Requests requests) {
    boolean tellsLeader() {
        return status != null && status.leader() != null;
    }

    public HttpExchange exchange(InetSocketAddress node, Duration timeout) {
        return new HttpExchange(node, timeout, tls);
    }

    public String url(InetSocketAddress node, String path) {
        return (tls == null ? "http://" : "https://") + HttpExchange.authority(node) + path;
    }

    /**
     * The request for a node's state. A node is ready when it responds with 200, meets {@code where}, and names a leader
     * if there is a pointer to one.
     *
     * @param port the name of the port that serves it
     * @param id what a node is called where a leader is named: a JSON pointer or a template
     * @param leader the pointer to the leader's name; null for a system that reports none
     * @param locations file and line by key
     */
    public record Status(
            RequestTemplate ask,
            String port,
            Map<String, String> where,
            Template id,
            @Nullable String leader,
            @Nullable String term,
            @Nullable String commit,
            @Nullable String applied,
            Map<String, String> locations) {
        public Status {
            locations = Map.copyOf(locations);
            where = Map.copyOf(where);
        }
    }

    /**
     * The requests of clients.
     *
     * @param modes strongest first
     * @param reads by the name of the mode; so are {@code ranges} and {@code transactions}, which have all modes or none
     * @param changes the requests that change one key, by their names in the file
     */
    public record Requests(
            List<ReadMode> modes,
            Map<String, RequestTemplate> reads,
            Map<String, RequestTemplate> changes,
            Map<String, RequestTemplate> ranges,
            Map<String, RequestTemplate> transactions,
            @Nullable RequestTemplate watch) {
        public Requests {
            modes = List.copyOf(modes);
            reads = Map.copyOf(reads);
            changes = Collections.unmodifiableMap(new LinkedHashMap<>(changes));
            ranges = Map.copyOf(ranges);
            transactions = Map.copyOf(transactions);
        }

        /** Returns the changes that can be repeated. A cas by version would first read the effect of its earlier copy. */
        Set<String> repeatable() {
            return RequestNumbers.repeatable(
                    changes,
                    (name, ask) -> ask.isRepeatable() && !(name.equals("cas") && ask.uses(VersionedCas.VERSION)));
        }
    }
}
