package dev.minos.kv.raft.internal.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * On the leader of a group, proposes that keys whose time is over go. They go when that is applied, so every replica
 * sees them go at the same place of the log, and no replica's clock matters for what is read.
 */
public final class Expirer extends Chore {
    private static final Duration PERIOD = Duration.ofMillis(250);

    private final List<KvGroup> groups;
    private final InstantSource clock;
    private final Map<KvGroup, CompletableFuture<?>> proposed = new HashMap<>();

    public Expirer(List<KvGroup> groups, InstantSource clock) {
        super("minos-expirer", PERIOD);
        this.groups = groups;
        this.clock = clock;
    }

    @Override
    protected void look() {
        groups.forEach(this::look);
    }

    private void look(KvGroup group) {
        CompletableFuture<?> last = proposed.get(group);
        if (last == null || last.isDone()) {
            // Should it fail, the next look proposes it again: applied twice it does nothing more.
            proposed.put(group, expire(group));
        }
    }

    /** Done when nothing more is due. An entry removes a bounded number of keys, and more may have come due together. */
    private CompletableFuture<?> expire(KvGroup group) {
        Long next = group.leads() ? group.read(store -> store.nextExpiryMillis()) : null;
        long now = clock.millis();
        return next == null || next == Change.NEVER || next > now
                ? CompletableFuture.completedFuture(null)
                : group.write(new Command.Expire(now)).thenComposeAsync(done -> expire(group));
    }
}
