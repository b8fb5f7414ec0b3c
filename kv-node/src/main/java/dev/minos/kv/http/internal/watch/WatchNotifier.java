package dev.minos.kv.http.internal.watch;

import dev.minos.kv.raft.KvGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the watchers that wait for entries of one group. They wait here, and not for the group itself, so that who leaves is
 * forgotten at once: in a group that nobody writes to the next entry may never come. Any thread.
 */
final class WatchNotifier {
    private final KvGroup group;
    private final Executor executor;
    /** The index that each waits for. */
    private final Map<Watcher, Long> waiting = new HashMap<>();

    private boolean armed;

    WatchNotifier(KvGroup group, Executor executor) {
        this.group = group;
        this.executor = executor;
    }

    /** Wakes the watcher once the entry with this index is applied. */
    void await(Watcher watcher, long index) {
        synchronized (this) {
            long applied = group.appliedIndex();
            if (applied < index) {
                waiting.put(watcher, index);
                awaitAfter(applied);
                return;
            }
        }
        watcher.wake();
    }

    synchronized void forget(Watcher watcher) {
        waiting.remove(watcher);
    }

    /** @param applied what was seen when nobody who waits was due; an entry since then must be heard of at once */
    private void awaitAfter(long applied) {
        if (!armed && !waiting.isEmpty()) {
            armed = true;
            group.awaitApplied(applied + 1).whenCompleteAsync((done, failure) -> ring(failure), executor);
        }
    }

    private void ring(@Nullable Throwable closed) {
        List<Watcher> called = new ArrayList<>();
        synchronized (this) {
            armed = false;
            long applied = group.appliedIndex();
            waiting.forEach((watcher, index) -> {
                if (closed != null || index <= applied) {
                    called.add(watcher);
                }
            });
            called.forEach(waiting::remove);
            awaitAfter(applied);
        }
        called.forEach(closed == null ? Watcher::wake : Watcher::end);
    }
}
