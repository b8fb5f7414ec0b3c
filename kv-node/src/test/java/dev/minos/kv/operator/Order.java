package dev.minos.kv.operator;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An operator's request to the leader. It is repeated only while it is polled, and polling never waits for it. */
final class Order {
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Fleet fleet;
    private final Journal journal;
    private final String path;
    private final String body;
    private CompletableFuture<Optional<HttpResponse<String>>> reply =
            CompletableFuture.completedFuture(Optional.empty());
    private long sentNanos = System.nanoTime() - PAUSE.toNanos();
    private String lastRefusal = "";

    private Order(Fleet fleet, Journal journal, String path, String body) {
        this.fleet = fleet;
        this.journal = journal;
        this.path = path;
        this.body = body;
    }

    static Order toAdd(Host host, Fleet fleet, Journal journal) {
        String body = "{\"id\":\"%s\",\"raft\":\"%s\"}".formatted(host.id, host.link.address());
        return new Order(fleet, journal, "/join", body);
    }

    static Order toRemove(Host host, Fleet fleet, Journal journal) {
        return new Order(fleet, journal, "/remove", "{\"id\":\"%s\"}".formatted(host.id));
    }

    static Order toLead(Host host, Fleet fleet, Journal journal) {
        return new Order(fleet, journal, "/transfer", "{\"to\":\"%s\"}".formatted(host.id));
    }

    /** Returns whether it has succeeded, and otherwise sends it to the leader unless it is on its way. */
    boolean press() {
        if (!reply.isDone()) {
            return false;
        }
        Optional<HttpResponse<String>> last = reply.join();
        if (last.isPresent() && last.get().statusCode() == 200) {
            return true;
        }
        last.filter(refusal -> !refusal.body().equals(lastRefusal)).ifPresent(refusal -> {
            lastRefusal = refusal.body();
            journal.note("POST " + path + " got " + refusal.statusCode() + " " + lastRefusal);
        });
        if (System.nanoTime() - sentNanos >= PAUSE.toNanos()) {
            sentNanos = System.nanoTime();
            fleet.leader().ifPresent(this::send);
        }
        return false;
    }

    boolean isOnItsWay() {
        return !reply.isDone();
    }

    private void send(Host leader) {
        reply = CompletableFuture.supplyAsync(
                () -> leader.send("POST", path, body), work -> new Thread(work, "order").start());
    }
}
