package dev.minos.scenario.internal.execute;

import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.RunDisplays.ProgressSources;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.system.NodeStatus;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The progress line of a run. On a terminal it is redrawn four times a second; a log gets a line only when
 * the active faults change.
 */
public final class Progress implements AutoCloseable {
    private static final long TERMINAL_NANOS = Duration.ofMillis(250).toNanos();
    private static final long SUMMARY_NANOS = Duration.ofSeconds(60).toNanos();

    private final String scenario;
    private final Duration expected;
    private final RunState state;
    private final Supplier<Optional<NodeStatus>> leader;
    private final Supplier<@Nullable String> faults;
    private final Supplier<@Nullable String> soFar;
    private final Display display;
    private final Thread thread;
    private volatile boolean closed;
    private boolean hasSeenLeader;
    private long lastOperations;
    private long lastNanos = System.nanoTime();

    /** Where the line goes, and whether it can be redrawn. */
    public record Display(PrintWriter out, boolean terminal) {}

    private Progress(Scenario scenario, RunState state, ProgressSources sources, Display display) {
        this.scenario = scenario.name();
        this.expected = scenario.length();
        this.state = state;
        this.leader = sources.leader();
        this.faults = sources.faults();
        this.soFar = sources.soFar();
        this.display = display;
        this.thread = Threads.daemon("progress", this::show);
    }

    static Progress start(Scenario scenario, RunState state, ProgressSources sources, Display display) {
        Progress progress = new Progress(scenario, state, sources, display);
        progress.thread.start();
        return progress;
    }

    private void show() {
        String lastFault = null;
        long lastSummary = System.nanoTime();
        while (!closed) {
            if (System.nanoTime() - lastSummary > SUMMARY_NANOS) {
                lastSummary = System.nanoTime();
                summarize();
            }
            String fault = faults.get();
            if (display.terminal()) {
                // Without wrapping: what does not fit on the line would stay on the screen.
                display.out().print("\r\033[K\033[?7l" + line() + "\033[?7h");
                display.out().flush();
            } else if (fault != null && !fault.equals(lastFault) && soFar.get() == null) {
                display.out()
                        .printf(
                                Locale.ROOT,
                                "%-16s fault at %d s: %s%n",
                                scenario,
                                state.age().toSeconds(),
                                fault);
            }
            lastFault = fault;
            LockSupport.parkNanos(TERMINAL_NANOS);
        }
    }

    /** Prints the summary of an endless run, once a minute, in a line that stays. */
    private void summarize() {
        String summary = soFar.get();
        if (summary != null) {
            display.out().println((display.terminal() ? "\r\033[K" : "") + summary);
            display.out().flush();
        }
    }

    private String line() {
        long now = System.nanoTime();
        long operations = state.operations();
        long rate = Math.round((operations - lastOperations) * 1e9 / Math.max(1, now - lastNanos));
        lastOperations = operations;
        lastNanos = now;
        long elapsed = state.elapsed().toSeconds();
        String fault = faults.get();
        return String.format(
                Locale.ROOT,
                "%-16s %3d s%s  %6d op/s  %s%s",
                scenario,
                state.age().toSeconds(),
                timeLeft(expected, elapsed),
                rate,
                leaderText(),
                fault == null ? state.phase() : fault);
    }

    /**
     * Returns the time that is left as text. The text is blank once the planned time has passed, because extended steps
     * and the final reads have no known length.
     */
    static String timeLeft(Duration expected, long elapsedSeconds) {
        if (expected.compareTo(Timing.ENDLESS) >= 0) {
            return "";
        }
        long left = expected.toSeconds() - elapsedSeconds;
        String text = String.format(Locale.ROOT, ", %3d s left", Math.max(0, left));
        return left > 0 ? text : " ".repeat(text.length());
    }

    /**
     * Returns the text about the leader. It is empty until a leader has been seen, because the nodes may not have been
     * polled yet, or may not report one.
     */
    private String leaderText() {
        Optional<NodeStatus> current = leader.get();
        hasSeenLeader |= current.isPresent();
        return current.map(status ->
                        "leader " + status.node() + (status.term() > 0 ? " term " + status.term() : "") + "  ")
                .orElse(hasSeenLeader ? "no leader  " : "");
    }

    @Override
    public void close() throws InterruptedException {
        closed = true;
        LockSupport.unpark(thread);
        thread.join(1_000);
        if (display.terminal()) {
            display.out().print("\r\033[K");
            display.out().flush();
        }
    }
}
