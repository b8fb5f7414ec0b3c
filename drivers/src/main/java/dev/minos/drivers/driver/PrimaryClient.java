package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * A client of one node that sends some requests to the primary. It sends each request once. During a partition, clients
 * of different nodes can write to different primaries, as an application's would. Belongs to one thread.
 */
public final class PrimaryClient implements DriverClient {
    /** How long the name of the primary is trusted. Stands in for the subscription that tells an application. */
    public static final long MAX_AGE_NANOS = Duration.ofMillis(200).toNanos();

    private final Routing routing;
    private final String home;
    private final Duration timeout;
    private final Finder finder;
    private final Function<String, DriverClient> open;
    private final Map<String, DriverClient> clients = new HashMap<>();

    /** Finds the primary for one client. */
    public interface Finder extends AutoCloseable {
        /** A node that has said recently that it is the primary. */
        String primary(long deadlineNanos) throws IOException;

        /** A request has failed, so what was known before is not to be used. */
        void forget();

        @Override
        default void close() {}
    }

    /** @param open makes a client that talks only to the given node */
    public PrimaryClient(
            Routing routing, String home, Duration timeout, Finder finder, Function<String, DriverClient> open) {
        this.routing = routing;
        this.home = home;
        this.timeout = timeout;
        this.finder = finder;
        this.open = open;
    }

    @Override
    public Completion attempt(Request request) {
        if (!routing.isForPrimary(request)) {
            return clients.computeIfAbsent(home, open).attempt(request);
        }
        String primary;
        try {
            primary = finder.primary(System.nanoTime() + timeout.toNanos());
        } catch (IOException e) {
            return Completion.notSent(request, home, routing.location(), e);
        }
        Completion completion = clients.computeIfAbsent(primary, open).attempt(request);
        if (!completion.reply().decided()) {
            finder.forget();
        }
        return primary.equals(home)
                ? completion
                : new Completion(
                        completion.reply(), () -> fromHome(completion.exchange().get()));
    }

    private Exchange fromHome(Exchange there) {
        return new Exchange(
                there.request(),
                home,
                there.location(),
                there.sent() + " (to the primary, " + there.node() + ")",
                there.response(),
                there.rule(),
                there.reply());
    }

    @Override
    public void close() {
        try (finder) {
            clients.values().forEach(DriverClient::close);
        }
    }
}
