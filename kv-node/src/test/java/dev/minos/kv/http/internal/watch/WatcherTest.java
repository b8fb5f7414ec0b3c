package dev.minos.kv.http.internal.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.store.Event;
import org.junit.jupiter.api.Test;

final class WatcherTest {
    @Test
    void theRestOfAnEntryIsAwaitedWhereTheNodeLagsBehindTheCursor() {
        assertEquals(12, Watcher.awaited(11, new Event.Cursor(12, 0)));
        assertEquals(13, Watcher.awaited(12, new Event.Cursor(12, 0)));
        assertEquals(15, Watcher.awaited(11, Event.Cursor.endOf(15)));
        assertEquals(21, Watcher.awaited(20, Event.Cursor.endOf(15)));
    }
}
