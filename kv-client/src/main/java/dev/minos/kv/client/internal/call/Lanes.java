package dev.minos.kv.client.internal.call;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * Gives writes their idempotency keys. The cluster remembers the last 64 sequences of a session, so a session that many
 * writes share could forget a slow one while it is still being tried; here a session (a lane) has one write under way at
 * a time, and a client has as many lanes as it ever had writes at once. Any thread.
 */
public final class Lanes {
    /** A node rewrites all that it remembers of a session with each write. After such a step, that is only the latest write. */
    private static final int STEP = 64;

    private final ConcurrentLinkedDeque<Lane> free = new ConcurrentLinkedDeque<>();

    /** Null until the first write, so that a process that only reads does not load the security providers. */
    private @Nullable String client;

    private int made;

    /** One session; used by one write at a time. */
    public static final class Lane {
        private final String session;
        private long sequence = 1 - STEP;

        private Lane(String session) {
            this.session = session;
        }

        public String nextKey() {
            sequence += STEP;
            return session + ":" + sequence;
        }
    }

    public Lane take() {
        Lane lane = free.pollFirst();
        return lane != null ? lane : new Lane(nextSession());
    }

    private synchronized String nextSession() {
        if (client == null) {
            byte[] name = new byte[8];
            new SecureRandom().nextBytes(name);
            client = HexFormat.of().formatHex(name);
        }
        return client + "-" + ++made;
    }

    /** After the last attempt, whatever came of it: a late one is recognised by its lower sequence. */
    public void giveBack(Lane lane) {
        free.addFirst(lane);
    }
}
