package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.FakeClock;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.clock.ClockControl;
import dev.minos.fault.internal.language.Warp;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Wrong clocks, proven by a process under the same clock that tells the time, and by the library in the node's own
 * memory map. Healing sets the clock right at once, which is one more jump.
 */
public final class ClockEffect extends NodeEffect {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Warp warp;
    private final Function<FakeClock, ClockControl> controls;
    private final SortedMap<String, ClockControl> clocks = new TreeMap<>();
    private volatile boolean inForce = true;
    private volatile @Nullable IOException failure;
    private @Nullable Thread setter;

    public ClockEffect(Cluster cluster, Warp warp, List<String> nodes, Function<FakeClock, ClockControl> controls)
            throws CannotInjectException {
        super(cluster, nodes);
        this.warp = warp;
        this.controls = controls;
        for (String node : nodes) {
            if (cluster.clock(node) == null) {
                throw new CannotInjectException(cluster.clockObstacle(node));
            }
        }
    }

    /** Whether one of its running nodes does not take its time from the clock that it was given. */
    public boolean isBypassed() throws IOException {
        for (String node : aimedAt) {
            FakeClock fake = cluster.clock(node);
            NodeProcess process = cluster.process(node);
            // A process that has ended has no memory map.
            if (fake != null && process.isAlive() && !controls.apply(fake).rules(process.pid()) && process.isAlive()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            FakeClock fake = cluster.clock(node);
            ClockControl clock = fake == null ? null : controls.apply(fake);
            if (clock == null || !clock.take(this)) {
                clocks.values().forEach(ClockControl::release);
                clocks.clear();
                throw new CannotInjectException("a clock fault is already active on " + node);
            }
            clocks.put(node, clock);
        }
        setAll(warp.ahead(Duration.ZERO));
        if (!warp.period().isZero()) {
            setter = Threads.start("minos-clock", this::keepSetting);
        }
    }

    private void keepSetting() {
        long start = System.nanoTime();
        try {
            while (inForce) {
                setAll(warp.ahead(Duration.ofNanos(System.nanoTime() - start)));
                LockSupport.parkNanos(warp.period().toNanos() / 2);
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    private void setAll(Duration ahead) throws IOException {
        for (ClockControl clock : clocks.values()) {
            clock.set(ahead);
        }
    }

    @Override
    public Evidence installed() throws IOException {
        return look(this::shows, true);
    }

    @Override
    public void undo() throws IOException {
        inForce = false;
        Thread thread = setter;
        if (thread != null) {
            Threads.join(thread, PATIENCE);
        }
        setAll(Duration.ZERO);
        clocks.values().forEach(ClockControl::release);
    }

    @Override
    public @Nullable String fruitless() {
        IOException failed = failure;
        return failed == null ? null : "could not keep the clock skewed: " + failed.getMessage();
    }

    @Override
    public Evidence undone() throws IOException {
        return look(readings -> mayBeAheadBy(readings.get(readings.size() - 1), Duration.ZERO), false);
    }

    private boolean shows(List<FakeClock.Reading> readings) {
        if (warp instanceof Warp.Jump jump) {
            return mayBeAheadBy(readings.get(readings.size() - 1), jump.offset());
        }
        if (warp instanceof Warp.Strobing strobing) {
            return readings.stream().anyMatch(ClockEffect::isCertainlyAhead)
                    && readings.stream()
                            .anyMatch(reading -> reading.seen() - reading.before()
                                    < strobing.step().toMillis());
        }
        FakeClock.Reading last = readings.get(readings.size() - 1);
        return warp.ahead(Duration.ofDays(1)).isNegative() ? last.seen() < last.before() : isCertainlyAhead(last);
    }

    private static boolean isCertainlyAhead(FakeClock.Reading reading) {
        return reading.seen() > reading.after();
    }

    private static boolean mayBeAheadBy(FakeClock.Reading reading, Duration offset) {
        long corrected = reading.seen() - offset.toMillis();
        return reading.before() - 1 <= corrected && corrected <= reading.after() + 1;
    }

    /** Reads each clock until it proves what it should, or patience is over. */
    private Evidence look(Predicate<List<FakeClock.Reading>> isProof, boolean inNode) throws IOException {
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (String node : clocks.keySet()) {
            ClockControl clock = clocks.get(node);
            List<FakeClock.Reading> readings = new ArrayList<>();
            boolean shown = false;
            while (clock != null && !shown && System.nanoTime() - deadline < 0) {
                readings.add(clock.read());
                shown = isProof.test(readings);
            }
            NodeProcess process = cluster.process(node);
            boolean loaded = !inNode || !process.isAlive() || (clock != null && clock.rules(process.pid()));
            proven &= shown && loaded;
            facts.put(
                    node,
                    readings.isEmpty()
                            ? "not read"
                            : readings.get(readings.size() - 1)
                                    + (loaded
                                            ? ""
                                            : ", but the node does not take its time from libfaketime (Go programs never do)"));
        }
        return new Evidence(proven, facts);
    }
}
