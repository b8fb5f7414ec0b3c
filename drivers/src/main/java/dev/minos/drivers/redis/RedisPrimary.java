package dev.minos.drivers.redis;

import dev.minos.drivers.driver.PrimaryClient;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Finds the primary by ROLE or Sentinel, on the client's own connections. Belongs to one thread. */
final class RedisPrimary implements PrimaryClient.Finder {
    private final Links links;
    private final String home;
    private @Nullable String primary;
    /** The connection on which that node confirmed its role. A new one may lead to a server that has restarted. */
    private @Nullable RedisConnection confirmed;

    private long confirmedNanos;

    RedisPrimary(Links links, String home) {
        this.links = links;
        this.home = home;
    }

    @Override
    public String primary(long deadlineNanos) throws IOException {
        String known = primary;
        if (known != null
                && confirmed != null
                && confirmed.isOpen()
                && System.nanoTime() - confirmedNanos < PrimaryClient.MAX_AGE_NANOS) {
            return known;
        }
        primary = null;
        String found = links.primary(home, deadlineNanos);
        confirmed = links.server(found, deadlineNanos);
        confirmedNanos = System.nanoTime();
        primary = found;
        return found;
    }

    @Override
    public void forget() {
        primary = null;
    }

    @Override
    public void close() {
        links.close();
    }
}
