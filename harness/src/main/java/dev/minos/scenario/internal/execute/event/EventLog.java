package dev.minos.scenario.internal.execute.event;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.language.SnapshotReceipts;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.DiskCall;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.NthFile;
import dev.minos.scenario.internal.record.log.LogTemplates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records events and fires the triggers that wait for them. The class is thread-safe. */
final class EventLog {
    /** A burst of snapshot lines or file operations is recorded at this interval. */
    private static final long BURST_NANOS = Duration.ofMillis(250).toNanos();

    private static final int DETAIL_LENGTH = 200;

    private final Consumer<ObjectNode> out;
    private final LongSupplier clock;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final Map<String, Long> recordedNanos = new ConcurrentHashMap<>();

    EventLog(Consumer<ObjectNode> out, LongSupplier clock) {
        this.out = out;
        this.clock = clock;
    }

    long nanos() {
        return clock.getAsLong();
    }

    Events.Watch watch(Trigger trigger) {
        Watch watch = new Watch(trigger);
        watches.add(watch);
        return watch;
    }

    /** Returns whether a trigger is waiting for one of these events. */
    boolean awaits(Set<Event> events) {
        return watches.stream().anyMatch(watch -> watch.node.get() == null && events.contains(watch.trigger.event()));
    }

    /** Records the start of an event that lasts until {@link #ended}. */
    void began(Event event, String node, String detail) {
        ObjectNode line = line(event, node, detail).put("phase", "began");
        fire(event, node, detail, null);
        out.accept(line);
    }

    void ended(Event event, String node) {
        out.accept(line(event, node, "").put("phase", "ended"));
    }

    /**
     * Records an event without a known end. Log lines, steps and fsyncs are recorded only if they fire a trigger.
     *
     * @return whether a fault that it triggered without a delay has yet to strike
     */
    BooleanSupplier happened(Event event, String node, String detail) {
        return happened(event, node, detail, null);
    }

    private BooleanSupplier happened(Event event, String node, String detail, @Nullable DiskCall call) {
        long nanos = nanos();
        List<Watch> fired = fire(event, node, detail, call);
        boolean isRoutine = event == Event.LOG
                || (event == Event.FILE && (detail.startsWith("fsync ") || detail.startsWith(FileStep.BEFORE)));
        if (!fired.isEmpty() || event == Event.NEW_LEADER || (!isRoutine && isDue(event, node, detail, nanos))) {
            out.accept(line(event, node, detail).put("time", nanos));
        }
        return () -> fired.stream().anyMatch(watch -> watch.trigger.delay().isZero() && watches.contains(watch));
    }

    /**
     * Records a disk call that has yet to take effect. The result tells whether a fault that the call triggered without
     * a delay has yet to strike.
     */
    BooleanSupplier called(String node, DiskCall call) {
        return happened(Event.FILE, node, FileStep.BEFORE + call.step().text(), call);
    }

    private boolean isDue(Event event, String node, String detail, long nanos) {
        String source = event + " " + node + " " + SnapshotReceipts.isReceipt(detail);
        return recordedNanos.merge(source, nanos, (last, now) -> now - last < BURST_NANOS ? last : now) == nanos;
    }

    private List<Watch> fire(Event event, String node, String detail, @Nullable DiskCall call) {
        return watches.isEmpty()
                ? List.of()
                : watches.stream()
                        .filter(watch -> watch.fires(event, node, detail, call))
                        .toList();
    }

    private ObjectNode line(Event event, String node, String detail) {
        ObjectNode line = JsonNodeFactory.instance
                .objectNode()
                .put("time", nanos())
                .put("event", event.text())
                .put("node", node);
        return detail.isEmpty() ? line : line.put("detail", LogTemplates.shortened(detail, DETAIL_LENGTH));
    }

    private final class Watch implements Events.Watch {
        private final Trigger trigger;
        private final Predicate<String> matcher;
        private final AtomicReference<@Nullable String> node = new AtomicReference<>();
        private final CountDownLatch fired = new CountDownLatch(1);
        private final long armedNanos = System.nanoTime();
        private final @Nullable NthFile nth;
        private final FileNumbers files;

        Watch(Trigger trigger) {
            this.trigger = trigger;
            this.matcher = trigger.matcher();
            this.nth = NthFile.parse(trigger.argument()).orElse(null);
            this.files = new FileNumbers(nth == null ? 0 : nth.number());
        }

        private boolean isInFile(String at, DiskCall call) {
            return nth == null
                    || ((!nth.sinceRestart() || call.processNanos() - armedNanos > 0)
                            && files.next(at, call) == nth.number());
        }

        boolean fires(Event event, String at, String detail, @Nullable DiskCall call) {
            boolean isFirst = event == trigger.event()
                    && node.get() == null
                    && matcher.test(detail)
                    && (call == null || isInFile(at, call))
                    && node.compareAndSet(null, at);
            if (isFirst) {
                fired.countDown();
            }
            return isFirst;
        }

        @Override
        public @Nullable String await(Duration patience) {
            try {
                return fired.await(patience.toNanos(), TimeUnit.NANOSECONDS) ? node.get() : null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return null;
            }
        }

        @Override
        public void close() {
            watches.remove(this);
        }
    }
}
