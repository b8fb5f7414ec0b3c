package dev.minos.kv.store.state;

import dev.minos.kv.store.Event;
import java.util.List;

/**
 * A slice of the watch history, without its values.
 *
 * @param hasMore false if the slice reaches the end of the history
 */
public record ChangedKeys(List<Key> keys, boolean hasMore) {
    /**
     * A key that changed between two positions.
     *
     * @param isPrefix whether any key with this prefix may have changed, because the single changes are not recorded
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Key(Event.Cursor after, Event.Cursor upTo, byte[] bytes, boolean isPrefix) {
        public boolean overlaps(byte[] prefix) {
            return RecentPrefixes.overlap(bytes, prefix);
        }
    }
}
