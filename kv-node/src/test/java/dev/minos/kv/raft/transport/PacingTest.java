package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class PacingTest {
    private long nanos;
    private boolean mayWait = true;
    private final Pacing pacing = new Pacing(() -> mayWait, () -> nanos);

    /** The voters are named by their place in {@code matched}. */
    private static List<Integer> spares(int leader, long... matched) {
        List<RaftPeer> voters = IntStream.range(0, matched.length)
                .mapToObj(i -> RaftPeer.newBuilder().setId(id(i)).build())
                .toList();
        return IntStream.range(0, matched.length)
                .filter(i -> i != leader)
                .filter(i -> Pacing.isSpare(id(i), id(leader), voters, id -> matched[Integer.parseInt(id.toString())]))
                .boxed()
                .toList();
    }

    private static RaftPeerId id(int number) {
        return RaftPeerId.valueOf(Integer.toString(number));
    }

    @Test
    void theFirstFollowersByNameFormTheMajority() {
        assertEquals(List.of(), spares(0, 7, 7));
        assertEquals(List.of(2), spares(0, 7, 7, 7));
        assertEquals(List.of(1), spares(2, 7, 5, 7));
        assertEquals(List.of(3), spares(1, 7, 7, 7, 7));
        assertEquals(List.of(3, 4), spares(1, 7, 7, 7, 7, 7));
    }

    @Test
    void aFollowerThatFallsBehindIsReplacedAndNotPaced() {
        assertEquals(List.of(), spares(0, 7, 6, 7));
        assertEquals(List.of(4), spares(0, 7, 6, 7, 7, 7));
    }

    @Test
    void aPauseBeginsWithSendingAndEndsWithTheInterval() {
        assertEquals(0, pacing.pauseMillis());
        pacing.sent();
        nanos = Pacing.INTERVAL_NANOS - 1;
        assertEquals(1, pacing.pauseMillis());
        assertTrue(pacing.isPaused());
        nanos++;
        assertFalse(pacing.isPaused());
        assertEquals(0, pacing.pauseMillis());
    }

    @Test
    void aPauseEndsWhenTheFollowerIsNeeded() {
        pacing.sent();
        assertTrue(pacing.pauseMillis() > 0);
        mayWait = false;
        assertFalse(pacing.isPaused());
        assertEquals(0, pacing.pauseMillis());
    }

    @Test
    void anAppenderThatSleepsUntilItsHeartbeatMustBeWoken() {
        pacing.sent();
        mayWait = false;
        assertEquals(0, pacing.pauseMillis());
        mayWait = true;
        assertFalse(pacing.isPaused());
    }
}
