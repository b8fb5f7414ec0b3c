package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The read with which the preflight observes the effect of a delete or cas.
 *
 * @param patience how long an effect may take to show
 * @param seesUpdates whether it showed an overwrite; if not, an old value proves nothing about a request
 */
record Observer(Session session, String node, String mode, Duration patience, boolean seesUpdates) {
    /** Reads until the key has this value (null: is absent) or the time is over; returns the last read. */
    Exchange await(String key, @Nullable String value) {
        return session.await(node, new Request.Read(key, mode), patience, read -> read.returned(value));
    }

    /** Writes a fresh key and waits until it is visible; null if it is not, as the store may drop writes. */
    @Nullable
    String keyWith(String value) throws DescriptionMismatchException {
        for (int attempt = 0; attempt < 8; attempt++) {
            String key = session.freshKey();
            session.write(key, value);
            if (await(key, value).returned(value)) {
                return key;
            }
        }
        return null;
    }
}
