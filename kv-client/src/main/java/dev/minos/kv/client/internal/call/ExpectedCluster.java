package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The one cluster that a client uses. Requests name it, and the nodes of any other cluster refuse them. Any thread.
 *
 * <p>A client with several endpoints surveys them before its first request, and chooses the cluster that most of the
 * responding ones are in. After a tie it has none, and surveys again. It changes to another cluster only when all of its
 * endpoints have named that one. A single endpoint therefore needs no survey: its redirects name the cluster.
 */
public final class ExpectedCluster {
    public static final String HEADER = "Minos-Cluster";
    /** Stands for no identity, as in a cluster of format 1. */
    public static final String UNKNOWN = "unknown";

    private static final Duration GRACE = Duration.ofMillis(500);
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(null);

    private final Settings settings;
    private final Connections http;
    private final Endpoints endpoints;
    private final List<URI> told;
    /** The identity that each of the told endpoints named last. */
    private final Map<URI, String> named = new ConcurrentHashMap<>();

    private volatile String chosen = UNKNOWN;
    private @Nullable CompletableFuture<?> survey;

    public ExpectedCluster(Settings settings, Connections http, Endpoints endpoints) {
        this.settings = settings;
        this.http = http;
        this.endpoints = endpoints;
        this.told = settings.endpoints().stream().distinct().toList();
    }

    public String current() {
        return chosen;
    }

    /** Completes when no survey can change {@link #current} from unknown, or after the time limit. It never fails. */
    public CompletableFuture<?> surveyed(Duration limit) {
        if (told.size() == 1 || !chosen.equals(UNKNOWN)) {
            return DONE;
        }
        synchronized (this) {
            CompletableFuture<?> over = (survey == null ? survey() : survey).copy();
            if (!over.isDone()) {
                http.threads.after(limit, () -> over.complete(null));
            }
            return over;
        }
    }

    /** Makes a request that only the nodes of this cluster serve. */
    public Request restrict(Request request, String cluster) {
        return told.size() == 1 && cluster.equals(UNKNOWN) ? request : request.with(HEADER, cluster);
    }

    /**
     * Whether an endpoint is known to be in another cluster, and must be skipped because nodes of older releases ignore
     * the header. If so, a survey finds out whether that has changed.
     */
    public boolean excludes(URI origin, String cluster) {
        boolean isForeign = !named.getOrDefault(origin, cluster).equals(cluster);
        if (isForeign) {
            survey();
        }
        return isForeign;
    }

    /** Notes the cluster that a response names, if any. */
    public void heard(URI origin, Head response) {
        response.header(HEADER).ifPresent(cluster -> record(origin, cluster));
    }

    /** An addition to the message of a failed request; empty unless an endpoint is in another cluster than this one. */
    public String conflict(String cluster) {
        // A request that was never sent has no cluster.
        if (cluster.equals(UNKNOWN)
                ? Set.copyOf(named.values()).size() < 2
                : named.values().stream().allMatch(cluster::equals)) {
            return "";
        }
        return "; the endpoints are not all in " + (cluster.equals(UNKNOWN) ? "one cluster" : "cluster " + cluster)
                + told.stream()
                        .filter(named::containsKey)
                        .map(origin -> origin + " is in cluster " + named.get(origin))
                        .collect(Collectors.joining(", ", " (", ")"))
                + ": a node may have lost its data directory, or the cluster was replaced; start a new client with"
                + " only the endpoints of the right cluster";
    }

    private synchronized void record(URI origin, String cluster) {
        if (told.contains(origin) && !cluster.equals(UNKNOWN)) {
            named.put(origin, cluster);
            if (Collections.frequency(named.values(), cluster) == told.size()) {
                chosen = cluster;
            }
        }
    }

    private synchronized CompletableFuture<?> survey() {
        if (survey == null || survey.isDone()) {
            CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
            CompletableFuture.allOf(told.stream()
                            .map(origin -> CompletableFuture.runAsync(() -> ask(origin, over), http.threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .whenComplete((all, someFailed) -> over.complete(null));
            survey = over.thenRunAsync(this::choose, http.threads);
        }
        return survey;
    }

    /**
     * A cluster that is large enough to have all the endpoints ends the survey soon, so that a hanging node costs little. A
     * smaller one, such as a node that has started alone on an empty disk, leaves the others a whole attempt to respond.
     */
    private void ask(URI origin, CompletableFuture<@Nullable Void> over) {
        try (Exchange exchange = http.exchange(origin, settings.authorize(Request.of("GET", "/status")))) {
            exchange.send(settings.attempt());
            Map<String, @Nullable Object> status = ClientJson.read(exchange.readAll(settings.attempt()));
            if (status.get("cluster") instanceof String cluster) {
                record(origin, cluster);
            }
            if (ClientJson.objects(status, "members").size() >= told.size()) {
                long graceNanos = Math.min(GRACE.toNanos(), settings.deadline().toNanos() / 4);
                http.threads.after(Duration.ofNanos(graceNanos), () -> over.complete(null));
            }
        } catch (IOException noNodeResponded) {
            // This endpoint has no vote.
        }
    }

    private synchronized void choose() {
        for (String cluster : Set.copyOf(named.values())) {
            if (chosen.equals(UNKNOWN) && 2 * Collections.frequency(named.values(), cluster) > named.size()) {
                chosen = cluster;
                // The first request goes to an endpoint that is known to be in it.
                told.stream()
                        .filter(origin -> !cluster.equals(named.get(origin)))
                        .forEach(endpoints::after);
            }
        }
    }
}
