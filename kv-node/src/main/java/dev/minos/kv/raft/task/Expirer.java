package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.LeaseState;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.state.LogTime;
import dev.minos.kv.support.Daemons;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * On the leader of a group, proposes that keys whose time is over go. They go when that is applied, so every replica
 * sees them go at the same place of the log, and no replica's clock matters for what is read.
 *
 * <p>A lease that is overdue before its leader has committed promptly for one time to live gets a grace period instead,
 * since its holder may have been unable to renew it. The store records that, and a lease gets no second one until its holder
 * has renewed it, so neither repeated elections nor slow disks can keep it alive.
 *
 * <p>A node that restarts continues from the time of its last entry, so an idle leader logs its time while there are deadlines.
 */
public final class Expirer extends Chore {
    private static final Duration PERIOD = Duration.ofMillis(250);
    /** A renewal that waits for this long loses much of the shortest lease. */
    private static final Duration SLOW_COMMIT = Duration.ofMillis(800);
    /** Between two looks. A pause of the process delays renewals as a slow commit does, and need not cause an election. */
    private static final Duration STALL = PERIOD.plus(SLOW_COMMIT);

    /** As many as one {@link Command.Expire} removes. */
    private static final int LEASES_AT_ONCE = 1000;
    /** Each is a log entry that a small write may have to wait for. */
    private static final int GRACES_AT_ONCE = 32;

    /** The time is logged after a tenth of what is left until the next deadline, within these bounds. */
    private static final long SHORTEST_SILENCE_MILLIS = 1000;

    private static final long LONGEST_SILENCE_MILLIS = 60_000;

    private final List<KvGroup> groups;
    private final Map<KvGroup, CompletableFuture<?>> proposed = new HashMap<>();
    private final Map<KvGroup, Tenure> tenures = new HashMap<>();
    private final Map<KvGroup, Long> lastApplied = new HashMap<>();
    private volatile long lookedNanos = System.nanoTime();

    /** Since when this node has served as the leader without a break, by the clock of the log. */
    private record Tenure(long term, long sinceMillis) {}

    public Expirer(List<KvGroup> groups) {
        super("minos-expirer", PERIOD);
        this.groups = groups;
    }

    @Override
    protected void look() {
        if (System.nanoTime() - lookedNanos > STALL.toNanos()) {
            tenures.clear();
        }
        lookedNanos = System.nanoTime();
        groups.forEach(this::look);
    }

    private void look(KvGroup group) {
        long term = group.term();
        if (!group.leads()) {
            // A leader whose own lease has lapsed refuses renewals, and may recover in the same term.
            tenures.remove(group);
            return;
        }
        long applied = group.appliedIndex();
        boolean standsStill = Objects.equals(lastApplied.put(group, applied), applied);
        Duration pending = group.delays().pending();
        if (pending.compareTo(SLOW_COMMIT) >= 0) {
            tenures.remove(group);
            if (standsStill) {
                return; // A grace period would run out while it waits in the log.
            }
        }
        LogTime now = group.clock().now();
        Tenure tenure = tenures.merge(
                group, new Tenure(term, now.millis()), (known, next) -> known.term() == term ? known : next);
        CompletableFuture<?> last = proposed.get(group);
        if (last == null || last.isDone()) {
            // An expiry must not pass the time of a waiting entry, or it could end a lock delay that the entry has yet
            // to
            // begin. Should it fail, the next look proposes it again: applied twice it does nothing more.
            CompletableFuture<?> expiry = expire(group, tenure, now.millis() - pending.toMillis());
            boolean logsTime = expiry.isDone() && Objects.requireNonNull(group.read(store -> isTimeDue(store, now)));
            proposed.put(group, logsTime ? group.write(new Command.Barrier()) : expiry);
        }
    }

    /** Whether the last entry's time is too old, or tells followers a wrong wall clock. */
    static boolean isTimeDue(Store store, LogTime now) {
        LogTime last = store.time();
        long next = store.nextExpiryMillis();
        long silence = Math.max(SHORTEST_SILENCE_MILLIS, Math.min((next - now.millis()) / 10, LONGEST_SILENCE_MILLIS));
        return next != Change.NEVER
                && (last == null
                        || last.wallAheadMillis() != now.wallAheadMillis()
                        || now.millis() - last.millis() >= silence);
    }

    /** Done when nothing more is due. An entry removes a bounded number of keys, and more may have come due together. */
    private CompletableFuture<?> expire(KvGroup group, Tenure tenure, long nowMillis) {
        boolean isCurrent =
                group.leads() && group.term() == tenure.term() && System.nanoTime() - lookedNanos <= STALL.toNanos();
        List<Command> commands = isCurrent
                ? Objects.requireNonNull(group.read(store -> due(store, tenure.sinceMillis(), nowMillis)))
                : List.of();
        return commands.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.allOf(commands.stream().map(group::write).toArray(CompletableFuture<?>[]::new))
                        .thenComposeAsync(done -> expire(group, tenure, nowMillis), Daemons.BLOCKING);
    }

    /** What a leader since that moment proposes next; nothing if nothing is due. */
    static List<Command> due(Store store, long sinceMillis, long nowMillis) {
        long next = store.nextExpiryMillis();
        if (next == Change.NEVER || next > nowMillis) {
            return List.of();
        }
        List<LeaseState> overdue = store.overdueLeases(nowMillis, LEASES_AT_ONCE);
        List<Command> graces = overdue.stream()
                .filter(lease -> sinceMillis + lease.ttlMillis() > nowMillis && !store.hadGrace(lease))
                .limit(GRACES_AT_ONCE)
                .<Command>map(lease -> new Command.Grace(lease.id(), sinceMillis))
                .toList();
        if (!graces.isEmpty()) {
            return graces;
        }
        // Not beyond the leases that were examined.
        return List.of(new Command.Expire(
                overdue.size() < LEASES_AT_ONCE
                        ? nowMillis
                        : overdue.get(LEASES_AT_ONCE - 1).expiresMillis()));
    }
}
