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
 * The counts of the clients' operations, in the whole run and during each fault. A run without requests or without
 * responses must not pass.
 *
 * @param whole the counts by read mode and {@code write}, without the final reads
 */
public record Traffic(Map<String, Window.Counts> whole, List<Window> windows) {
    /** The fewest bytes that replicating a write can take: a key and a value, sent to one node. */
    private static final long LEAST_BYTES_OF_A_WRITE = 8;

    public Traffic {
        whole = Collections.unmodifiableMap(new LinkedHashMap<>(whole));
        windows = List.copyOf(windows);
    }

    /**
     * Returns the traffic {@linkplain #stoppedAt(long) cut off} at the violation that ended the run, if one did. A
     * violation may be seen before a new leader has responded to any client.
     */
    public Traffic until(OnlineResult.@Nullable Stop stop) {
        return stop == null ? this : stoppedAt(stop.nanos());
    }

    /**
     * Returns the traffic of a run that was ended at this moment. The store need not have served during a fault that
     * was cut short.
     */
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
     * Returns why the link faults have shown nothing, or null. An acknowledged write must have been replicated, so its
     * bytes must have crossed the links.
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
