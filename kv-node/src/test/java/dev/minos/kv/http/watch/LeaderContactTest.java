package dev.minos.kv.http.watch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class LeaderContactTest {
    private static final long GRACE = LeaderContact.GRACE.toNanos();

    private boolean hasLeader;
    private long now;
    private final LeaderContact contact = new LeaderContact(() -> hasLeader, () -> now);

    @Test
    void contactIsBackAsSoonAsALongElectionEnds() {
        now += 2 * GRACE;
        assertTrue(contact.isLost());
        hasLeader = true;
        assertFalse(contact.isLost());
    }

    @Test
    void theGracePeriodCountsFromWhenALeaderWasLastSeen() {
        now += 2 * GRACE;
        hasLeader = true;
        assertFalse(contact.isLost());
        hasLeader = false;
        now += GRACE;
        assertFalse(contact.isLost());
        now++;
        assertTrue(contact.isLost());
    }

    @Test
    void aNodeThatHasSeenNoLeaderSinceItsStartGetsNoGracePeriod() {
        assertTrue(contact.isLost());
        hasLeader = true;
        assertFalse(contact.isLost());
    }
}
