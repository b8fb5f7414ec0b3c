package dev.minos.scenario.internal.judge.service;

import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What clients did, counted: in the whole run, and while each fault was in force. A run in which nothing was asked, or
 * nothing was answered, must not pass for a good one.
 *
 * @param whole by read mode and {@code write}, without the final reads
 */
public record Traffic(Map<String, Window.Counts> whole, List<Window> windows) {
    /** A key and a value, to one node; whatever else is sent with them. */
    private static final long LEAST_BYTES_OF_A_WRITE = 8;

    public Traffic {
        whole = Collections.unmodifiableMap(new LinkedHashMap<>(whole));
        windows = List.copyOf(windows);
    }

    /** The same of a run that a violation ended, if one did: that may be seen before a new leader has answered anybody. */
    public Traffic until(OnlineResult.@Nullable Stop stop) {
        return stop == null ? this : stoppedAt(stop.nanos());
    }

    /** The same of a run that was ended at this moment: a fault that was cut short left no time that a store must use. */
    Traffic stoppedAt(long nanos) {
        return new Traffic(
                whole, windows.stream().map(window -> stoppedAt(window, nanos)).toList());
    }

    private static Window stoppedAt(Window window, long nanos) {
        if (window.left() != Window.Left.A_SERVING_MAJORITY || window.toNanos() < nanos) {
            return window;
        }
        return new Window(
                window.id(),
                window.fault(),
                window.hitsAService(),
                window.fromNanos(),
                window.toNanos(),
                window.traffic(),
                Window.Left.A_MAJORITY,
                window.recovery(),
                window.nodeLocalModes());
    }

    /**
     * Why faults of links have shown nothing, or null: a write that is acknowledged must have gone to other nodes, and so must its
     * bytes.
     */
    public @Nullable String detour(List<FaultSpan> faults, long linkBytes) {
        Window.Counts counts = whole.get(Workload.WRITE);
        long writes = counts == null ? 0 : counts.oks();
        boolean isCut = faults.stream().anyMatch(fault -> !fault.links().isEmpty());
        boolean isCounted = linkBytes != Observed.NOT_COUNTED;
        return !isCut || !isCounted || linkBytes >= writes * LEAST_BYTES_OF_A_WRITE
                ? null
                : "only " + linkBytes + " bytes crossed the links that faults cut, for " + writes
                        + " writes: the nodes communicate by another route (use {peer-http} instead of"
                        + " {http}, or network: namespace), or do not replicate";
    }
}
