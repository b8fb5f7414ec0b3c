package dev.minos.kv.store.state;

import dev.minos.kv.store.Event;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * For each recent log entry, the prefix that its changed keys share. A watch on other keys skips the entry without
 * reading its events, even after they have been compacted. In memory only. The applying thread adds, any thread reads.
 */
final class RecentPrefixes {
    private static final int MAX_ENTRIES = 4096;
    private static final int MAX_PREFIX_BYTES = 128;

    private final ConcurrentNavigableMap<Long, byte[]> byIndex = new ConcurrentSkipListMap<>();
    private int entries;
    /** Every later entry that changed a key is known. */
    private volatile long knownAfter;
    /** Of the entry that is being applied. */
    private byte @Nullable [] shared;

    RecentPrefixes(long applied) {
        knownAfter = applied;
    }

    /** Whether a key can begin with both. */
    static boolean overlap(byte[] one, byte[] other) {
        return Spaces.startsWith(one, other) || Spaces.startsWith(other, one);
    }

    void changed(byte[] key) {
        if (shared == null) {
            shared = Arrays.copyOf(key, Math.min(key.length, MAX_PREFIX_BYTES));
        } else if (!Spaces.startsWith(key, shared)) {
            shared = Arrays.copyOf(shared, Arrays.mismatch(shared, key));
        }
    }

    void finish(long index) {
        if (shared == null) {
            return;
        }
        byIndex.put(index, shared);
        shared = null;
        if (++entries > MAX_ENTRIES) {
            knownAfter = byIndex.firstKey();
            byIndex.pollFirstEntry();
            entries--;
        }
    }

    /** Moves a cursor past the following entries that changed no key with this prefix. */
    Event.Cursor skip(Event.Cursor cursor, byte[] prefix) {
        boolean isWithinEntry = !cursor.equals(Event.Cursor.endOf(cursor.index()));
        Event.Cursor skipped = cursor;
        for (Map.Entry<Long, byte[]> entry :
                byIndex.tailMap(cursor.index(), isWithinEntry).entrySet()) {
            if (overlap(entry.getValue(), prefix)) {
                break;
            }
            skipped = Event.Cursor.endOf(entry.getKey());
        }
        // Checked last: an entry that was dropped meanwhile may be missing above.
        return cursor.compareTo(Event.Cursor.endOf(knownAfter)) < 0 ? cursor : skipped;
    }
}
