package dev.minos.kv.raft.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.transport.Strain;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.junit.jupiter.api.Test;

/** Times are in samples, five to a second. */
final class DelaysTest {
    private static final int HUNG = 1_000_000;

    @Test
    void aSlowOrHungLeaderGoesWithinTwoSeconds() {
        for (int sync : List.of(10, 20, HUNG)) {
            assertTrue(new Group(sync, 1, 1).deposesWithin(10));
            assertTrue(new Group(sync, 1, HUNG, 1, 1).deposesWithin(10));
        }
    }

    @Test
    void aLeaderStaysUnlessAQuorumIsFarFaster() {
        assertFalse(new Group(HUNG).deposesWithin(100));
        assertFalse(new Group(HUNG, HUNG, 1).deposesWithin(100));
        assertFalse(new Group(HUNG, HUNG, HUNG, 1, 1).deposesWithin(100));
        assertFalse(new Group(3, 1, 1).deposesWithin(100));
    }

    /** The lengths differ a little, so that the syncs meet in every phase. */
    @Test
    void equallySlowDisksDeposeNobody() {
        for (int sync = 2; sync < 40; sync++) {
            assertFalse(new Group(sync + 1, sync, sync).deposesWithin(sync * sync + 20), "sync " + sync);
        }
    }

    @Test
    void aLeaderThatNeedsTwoSyncsWhereTheOthersNeedOneStays() {
        Delays delays = new Group().delays;
        for (long now = 0; now < 60; now++) {
            delays.sample(1, 0, Map.of("n0", 0L, "n1", now / 30, "n2", now / 30));
            assertFalse(delays.holdsBack(members -> members.size() > 1));
        }
    }

    @Test
    void theFirstEntryOfAClusterCountsLikeAnyOther() {
        Delays delays = new Group().delays;
        for (long now = 0; now < 30; now++) {
            delays.sample(0, -1, Map.of("n0", -1L, "n1", now / 15 - 1, "n2", now / 15 - 1));
            assertFalse(delays.holdsBack(members -> members.size() > 1));
        }
    }

    @Test
    void healthDoesNotFlapWithEachSync() {
        for (int sync = 1; sync < 40; sync++) {
            Group group = new Group(sync, sync, sync);
            assertFalse(group.deposesWithin(3 * sync));
            for (int i = 0; i < 3 * sync; i++) {
                group.step();
                assertEquals(sync <= 12, group.delays.commits(), "sync " + sync);
            }
        }
    }

    @Test
    void aSlowFollowerIsNoSuccessorEvenJustAfterASync() {
        Group group = new Group(1, 8, 1);
        assertFalse(group.deposesWithin(8));
        for (int i = 0; i < 30; i++) {
            group.step();
            assertFalse(group.delays.keepsUp("n1"));
            assertTrue(group.delays.keepsUp("n2") && group.delays.commits());
        }
        assertFalse(group.delays.keepsUp("silent"));
        assertEquals(
                List.of("n2", "n1", "silent"),
                Stream.of("silent", "n1", "n2")
                        .sorted(group.delays.fastestFirst())
                        .toList());
    }

    @Test
    void healthEndsWithoutAQuorumOfDisksAndReturnsWithoutNewWrites() {
        Group group = new Group(1, HUNG, HUNG);
        assertFalse(group.deposesWithin(16));
        assertFalse(group.delays.commits());
        for (int i = 0; i < 16; i++) {
            group.delays.sample(group.last, group.last, Map.of("n0", group.last));
        }
        assertTrue(group.delays.commits());
    }

    @Test
    void aStarvedLeaderGoesButNotOneThatWasPausedOnce() {
        Group group = new Group(2, 2, 2);
        assertFalse(group.deposesWithin(5));
        group.delays.woke(Duration.ofSeconds(30));
        assertFalse(group.delays.isStarvedAlone(members -> members.size() > 1));
        for (int i = 0; i < 5; i++) {
            group.delays.woke(Duration.ofMillis(300));
        }
        assertTrue(group.delays.isStarvedAlone(members -> members.size() > 1));

        Strain follower = new Strain();
        follower.report(true);
        group.strain.replied("n1", follower.mark(AppendEntriesReplyProto.getDefaultInstance()));
        assertFalse(group.delays.isStarvedAlone(members -> members.size() > 1), "the whole machine is busy");
    }

    /** The leader n0 appends an entry in every sample. A sync covers the entries from before it began. */
    private static final class Group {
        final Strain strain = new Strain();
        final Delays delays = new Delays("n0", Duration.ofMillis(700), strain);
        final int[] syncs;
        long last;

        Group(int... syncs) {
            this.syncs = syncs;
        }

        void step() {
            last++;
            long[] synced = Arrays.stream(syncs)
                    .mapToLong(sync -> Math.max(0, (last / sync - 1) * sync + 1))
                    .toArray();
            Map<String, Long> members = new HashMap<>();
            for (int i = 0; i < synced.length; i++) {
                members.put("n" + i, synced[i]);
            }
            long own = synced[0];
            Arrays.sort(synced);
            delays.sample(last, Math.min(own, synced[synced.length / 2]), members);
        }

        boolean deposesWithin(int samples) {
            for (int i = 0; i < samples; i++) {
                step();
                if (delays.holdsBack(members -> 2 * members.size() > syncs.length)) {
                    return true;
                }
            }
            return false;
        }
    }
}
