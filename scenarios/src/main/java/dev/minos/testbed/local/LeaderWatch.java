package dev.minos.testbed.local;

import dev.minos.fault.internal.support.Threads;
import dev.minos.system.NodeStatus;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Says who leads whenever that changes. A thread of its own. */
final class LeaderWatch implements AutoCloseable {
    private static final long PERIOD_MILLIS = 300;

    private final SystemUnderTest system;
    private final Consumer<String> tell;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("minos-leader-watch"));
    private @Nullable String said;

    LeaderWatch(SystemUnderTest system, Consumer<String> tell) {
        this.system = system;
        this.tell = tell;
    }

    void start() {
        timer.scheduleWithFixedDelay(this::look, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        String leader = system.cluster().leader();
        String now;
        try {
            NodeStatus status = leader == null ? null : system.status(leader);
            now = status == null ? "no leader" : leader + " leads, term " + status.term();
        } catch (IOException leftMeanwhile) {
            return;
        }
        if (!now.equals(said)) {
            said = now;
            tell.accept(now);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
