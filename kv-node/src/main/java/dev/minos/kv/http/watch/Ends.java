package dev.minos.kv.http.watch;

import dev.minos.kv.body.Body;
import dev.minos.kv.http.response.EventStream;
import dev.minos.kv.store.Event.Cursor;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The log entries of which one watch has sent only a part, and the mark that follows a whole one. The mark is an id that lies
 * behind the entry, which older clients take for a position. On request it is also the event {@code end}, because libraries for
 * server-sent events do not report a bare id. Any thread.
 */
final class Ends {
    private final boolean areEvents;
    /** The end of the unfinished entry, by group. Only a resumed watch can have several. */
    private final NavigableMap<Integer, Cursor> owed = new TreeMap<>();

    Ends(WatchCursor after, boolean areEvents) {
        this.areEvents = areEvents;
        for (int group = 0; group < after.places().size(); group++) {
            if (after.of(group).compareTo(of(after.of(group))) < 0) {
                owed.put(group, of(after.of(group)));
            }
        }
    }

    /** The end of the entry that a change belongs to. */
    static Cursor of(Cursor change) {
        return Cursor.endOf(change.index());
    }

    /** The group that must be served until its entry is finished, with the end of that entry; null if there is none. */
    synchronized Map.@Nullable Entry<Integer, Cursor> owed() {
        return owed.firstEntry();
    }

    /** @param end null if the group's last entry has been sent whole */
    synchronized void owe(int group, @Nullable Cursor end) {
        owed.compute(group, (same, earlier) -> end);
    }

    /** The mark for a finished entry of this group. It is empty while another group's entry is unfinished. */
    synchronized Body mark(int group, String id) {
        if (owed.size() > (owed.containsKey(group) ? 1 : 0)) {
            return Body.of(new byte[0]);
        }
        return areEvents ? EventStream.event(id, "end", Map.of()) : EventStream.position(id);
    }
}
