package dev.minos.kv.http.access;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.http.request.BadRequestException;
import dev.minos.kv.http.request.Level;
import dev.minos.kv.http.request.Route;
import dev.minos.kv.http.request.Target;
import dev.minos.kv.metrics.RaftGauges;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.security.Tokens;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Unit;
import io.undertow.server.HttpServerExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The node's metrics for Prometheus. Requests are counted as they end; all else is read at a scrape. Any thread. */
public final class Metrics {
    private final List<Supplier<List<MetricSnapshot>>> sources = new CopyOnWriteArrayList<>();
    private final Histogram requests = Histogram.builder()
            .name("minos_request_seconds")
            .help("Request latency in seconds.")
            .labelNames("method", "path", "level", "status")
            .classicOnly()
            .classicUpperBounds(
                    0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5)
            .withoutExemplars()
            .build();

    private final @Nullable Instant certificateExpiry;
    private final @Nullable Tokens tokens;

    /** @param certificateExpiry when the node's certificate ceases to be valid; null without TLS */
    public Metrics(@Nullable Instant certificateExpiry, @Nullable Tokens tokens) {
        this.certificateExpiry = certificateExpiry;
        this.tokens = tokens;
    }

    /** Adds metrics that are read at every scrape. */
    public void include(Supplier<List<MetricSnapshot>> source) {
        sources.add(source);
    }

    /** Looks at a request until it is answered. */
    public void observe(HttpServerExchange exchange, Route route, Target target) {
        long began = System.nanoTime();
        String level = level(route, target);
        exchange.addExchangeCompleteListener((done, next) -> {
            requests.labelValues(route.method(), route.path(), level, Integer.toString(done.getStatusCode()))
                    .observe(Unit.nanosToSeconds(System.nanoTime() - began));
            next.proceed();
        });
    }

    private static String level(Route route, Target target) {
        if (!route.parameters().contains("level")) {
            return "";
        }
        try {
            return Level.parse(target.text("level")).name().toLowerCase(Locale.ROOT);
        } catch (BadRequestException e) {
            return "unknown";
        }
    }

    /**
     * @param groups in the order of their numbers; their lines carry the number where there are several
     * @param more further metrics of the caller
     */
    public byte[] text(List<NodeStatus> groups, MetricSnapshot... more) {
        List<MetricSnapshot> all = new ArrayList<>(RaftGauges.of(groups));
        all.addAll(List.of(more));
        sources.forEach(source -> all.addAll(source.get()));
        all.add(requests.collect());
        all.add(InfoSnapshot.builder()
                .name("minos_build")
                .help("Build version of the node.")
                .dataPoint(new InfoSnapshot.InfoDataPointSnapshot(Labels.of("version", BuildVersion.NAME)))
                .build());
        if (certificateExpiry != null) {
            all.add(RaftGauges.single(
                    "minos_certificate_expiry_timestamp_seconds",
                    "Earliest expiry of the node's certificate and its issuers, in Unix time.",
                    certificateExpiry.getEpochSecond()));
        }
        if (tokens != null) {
            all.add(RaftGauges.single(
                    "minos_tokens_reload_failed",
                    "1 while a token file cannot be reloaded, so that its previous tokens stay valid.",
                    tokens.isStale() ? 1 : 0));
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            @SuppressWarnings("deprecation") // Version 1.2, which Spring Boot 3.3 chooses, has no factory method.
            PrometheusTextFormatWriter writer = new PrometheusTextFormatWriter(false);
            writer.write(text, new MetricSnapshots(all));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toByteArray();
    }
}
