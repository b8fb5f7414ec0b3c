package dev.minos.fault.internal.proxy;

import dev.minos.fault.internal.language.Treatment;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;

/** The current faults of one directed link, and the connections that use it. Owned by the selector loop's thread. */
public final class LinkState {
    /** The number of bytes that have crossed the link. Any thread may read it. */
    public final LongAdder bytes = new LongAdder();

    private final Random random;
    private final Set<Connection> users = new LinkedHashSet<>();
    private final List<Trouble> troubles = new ArrayList<>();
    private Treatment treatment = Treatment.NONE;
    private boolean resetting;
    private long closeDelayNanos;
    private double allowance;
    private long allowanceNanos;

    public LinkState(Random random) {
        this.random = random;
    }

    public void add(Trouble trouble) throws IOException {
        troubles.add(trouble);
        update();
    }

    public void remove(Trouble trouble) throws IOException {
        troubles.remove(trouble);
        update();
    }

    private void update() throws IOException {
        treatment = Treatment.of(troubles);
        resetting = troubles.stream().anyMatch(Trouble.Reset.class::isInstance);
        closeDelayNanos = 0;
        for (Trouble trouble : troubles) {
            if (trouble instanceof Trouble.SlowClose slow) {
                closeDelayNanos += slow.delay().toNanos();
            }
        }
        allowance = 0;
        allowanceNanos = System.nanoTime();
        for (Connection user : List.copyOf(users)) {
            user.linkChanged();
        }
    }

    void use(Connection connection) {
        users.add(connection);
    }

    void leave(Connection connection) {
        users.remove(connection);
    }

    boolean isCut() {
        return treatment.cut();
    }

    /** Returns whether no byte may be delivered over the link now. */
    boolean isBlocked() {
        return treatment.cut() || treatment.stalled();
    }

    boolean isResetting() {
        return resetting;
    }

    /** Returns whether bytes may be forwarded as soon as they are read. */
    boolean isPlain() {
        return !isBlocked() && treatment.delayNanos() == 0 && treatment.bytesPerSecond() == 0;
    }

    /** Returns when a byte that is read now is due at the other end. */
    long dueNanos() {
        long jitter = treatment.jitterNanos() == 0
                ? 0
                : random.nextLong(-treatment.jitterNanos(), treatment.jitterNanos() + 1);
        return System.nanoTime() + treatment.delayNanos() + jitter;
    }

    long mostDelayNanos() {
        return treatment.delayNanos() + treatment.jitterNanos();
    }

    long closeDelayNanos() {
        return closeDelayNanos;
    }

    /** Returns how many of the bytes may cross now. The token bucket holds at most a tenth of a second's worth. */
    int allowed(int wanted) {
        if (treatment.bytesPerSecond() == 0) {
            return wanted;
        }
        long now = System.nanoTime();
        double most = Math.max(1, treatment.bytesPerSecond() / 10.0);
        allowance = Math.min(most, allowance + treatment.bytesPerSecond() * Durations.seconds(now - allowanceNanos));
        allowanceNanos = now;
        return (int) Math.min(wanted, allowance);
    }

    void spend(int count) {
        bytes.add(count);
        if (treatment.bytesPerSecond() != 0) {
            allowance -= count;
        }
    }

    /** Returns when the throttle lets the next part of these bytes cross, which is at least one byte. */
    long allowedAtNanos(int wanted) {
        double missing = Math.max(1, Math.min(wanted, treatment.bytesPerSecond() / 20.0)) - allowance;
        return System.nanoTime() + Math.max(100_000, (long) (missing / treatment.bytesPerSecond() * 1e9));
    }
}
