package dev.minos.fault.internal.clock;

import dev.minos.fault.FakeClock;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sets and reads one {@link FakeClock}, for one fault at a time. Safe for use by many threads. */
public final class ClockControl {
    private final FakeClock.Machine machine;
    private @Nullable Object owner;

    public ClockControl(FakeClock.Machine machine) {
        this.machine = machine;
    }

    /**
     * Returns the environment variables of libfaketime. Its "monotonic fix" is for C libraries older than 2.30; with a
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

    /** Claims the clock for one owner. Returns false if another owner has it. */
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
        machine.set(String.format(Locale.ROOT, "%+.6f", Durations.seconds(ahead.toNanos())));
    }

    public FakeClock.Reading read() throws IOException {
        return machine.read(environment());
    }

    /** Returns whether the process takes its time from this clock. */
    public boolean rules(long pid) throws IOException {
        return machine.rules(pid);
    }
}
