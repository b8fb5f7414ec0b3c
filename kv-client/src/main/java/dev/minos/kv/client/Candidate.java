package dev.minos.kv.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One contender for the key of a lock or an election. The client that creates that key holds it, in every release, so
 * the queue decides only whose turn it is to try. One thread.
 *
 * <p>A waiter has a ticket, which is a key attached to its lease. Tickets are ordered by version, and then by key. A waiter
 * watches the ticket before its own, and the first one watches the contended key. One transaction exchanges the ticket for that
 * key, so an acquisition takes four log entries with the grant and the release.
 *
 * <p>Tickets lie beside the key, so that a token for its folder covers them and a watch of the key does not. If the token
 * forbids that, they lie below the key. A contender whose ticket the cluster refuses waits without one.
 */
final class Candidate implements AutoCloseable {
    private static final Comparator<Entry> ORDER =
            Comparator.comparingLong(Entry::version).thenComparing(Entry::key);

    private final KvClient client;
    private final String name;
    private final Bytes key;
    private final Bytes value;
    private final Duration ttl;
    /** The prefix of the tickets; null if this contender cannot have one. */
    private @Nullable String queue;

    private @Nullable SharedLease lease;
    private @Nullable Bytes ticket;
    private boolean isFirst;
    private Bytes awaited;

    Candidate(KvClient client, String name, String value, Duration ttl) {
        this.client = client;
        this.name = name;
        this.key = Bytes.of(name);
        this.value = Bytes.of(value);
        this.ttl = ttl;
        this.awaited = key;
        this.queue = queueIn(name.substring(0, name.lastIndexOf('/') + 1));
    }

    /** The tag puts the tickets into the Raft group of the key. */
    private String queueIn(String folder) {
        String tag = name.contains("{") ? "" : "{" + name + "}";
        return folder + ".queue" + tag + "/" + name.substring(name.lastIndexOf('/') + 1) + "/";
    }

    /** The key that must go before another attempt can succeed. */
    Bytes awaited() {
        return awaited;
    }

    boolean hasLostItsPlace() {
        return lease != null && !lease.isHeld();
    }

    /**
     * Takes the key if it is this contender's turn, and otherwise a place in the queue.
     *
     * @param mayWait says whether a place is still of use
     */
    Optional<Leadership> attempt(BooleanSupplier mayWait) {
        try {
            while (true) {
                if (hasLostItsPlace()) {
                    close();
                }
                Bytes ahead = isFirst ? null : ahead();
                isFirst = ahead == null && ticket != null;
                awaited = ahead == null ? key : ahead;
                boolean isFree =
                        ahead == null && client.get(key, Level.CONSISTENT).isEmpty();
                boolean needsPlace = ticket == null && queue != null && mayWait.getAsBoolean();
                if (!isFree && !needsPlace) {
                    return Optional.empty();
                }
                Optional<Leadership> won = write(isFree ? Compare.absent(key) : null);
                if (won.isPresent()) {
                    return won;
                }
            }
        } catch (UnknownOutcomeException e) {
            // Whatever took effect ends with the lease.
            close();
            throw new UnavailableException("not elected: " + e.getMessage());
        }
    }

    /** Returns the ticket before this contender's own, or the last one if it has none; null if there is no such ticket. */
    private @Nullable Bytes ahead() {
        List<Entry> tickets = tickets();
        int place = tickets.stream().map(Entry::key).toList().indexOf(ticket);
        if (place < 0) {
            ticket = null;
            place = tickets.size();
        }
        return place == 0 ? null : tickets.get(place - 1).key();
    }

    private List<Entry> tickets() {
        List<Entry> tickets = new ArrayList<>();
        try {
            if (queue != null) {
                client.list(Bytes.of(queue), Level.CONSISTENT).forEach(tickets::add);
            }
        } catch (RequestRefusedException e) {
            String below = queueIn(name + "/");
            queue = below.equals(queue) ? null : below;
            return tickets();
        }
        // Any client can write a key there, but only one with a lease is certain to go.
        return tickets.stream()
                .filter(entry -> entry.lease() != 0)
                .sorted(ORDER)
                .toList();
    }

    /** @param free the condition for taking the key; null to take only a ticket */
    private Optional<Leadership> write(@Nullable Compare free) {
        SharedLease own = lease == null ? client.holdLease(ttl, key) : lease;
        lease = own;
        Bytes next = queue == null ? null : Bytes.of(queue + own.id());
        Op[] enqueue = next == null || ticket != null
                ? new Op[0]
                : new Op[] {Op.put(next, Bytes.EMPTY).withLease(own.id())};
        Txn txn = free == null
                ? Txn.of(enqueue)
                : Txn.when(free).then(Op.put(key, value).withLease(own.id())).otherwise(enqueue);
        try {
            TxnResult result = client.txn(ticket == null ? txn : txn.then(Op.delete(ticket)));
            if (free != null && result.succeeded()) {
                return Optional.of(lead(own, result.version()));
            }
            ticket = next;
        } catch (RequestRefusedException e) {
            if (e.error().equals("lease_not_found")) {
                close();
                throw new UnavailableException("not elected: " + e.getMessage());
            }
            if (enqueue.length == 0) {
                throw e;
            }
            // The ticket is too long, or braces in the name have put it into another group.
            queue = null;
        }
        return Optional.empty();
    }

    private Leadership lead(SharedLease own, long token) {
        if (!own.isHeld()) {
            close();
            throw new UnavailableException("the leadership expired before the response arrived");
        }
        // A lease lives on when its key is overwritten or removed, and another candidate may then be elected.
        Leases leases = client.context().leases;
        own.renewal()
                .requireToo(() -> leases.read(key)
                        .thenApply(entry -> entry.isPresent() && entry.get().version() == token));
        lease = null;
        return new Leadership(key, token, own);
    }

    /** Leaves the queue. A further attempt begins at its end. */
    @Override
    public void close() {
        if (lease != null) {
            lease.close();
        }
        lease = null;
        ticket = null;
        isFirst = false;
    }
}
