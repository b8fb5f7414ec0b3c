package dev.minos.kv.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Elects one leader among the clients that campaign for a name. The name is a key: it holds the leader's value and is
 * attached to the leader's lease, so {@link KvClient#watchKey} follows the election. Candidates queue, and lead in their
 * order. Any thread.
 */
public final class Election {
    private final KvClient client;
    private final String name;

    Election(KvClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** The current leader's value, with its fencing token as the version; empty when there is none. Linearizable. */
    public Optional<Entry> leader() {
        return client.get(name, Level.CONSISTENT);
    }

    /**
     * Waits to become the leader.
     *
     * @param value what observers see, such as this candidate's address
     * @param ttl how long a term outlives a leader that has crashed; several seconds, so that it survives a failover of
     *     the cluster
     * @param patience how long to wait
     * @return empty when another candidate led all the time
     * @throws UnavailableException when the cluster could not be reached at the end of that time
     */
    public Optional<Leadership> campaign(String value, Duration ttl, Duration patience) throws InterruptedException {
        Contention contention = new Contention(client, new Candidate(client, name, value, ttl), patience);
        return contention.acquire(contention::campaign);
    }
}
