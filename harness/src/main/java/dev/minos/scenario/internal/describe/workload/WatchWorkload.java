package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.History;
import dev.minos.scenario.Window;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.internal.describe.promise.Timeliness;
import dev.minos.scenario.internal.describe.promise.WatchPromise;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Watches: every change once and in order, across broken connections, other nodes, leaders and snapshots.
 *
 * <p>Some clients write and delete keys behind the prefix {@code w.}, each value once, under an {@code Idempotency-Key} until the
 * store has decided: a write that is applied twice shows as two events. Others watch. A watcher begins at the begin of
 * the log, goes on behind the last thing it was told, changes to another node when its connection breaks, and now and
 * then without need. When a node says that what comes next is forgotten (410), that is recorded; the watcher lists the keys
 * and goes on as a new one.
 *
 * <p>What was told in a fraction of a second is one operation, {@code watch} in mode {@code watch}: its argument is
 * the cursor from which it went on, its result the list of {@code [kind, key, value, version]}. At the end a last key is
 * written; whoever has been told of it has been told of everything before. Judged by {@link WatchPromise}.
 */
public final class WatchWorkload implements WorkloadProvider, Range.Declared {
    static final String PREFIX = "w.";
    private static final String MAX_SILENCE = "max-silence";
    private static final String STICKY = "sticky";

    @Override
    public List<Range> ranges() {
        return List.of(new Range("keys", 1, 10, 500), new Range("delete", 0, 20, 70), new Range(STICKY, 0, 70, 100));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        Duration maxSilence = settings.duration(MAX_SILENCE, Duration.ZERO);
        int sticky = settings.number(STICKY, 0, 0);
        if (sticky > 100) {
            throw settings.mistake(STICKY, "'sticky' is " + sticky + ", expected a percentage from 0 to 100.");
        }
        WorkloadDefinition watch = new WorkloadDefinition(
                        "watch", "Watches that must deliver every change exactly once and in order.")
                .generator(List.of("write"), List.of("delete", "watch"))
                .clients(run -> new WatchClients(run, sticky, !maxSilence.isZero()))
                .state((history, workload) -> RangeState.of(history))
                .guarantee(
                        WatchPromise.WATCH,
                        "delivers every change exactly once and in order, and no change that did not happen",
                        (history, context) -> WatchPromise.check(history))
                .untested(WatchWorkload::untested)
                .paddedValues()
                .freshKeys()
                .needs(Capability.WATCH, Capability.RANGE)
                .setting(STICKY, sticky)
                .setting(MAX_SILENCE, maxSilence);
        if (!maxSilence.isZero()) {
            watch.guarantee(
                    Timeliness.NAME,
                    "requires a watch to deliver a write soon, or to end",
                    (history, context) -> Timeliness.check(history, WatchPromise.WATCH, maxSilence));
        }
        return watch;
    }

    /**
     * Returns why the run did not test watches, or null. A watch is silent where nothing changes, and where nothing
     * works.
     */
    private static @Nullable String untested(History history, List<Window> windows) {
        boolean served = windows.stream().anyMatch(window -> window.left() == Window.Left.A_SERVING_MAJORITY);
        boolean told = IntStream.range(0, history.size())
                .filter(i -> WatchPromise.tells(history, i))
                .anyMatch(i -> windows.stream()
                        .anyMatch(window -> history.invokedNanos(i) >= window.fromNanos()
                                && history.completedNanos(i) <= window.toNanos()));
        return served && !told ? "no watcher received a change while a fault was active" : null;
    }
}
