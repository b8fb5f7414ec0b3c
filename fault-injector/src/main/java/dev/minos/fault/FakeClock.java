package dev.minos.fault;

import dev.minos.fault.internal.clock.ClockControl;
import dev.minos.fault.internal.process.LocalClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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

        @Override
        public String toString() {
            return "the clock is ahead by " + (seen - after) + " to " + (seen - before) + " ms";
        }
    }

    private final ClockControl control;

    private FakeClock(Machine machine) {
        this.control = new ClockControl(machine);
    }

    /** A clock of this machine that is right, set through the file; its directory must exist. */
    public static FakeClock at(Path file) throws IOException {
        return on(LocalClock.at(file));
    }

    /** A clock that is right. */
    public static FakeClock on(Machine machine) throws IOException {
        FakeClock clock = new FakeClock(machine);
        clock.control.set(Duration.ZERO);
        return clock;
    }

    /** Why clocks cannot be faked here and what would help; null when they can. */
    public static @Nullable String obstacle() {
        return LocalClock.obstacle();
    }

    /** What to add to the environment of the node's process. */
    public Map<String, String> environment() {
        return control.environment();
    }

    ClockControl control() {
        return control;
    }
}
