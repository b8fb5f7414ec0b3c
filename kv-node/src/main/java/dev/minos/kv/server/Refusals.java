package dev.minos.kv.server;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.AttachmentKey;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts refusals under overload, and logs each reason at a limited rate. Any thread. */
public final class Refusals {
    static final AttachmentKey<Refusals> KEY = AttachmentKey.create(Refusals.class);

    private static final Logger log = LoggerFactory.getLogger(Refusals.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final Map<Reason, Long> loggedNanos = new EnumMap<>(Reason.class);
    private final Counter counter = Counter.builder()
            .name("minos_refusals_total")
            .help("Requests and connections that were refused because of overload.")
            .labelNames("reason")
            .withoutExemplars()
            .build();

    enum Reason {
        WAITING,
        CONNECTIONS,
        UNUSED,
        HANDSHAKE,
        BUSY;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Refusals() {
        for (Reason reason : Reason.values()) {
            counter.initLabelValues(reason.label());
        }
    }

    /** Counts a request that was admitted, and then found no memory or a full queue. Others are counted already. */
    public static void countBusy(HttpServerExchange exchange, String message) {
        Refusals refusals = exchange.getAttachment(KEY);
        if (refusals != null) {
            refusals.count(Reason.BUSY, message);
        }
    }

    synchronized void count(Reason reason, String message) {
        counter.labelValues(reason.label()).inc();
        Long last = loggedNanos.get(reason);
        if (last == null || System.nanoTime() - last > LOG_INTERVAL.toNanos()) {
            loggedNanos.put(reason, System.nanoTime());
            log.warn("overloaded ({}): {}", reason.label(), message);
        }
    }

    MetricSnapshot metric() {
        return counter.collect();
    }
}
