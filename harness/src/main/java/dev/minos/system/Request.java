package dev.minos.system;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's request to a store. A null value stands for an absent key. The nested records are the standard requests; a
 * workload and a system may agree on further ones, and name a {@link Capability} for them.
 */
public interface Request {
    /** Returns the key, or the first of several. */
    String key();

    /** Returns every key that the request touches. */
    default List<String> keys() {
        return List.of(key());
    }

    /** Returns the argument that the history records: a JSON value, or null. */
    default @Nullable Object argument() {
        return null;
    }

    /** Returns the name of the request's read mode, or null if it has none. */
    default @Nullable String mode() {
        return null;
    }

    /** Returns the operation's name in a history. */
    String f();

    /**
     * Returns whether the request changes the store. Such a request must never be sent twice, unless it is wrapped in
     * {@link Once}.
     */
    default boolean changes() {
        return true;
    }

    /** A request that touches several keys. The history records no key for it, so its argument should name them. */
    interface MultiKey extends Request {
        /** Returns the keys that the request touches, of which there is at least one. */
        @Override
        List<String> keys();

        @Override
        default String key() {
            return keys().get(0);
        }
    }

    /** A read in one of the modes that the system knows. */
    record Read(String key, String mode) implements Request {
        @Override
        public String f() {
            return "read";
        }

        @Override
        public boolean changes() {
            return false;
        }
    }

    /** Sets the key, regardless of its current value. */
    record Write(String key, String value) implements Request {
        @Override
        public String f() {
            return "write";
        }

        @Override
        public Object argument() {
            return value;
        }
    }

    /** Adds text to the end of the key's value, and creates the key if it is absent. */
    record Append(String key, String value) implements Request {
        @Override
        public String f() {
            return "append";
        }

        @Override
        public Object argument() {
            return value;
        }
    }

    /** Deletes the key, regardless of its current value. */
    record Delete(String key) implements Request {
        @Override
        public String f() {
            return "delete";
        }
    }

    /** Sets the key if it has the expected value; an expected value of null requires the key to be absent. */
    record Cas(String key, @Nullable String expected, String value) implements Request {
        @Override
        public String f() {
            return "cas";
        }

        @Override
        public Object argument() {
            return Arrays.asList(expected, value);
        }
    }

    /**
     * Scans up to {@code limit} keys with the prefix {@code key} in order, starting after {@code after}, or at the
     * first if that is null.
     */
    record Page(String key, @Nullable String after, int limit, String mode) implements Request {
        @Override
        public String f() {
            return "page";
        }

        @Override
        public Object argument() {
            return Arrays.asList(after, (long) limit);
        }

        @Override
        public boolean changes() {
            return false;
        }
    }

    /** Creates the key if it is absent; it expires after its time to live. */
    record Acquire(String key, String owner, Duration ttl) implements Request {
        @Override
        public String f() {
            return "acquire";
        }
    }

    /** Deletes the key if it still has this version. */
    record Release(String key, long version) implements Request {
        @Override
        public String f() {
            return "release";
        }
    }

    /**
     * A write with an idempotency key, which takes effect once however often it is sent.
     *
     * @param name {@code CLIENT:SEQUENCE}
     */
    record Once(Request write, String name) implements Request {
        public Once {
            if (!write.changes() || write instanceof Once) {
                throw new IllegalArgumentException("only a write can be made idempotent");
            }
        }

        @Override
        public String key() {
            return write.key();
        }

        @Override
        public String f() {
            return write.f();
        }

        @Override
        public List<String> keys() {
            return write.keys();
        }

        @Override
        public @Nullable Object argument() {
            return write.argument();
        }

        @Override
        public @Nullable String mode() {
            return write.mode();
        }
    }
}
