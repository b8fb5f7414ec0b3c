package dev.minos.system.internal.maelstrom;

/**
 * How many messages were sent, as Maelstrom counts them: each once, whether it arrived, was dropped or was duplicated.
 *
 * @param clients those whose {@code src} or {@code dest} names a client, {@code init} and forwarded requests included
 * @param servers all others: between nodes, from a node to itself, and to and from services
 */
public record MessageCounts(long clients, long servers) {
    public long all() {
        return clients + servers;
    }
}
