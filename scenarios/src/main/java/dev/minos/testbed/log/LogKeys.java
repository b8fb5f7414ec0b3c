package dev.minos.testbed.log;

import dev.minos.system.internal.spi.Logs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the logs, and what all clients have seen of them. As in Maelstrom, keys are decimal numbers, which
 * programs parse, and the messages of each count from 1. Safe for use by many threads.
 */
final class LogKeys {
    private static final class Log {
        long sends;
        final Set<@Nullable Object> polled = new HashSet<>();
        final Set<Long> unseen = new HashSet<>();
    }

    private final int writesPerKey;
    private final int[] live;
    private final Map<String, Log> logs = new HashMap<>();
    private final Map<String, Long> highest = new LinkedHashMap<>();
    private final Set<String> behind = new LinkedHashSet<>();
    private int keys;

    LogKeys(int count, int writesPerKey) {
        this.writesPerKey = writesPerKey;
        this.live = new int[count];
        for (; keys < count; keys++) {
            live[keys] = keys;
        }
    }

    /** Each key is chosen twice as often as the one before it. */
    private int slot(SplittableRandom random) {
        int rank = Long.numberOfTrailingZeros(random.nextLong()) % live.length;
        return live.length - 1 - rank;
    }

    private Log log(String key) {
        return logs.computeIfAbsent(key, unused -> new Log());
    }

    synchronized String any(SplittableRandom random) {
        return String.valueOf(live[slot(random)]);
    }

    synchronized Logs.Send next(SplittableRandom random) {
        int slot = slot(random);
        if (log(String.valueOf(live[slot])).sends >= writesPerKey) {
            live[slot] = keys++;
        }
        String key = String.valueOf(live[slot]);
        return new Logs.Send(key, ++log(key).sends, null);
    }

    synchronized void acknowledged(Logs.Send send, long offset) {
        highest.merge(send.key(), offset, Math::max);
        Log log = log(send.key());
        if (!log.polled.contains(send.message())) {
            log.unseen.add(send.message());
            behind.add(send.key());
        }
    }

    synchronized void polled(String key, long offset, @Nullable Object message) {
        highest.merge(key, offset, Math::max);
        Log log = log(key);
        log.polled.add(message);
        if (message instanceof Long number && log.unseen.remove(number) && log.unseen.isEmpty()) {
            behind.remove(key);
        }
    }

    /** The keys with an acknowledged message that no client has polled. */
    synchronized List<String> behind() {
        return List.copyOf(behind);
    }

    /** The highest known offset of each key. */
    synchronized Map<String, Long> highest() {
        return new LinkedHashMap<>(highest);
    }
}
