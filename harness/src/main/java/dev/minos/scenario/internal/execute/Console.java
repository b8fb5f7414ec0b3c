package dev.minos.scenario.internal.execute;

import dev.minos.fault.internal.support.Threads;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.text.WordUtils;
import org.jspecify.annotations.Nullable;

/**
 * Where a command speaks to people. On a terminal, its status is one line that is rewritten. In a pipe, a few words of
 * the status fill each long silence, all on one line. The class is thread-safe.
 */
public final class Console implements AutoCloseable {
    public static final int COLUMNS = 100;

    private static final String CLEAR = "\r\033[K";
    private static final long TICK_MILLIS = 250;
    private static final long LONGEST_SILENCE_NANOS = Duration.ofSeconds(9).toNanos();

    private final PrintWriter out;
    private final boolean isTerminal;
    private final UnaryOperator<String> mask;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("progress"));
    private volatile @Nullable Supplier<Status> status;
    private long spokenNanos = System.nanoTime();
    private boolean hasAlerted;

    /** The width of the status at the cursor. */
    private int column;

    /** @param brief a few words for a pipe, such as the time that is left */
    public record Status(String line, String brief) {}

    /** @param mask removes secrets, which a line break would hide from a later mask */
    public Console(PrintWriter out, boolean isTerminal, UnaryOperator<String> mask) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.mask = mask;
    }

    public static Console silent() {
        return new Console(new PrintWriter(Writer.nullWriter()), false, text -> text);
    }

    /** Shows the status from now on, until the console is closed. */
    public Console live() {
        Future<?> ignored = timer.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        return this;
    }

    /** @param current is called on the console's thread */
    public void show(Supplier<Status> current) {
        status = current;
    }

    public void show(String activity) {
        show(() -> new Status(activity, activity));
    }

    private void tick() {
        Supplier<Status> current = status;
        if (current != null) {
            draw(current.get());
        }
    }

    private synchronized void draw(Status now) {
        if (status == null) {
            return;
        }
        if (isTerminal) {
            // A line that wrapped would stay on the screen.
            out.print(CLEAR + "\033[?7l" + plain(now.line()) + "\033[?7h");
            column = COLUMNS;
        } else if (System.nanoTime() - spokenNanos > LONGEST_SILENCE_NANOS) {
            String words = " ... " + plain(now.brief());
            if (column + words.length() > COLUMNS) {
                endStatus();
            }
            out.print(words);
            column += words.length();
            spokenNanos = System.nanoTime();
        }
        out.flush();
    }

    private void endStatus() {
        if (column > 0) {
            out.print(isTerminal ? CLEAR : System.lineSeparator());
            column = 0;
        }
    }

    /** Prints a line that must stay whole, such as one with a path or a command. */
    public void line(String text) {
        print(plain(text));
    }

    /** Prints text within the columns. Its further lines are indented. */
    public void say(String text) {
        say("", text);
    }

    /** Prints text beside a label, which may have colours. */
    public void say(String label, String text) {
        print(wrapped(label, plain(text)));
    }

    /** Prints the first warning of a failure that comes before its verdict, and no later one. */
    public synchronized void alert(String text) {
        if (!hasAlerted) {
            say(text);
        }
        hasAlerted = true;
    }

    /** Breaks text at spaces. Its further lines begin below its first word, or indented if there is no label. */
    public static String wrapped(String label, String text) {
        int width = label.replaceAll("\033\\[\\d+m", "").length();
        String indent = " ".repeat(Math.max(2, width));
        String lines = text.lines()
                .map(line -> wrapped(line, COLUMNS - indent.length()))
                .collect(Collectors.joining("\n"));
        return (label + lines.replace("\n", "\n" + indent)).stripTrailing();
    }

    private static String wrapped(String line, int width) {
        String indent = " ".repeat(Math.min(line.length() - line.stripLeading().length(), width / 2));
        return indent + WordUtils.wrap(line.strip(), width - indent.length(), "\n" + indent, false);
    }

    /** Text from a store or a journal must not move the cursor. */
    private String plain(String text) {
        return mask.apply(text).replace("\t", "    ").replaceAll("[\\p{Cntrl}&&[^\\n]]", "?");
    }

    private synchronized void print(String text) {
        endStatus();
        out.println(text);
        out.flush();
        spokenNanos = System.nanoTime();
    }

    /** Ends the status. Lines can still be printed. */
    @Override
    public synchronized void close() {
        status = null;
        timer.shutdownNow();
        endStatus();
        out.flush();
    }
}
