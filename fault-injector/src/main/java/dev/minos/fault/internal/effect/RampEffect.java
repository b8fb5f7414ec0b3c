package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;

/** Small delays, one on top of the other, so that every network which can delay can do it. Proven as their sum would be. */
public final class RampEffect extends LinkEffect {
    private static final Duration STEP = Duration.ofMillis(100);

    private final Duration delay;
    private final Duration rise;
    private final Deque<Network.Rule> steps = new ArrayDeque<>();

    public RampEffect(Network network, SortedSet<Link> links, Duration delay, Duration rise)
            throws CannotInjectException {
        // This rule is never imposed: the probes look whether the links are as slow as all active rules say.
        super(network, links, new Trouble.Delay(delay, Duration.ZERO));
        this.delay = delay;
        this.rise = rise;
    }

    /** Where a step takes longer than its time, the rise does, too: larger steps would be the silence that it avoids. */
    @Override
    public void install() throws IOException {
        long count = Math.max(1, rise.dividedBy(STEP));
        long begun = System.nanoTime();
        for (long step = 1; step <= count; step++) {
            long due = begun + rise.toNanos() * step / count;
            if (!Waiting.closelyUntil(() -> System.nanoTime() - due >= 0, rise)) {
                throw new InterruptedIOException("interrupted while raising the delay");
            }
            long moreNanos = delay.toNanos() * step / count - delay.toNanos() * (step - 1) / count;
            steps.push(new Network.Rule(links(), new Trouble.Delay(Duration.ofNanos(moreNanos), Duration.ZERO)));
            network.impose(steps.element());
        }
    }

    @Override
    public void undo() throws IOException {
        while (!steps.isEmpty()) {
            network.lift(steps.element());
            steps.pop();
        }
    }
}
