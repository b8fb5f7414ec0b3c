package dev.minos.cli.check;

import dev.minos.fault.internal.support.Threads;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One line on a terminal that says how far the check of a file is. It appears only once the file has taken half a second,
 * and is erased before anything else is printed. Safe for use by many threads.
 */
public final class CheckProgress implements AutoCloseable {
    private static final long QUIET_NANOS = Duration.ofMillis(500).toNanos();
    private static final long TICK_MILLIS = 200;
    private static final int NAME_LENGTH = 30;
    private static final String ERASE = "\r\033[K";
    /** A line that wrapped in a narrow window could not be erased. */
    private static final String WRAP_OFF = "\033[?7l";

    private static final String WRAP_ON = "\033[?7h";

    private final PrintWriter out;
    private final LongSupplier nanoTime;
    private @Nullable ScheduledExecutorService ticker;
    /** Null between files. */
    private @Nullable String file;

    private long startNanos;
    private Step step = new Step("", Unit.NONE, 0);
    private boolean shown;

    private enum Unit {
        NONE,
        BYTES,
        KEYS
    }

    /** Readers and checkers report to their step without taking a lock. */
    private static final class Step {
        final String activity;
        final Unit unit;
        final long total;
        volatile long done;

        Step(String activity, Unit unit, long total) {
            this.activity = activity;
            this.unit = unit;
            this.total = total;
        }

        String text() {
            if (unit == Unit.BYTES && total > 0) {
                return String.format(
                        Locale.ROOT, "%s, %d%% of %.1f MB", activity, Math.min(100, 100 * done / total), total / 1e6);
            }
            return unit == Unit.KEYS && total > 1
                    ? String.format(Locale.ROOT, "%s, %,d of %,d keys", activity, done, total)
                    : activity;
        }
    }

    /** Draws only when {@link #tick} is called. */
    CheckProgress(PrintWriter out, LongSupplier nanoTime) {
        this.out = out;
        this.nanoTime = nanoTime;
    }

    /** Prints nothing. */
    public static CheckProgress none() {
        return new CheckProgress(new PrintWriter(Writer.nullWriter()), () -> 0);
    }

    public static CheckProgress on(PrintWriter terminal) {
        CheckProgress progress = new CheckProgress(terminal, System::nanoTime);
        progress.startTicking();
        return progress;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the executor
    private synchronized void startTicking() {
        ticker = Executors.newSingleThreadScheduledExecutor(Threads.named("check-progress"));
        ticker.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Starts on file {@code number} of {@code files}, counted from 1. */
    synchronized void begin(Path path, int number, int files) {
        String name = path.toString().replaceAll("\\p{Cc}", "?");
        file = (files > 1 ? "[" + number + "/" + files + "] " : "")
                + (name.length() > NAME_LENGTH ? "..." + name.substring(name.length() - NAME_LENGTH + 3) : name);
        startNanos = nanoTime.getAsLong();
        doing("reading");
    }

    /** Returns the receiver of the number of bytes read so far. */
    synchronized LongConsumer reading(long totalBytes) {
        Step reading = new Step("reading", Unit.BYTES, totalBytes);
        step = reading;
        return bytes -> reading.done = bytes;
    }

    /** Returns the receiver of the number of keys decided so far. */
    synchronized IntConsumer checking(@Nullable String mode, int totalKeys) {
        String activity = mode == null ? "checking" : "checking " + mode.replaceAll("\\p{Cc}", "?");
        Step checking = new Step(activity, Unit.KEYS, totalKeys);
        step = checking;
        return keys -> checking.done = keys;
    }

    /** A step whose length is not known. */
    synchronized void doing(String activity) {
        step = new Step(activity, Unit.NONE, 0);
    }

    synchronized void tick() {
        long nanos = nanoTime.getAsLong() - startNanos;
        if (file != null && nanos >= QUIET_NANOS) {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(nanos);
            out.print(ERASE + WRAP_OFF + file + ": " + step.text() + " (" + seconds + " s)" + WRAP_ON);
            out.flush();
            shown = true;
        }
    }

    /** Erases the line; nothing more is drawn until the next file begins. */
    synchronized void end() {
        file = null;
        if (shown) {
            out.print(ERASE);
            out.flush();
            shown = false;
        }
    }

    @Override
    public synchronized void close() {
        end();
        if (ticker != null) {
            ticker.shutdown();
        }
    }
}
