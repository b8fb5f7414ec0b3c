package dev.minos.fault.internal.clock;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Programs that print the wall clock to the millisecond; run under a node's faked clock, they are the evidence of a clock
 * fault. None works everywhere, so {@link #find} tries them. Bash is not among them: its {@code $EPOCHREALTIME} does not
 * follow libfaketime's timestamp file.
 */
public enum ClockReader {
    /**
     * No field width: uutils ignores or rejects the 3 of {@code %3N}. It may also drop leading zeros, so the nanoseconds
     * are read as an integer, not as a fraction.
     */
    DATE("date", "+time=%s:%N"),
    /** BusyBox's date often has no {@code %N}. Its shell exits without letting libfaketime free its shared memory. */
    BUSYBOX(
            "busybox",
            "sh",
            "-c",
            "echo time=$EPOCHREALTIME; unset LD_PRELOAD; rm -f /dev/shm/faketime_shm_$$ /dev/shm/sem.faketime_sem_$$"),
    PERL("perl", "-MTime::HiRes=time", "-e", "printf 'time=%.6f' . chr(10), time"),
    PYTHON("python3", "-I", "-S", "-c", "import time; print('time=%.6f' % time.time())");

    /** Why {@link #find} found none, and what would help. */
    public static final String NONE_WORKS =
            "no program on this machine can read a fake clock to the millisecond (tried date,"
                    + " busybox, perl and python3; static binaries cannot): apt-get install python3-minimal";

    /** Seconds, then nanoseconds as an integer or microseconds as a fraction; warnings may stand around it. */
    private static final Pattern TIME = Pattern.compile("time=(\\d{1,15})(?::(\\d{1,9})|[.,](\\d{6}))(?!\\S)");

    /** Large enough that no delay between two readings can be taken for it. */
    private static final Duration TRIAL_OFFSET = Duration.ofDays(1);

    /** Runs a command on the machine whose clock is read. */
    public interface Runner {
        /** What it printed, whatever its exit code. */
        String output(List<String> command) throws IOException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> words;

    ClockReader(String... words) {
        this.words = List.of(words);
    }

    /** The first one that is installed, prints fractions of a second and follows {@code library}; null if none does. */
    public static @Nullable ClockReader find(Runner machine, String library) throws IOException {
        Map<String, String> ahead = Map.of("LD_PRELOAD", library, "FAKETIME", "+" + TRIAL_OFFSET.toSeconds());
        for (ClockReader reader : values()) {
            List<Long> real = millis(machine.output(reader.command(Map.of())));
            List<Long> faked = real.isEmpty() ? List.of() : millis(machine.output(reader.command(ahead)));
            if (!faked.isEmpty() && faked.get(0) - real.get(0) > TRIAL_OFFSET.toMillis() / 2) {
                return reader;
            }
        }
        return null;
    }

    /** The command that prints the time, with these additions to its environment. */
    public List<String> command(Map<String, String> environment) {
        List<String> command = new ArrayList<>(List.of("env"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(words);
        return command;
    }

    /** Every time in the output of such commands, in milliseconds since 1970. */
    public static List<Long> millis(String output) {
        List<Long> times = new ArrayList<>();
        for (Matcher time = TIME.matcher(output); time.find(); ) {
            long fraction = time.group(2) != null
                    ? Long.parseLong(time.group(2)) / 1_000_000
                    : Long.parseLong(time.group(3)) / 1_000;
            times.add(Long.parseLong(time.group(1)) * 1_000 + fraction);
        }
        return times;
    }
}
