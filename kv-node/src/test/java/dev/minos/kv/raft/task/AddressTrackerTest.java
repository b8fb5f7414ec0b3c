package dev.minos.kv.raft.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class AddressTrackerTest {
    @Test
    void membersAreLookedForWithoutALeaderAndOnceUnderEachLeader() {
        AddressTracker.Searches searches = new AddressTracker.Searches();
        assertTrue(searches.isDue(1, null));
        assertTrue(searches.isDue(1, null));
        assertTrue(searches.isDue(1, "n1"));
        assertFalse(searches.isDue(1, "n1"));
        assertTrue(searches.isDue(2, "n2"), "an election passed between two looks");
        assertFalse(searches.isDue(2, "n2"));
    }
}
