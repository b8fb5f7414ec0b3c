package dev.minos.drivers.maelstrom;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How many messages were sent, as Maelstrom counts them: each once, whether it arrived, was dropped or was duplicated.
 *
 * @param clients those whose {@code src} or {@code dest} names a client, {@code init} and forwarded requests included
 * @param servers all others: between nodes, from a node to itself, and to and from services
 */
record MessageCounts(long clients, long servers) {
    long all() {
        return clients + servers;
    }

    /** Under Maelstrom's names. Each count is divided by all operations, reads included. */
    Map<String, Number> figures(long operations) {
        Map<String, Number> figures = new LinkedHashMap<>();
        for (Map.Entry<String, Long> count :
                List.of(Map.entry("all", all()), Map.entry("clients", clients), Map.entry("servers", servers))) {
            figures.put(count.getKey() + "-msg-count", count.getValue());
            if (operations > 0) {
                // Rounded down, so that a figure under a limit stays under it.
                figures.put(
                        count.getKey() + "-msgs-per-op", BigDecimal.valueOf(100 * count.getValue() / operations, 2));
            }
        }
        return figures;
    }
}
