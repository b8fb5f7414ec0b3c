package dev.minos.scenario.internal.execute;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.execute.RunDisplays.ProgressSources;
import dev.minos.scenario.internal.execute.client.RunState;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The status of a run, as a {@link Console} shows it. The console's thread calls {@link #get}. */
public final class Progress implements Supplier<Console.Status>, AutoCloseable {
    private static final long SUMMARY_NANOS = Duration.ofSeconds(60).toNanos();
    private static final ProgressSources NO_CLUSTER = new ProgressSources(Optional::empty, () -> null, () -> null);

    private final Scenario scenario;
    private final RunState state;
    private final Console console;
    private volatile ProgressSources sources = NO_CLUSTER;
    private long summarizedNanos = System.nanoTime();

    Progress(Scenario scenario, RunState state, Console console) {
        this.scenario = scenario;
        this.state = state;
        this.console = console;
    }

    /** Also shows the leader and the faults of a cluster, until this is closed. */
    Progress following(ProgressSources cluster) {
        sources = cluster;
        return this;
    }

    @Override
    public Console.Status get() {
        ProgressSources cluster = sources;
        String violation = state.violation();
        if (violation != null && !state.ending()) {
            console.alert(scenario.name() + ": " + violation + "; the run goes on");
        }
        if (System.nanoTime() - summarizedNanos > SUMMARY_NANOS) {
            summarizedNanos = System.nanoTime();
            Optional.ofNullable(cluster.soFar().get()).ifPresent(console::say);
        }
        String left = state.clientsShallStop()
                ? ""
                : timeLeft(scenario.length(), state.elapsed().toSeconds());
        String phase = Objects.requireNonNullElse(cluster.faults().get(), state.phase());
        String line = Stream.of(
                        scenario.name(),
                        phase,
                        left,
                        cluster.leader()
                                .get()
                                .map(status -> status.node() + " leads")
                                .orElse(""),
                        state.operations() == 0 ? "" : Plural.count(state.operations(), "operation"))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("  "));
        return new Console.Status(line, left.isEmpty() ? phase : left);
    }

    /** Returns the time that is left; empty once the planned time has passed, since extended steps have no known length. */
    static String timeLeft(Duration expected, long elapsedSeconds) {
        long left = expected.toSeconds() - elapsedSeconds;
        return left > 0 && expected.compareTo(Timing.ENDLESS) < 0 ? left + " s left" : "";
    }

    @Override
    public void close() {
        sources = NO_CLUSTER;
    }
}
