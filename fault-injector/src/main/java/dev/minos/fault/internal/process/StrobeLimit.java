package dev.minos.fault.internal.process;

import dev.minos.fault.Limit;
import dev.minos.fault.NodeProcess;
import java.io.IOException;
import java.time.Duration;

/**
 * A substitute for a CPU quota where no control group can be created: the process is paused for the rest of every 100
 * ms. That is a share of the time on as many CPUs as it has threads, and thus more than a quota would allow.
 */
public final class StrobeLimit implements Limit {
    private static final Duration PERIOD = Duration.ofMillis(100);

    private final NodeProcess process;
    private final int percent;
    private long pid = -1;

    public StrobeLimit(NodeProcess process, int percent) {
        this.process = process;
        this.percent = percent;
    }

    @Override
    public void impose() throws IOException {
        Duration run = PERIOD.multipliedBy(percent).dividedBy(100);
        process.strobe(run, PERIOD.minus(run));
        pid = process.pid();
    }

    @Override
    public void lift() throws IOException {
        // Another process may be strobed by another fault.
        if (process.isStrobed() && process.pid() == pid) {
            process.endStrobe();
        }
    }

    @Override
    public boolean isInForce() {
        return process.isStrobed();
    }

    @Override
    public String describe() {
        return process.isStrobed()
                ? "no cgroup available: the process is paused " + (100 - percent) + "% of the time instead"
                : "is running again";
    }
}
