package dev.minos.fault;

import dev.minos.fault.internal.process.LocalClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The wall clock of one node's process, when it is started with {@link #environment}: libfaketime, loaded before the C
 * library, reads from a file how far it is to be ahead, at every look at the clock. The monotonic clock is left alone,
 * as a step of NTP would leave it. Safe for use by many threads.
 */
public final class FakeClock {
    /** What is in every program in Go, and before its build information in nothing else. */
    public static final String GO = " Go buildinf:";

    /** The machine that the node runs on. */
    public interface Machine {
        /** Where libfaketime is. */
        String library();

        /** The file that it reads. */
        String file();

        /** Puts a line into the file, whole. */
        void set(String ahead) throws IOException;

        /** Lets a process with such an environment tell the time, between two looks at the machine's own clock. */
        Reading read(Map<String, String> environment) throws IOException;

        /** Whether the process has loaded the library, and asks it for the time. */
        boolean rules(long pid) throws IOException;
    }

    /** What a process under this clock reads, in milliseconds since 1970, between two looks at the true clock. */
    public record Reading(long before, long seen, long after) {
        public boolean isCertainlyAhead() {
            return seen > after;
        }

        public boolean isCertainlyAheadByLessThan(Duration step) {
            return seen - before < step.toMillis();
        }

        public boolean isCertainlyBehind() {
            return seen < before;
        }

        public boolean mayBeAheadBy(Duration offset) {
            return before + offset.toMillis() - 1 <= seen && seen <= after + offset.toMillis() + 1;
        }

        @Override
        public String toString() {
            return "the clock is ahead by " + (seen - after) + " to " + (seen - before) + " ms";
        }
    }

    private final Machine machine;
    private @Nullable Object owner;

    private FakeClock(Machine machine) {
        this.machine = machine;
    }

    /** A clock of this machine that is right, set through the file; its directory must exist. */
    public static FakeClock at(Path file) throws IOException {
        return on(LocalClock.at(file));
    }

    /** A clock that is right. */
    public static FakeClock on(Machine machine) throws IOException {
        FakeClock clock = new FakeClock(machine);
        clock.set(Duration.ZERO);
        return clock;
    }

    /** Why clocks cannot be faked here and what would help; null when they can. */
    public static @Nullable String obstacle() {
        return LocalClock.obstacle();
    }

    /**
     * What to add to the environment of the node's process. The "monotonic fix" is for C libraries older than 2.30; with a
     * newer one it makes every timed wait of a JVM return at once, and an idle JVM burns two CPUs.
     */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD",
                machine.library(),
                "FAKETIME_TIMESTAMP_FILE",
                machine.file(),
                "FAKETIME_NO_CACHE",
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }

    /** Whether the clock is now the caller's alone to set. */
    public synchronized boolean take(Object newOwner) {
        if (owner != null && owner != newOwner) {
            return false;
        }
        owner = newOwner;
        return true;
    }

    public synchronized void release() {
        owner = null;
    }

    public void set(Duration ahead) throws IOException {
        machine.set(String.format(Locale.ROOT, "%+.6f", ahead.toNanos() / 1e9));
    }

    public Reading read() throws IOException {
        return machine.read(environment());
    }

    /** Whether the node's process has loaded the library. */
    public boolean rules(long pid) throws IOException {
        return machine.rules(pid);
    }
}
