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

/** One directed link: what is wrong with it now, and the connections that use it. Owned by the loop's thread. */
public final class LinkState {
    /** Safe to read from every thread. */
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

    /** Whether no byte may be delivered over the link now. */
    boolean isBlocked() {
        return treatment.cut() || treatment.stalled();
    }

    boolean isResetting() {
        return resetting;
    }

    /** Whether bytes may be handed on as soon as they are read. */
    boolean isPlain() {
        return !isBlocked() && treatment.delayNanos() == 0 && treatment.bytesPerSecond() == 0;
    }

    /** When a byte that is read now is due at the other end. */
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

    /** How many of the bytes may cross now; a bucket that holds a tenth of a second at most. */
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

    /** When so many bytes, or at least one, may cross. */
    long allowedAtNanos(int wanted) {
        double missing = Math.max(1, Math.min(wanted, treatment.bytesPerSecond() / 20.0)) - allowance;
        return System.nanoTime() + Math.max(100_000, (long) (missing / treatment.bytesPerSecond() * 1e9));
    }
}
