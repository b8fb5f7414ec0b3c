package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A leader's {@link Progress} against a follower that answers as Ratis does, over a stream that breaks. */
final class ProgressProperties {
    private record Request(long callId, int previous, int entries) {}

    @Property
    void aFollowerCatchesUpWithoutBeingSentWhatItHasOrCountedForWhatItLacks(@ForAll long seed) {
        Random random = new Random(seed);
        int size = 1 + random.nextInt(300);
        int common = random.nextInt(size + 1);
        int conflicting = random.nextBoolean() ? 0 : random.nextInt(200);
        Follower follower = new Follower(common, common + conflicting, random.nextInt(common + 1) - 1);
        Progress progress = new Progress(size);
        progress.probe(size);
        Deque<Request> stream = new ArrayDeque<>();
        int failures = random.nextInt(4);
        int sent = 0;
        int lost = 0;
        int probes = 0;

        for (long callId = 0; progress.match() < size - 1; callId++) {
            assertTrue(callId < 20_000, "the follower does not catch up");
            boolean hasWork = progress.isProbing() || progress.next() < size;
            if (hasWork && progress.hasRoom() && random.nextBoolean()) {
                int entries = progress.isProbing() ? 0 : 1 + random.nextInt(Math.min(9, size - (int) progress.next()));
                stream.add(new Request(callId, (int) progress.next() - 1, entries));
                progress.sent(callId, entries);
                sent += entries;
                probes += entries == 0 ? 1 : 0;
            } else if (failures > 0 && random.nextInt(20) == 0) {
                // The first request arrives, but not its reply.
                if (!stream.isEmpty()) {
                    follower.accepts(stream.getFirst());
                }
                lost += 1 + stream.stream().mapToInt(Request::entries).sum();
                stream.clear();
                progress.probe(progress.next());
                failures--;
            } else if (!stream.isEmpty()) {
                follower.answer(stream.removeFirst(), progress, size - 1);
            }
            assertTrue(progress.match() < follower.agreed, "the leader counts an entry that the follower lacks");
        }

        // Going back in doubling steps overshoots by at most the conflicting tail, once for each search.
        assertTrue(sent <= size - common + lost + 4 * conflicting + 1, sent + " entries were sent");
        assertTrue(probes <= 40, probes + " probes were sent");
    }

    @Example
    void aFollowerThatReturnsFromAnOlderCopyOfItsDiskIsNotCountedAndGetsTheEntriesAgain() {
        Progress progress = new Progress(10);
        progress.matches(9);

        progress.refusedHeartbeat(3);
        assertEquals(3, progress.match());
        progress.sent(1, 0);
        progress.refused(1, 6, 3, 0);

        assertEquals(6, progress.next());
    }

    /** It has the leader's entries below {@code agreed}, and other ones below {@code end}. */
    private static final class Follower {
        private final int committed;
        private int agreed;
        private int end;

        Follower(int agreed, int end, int committed) {
            this.agreed = agreed;
            this.end = end;
            this.committed = committed;
        }

        boolean accepts(Request request) {
            if (request.previous() >= agreed) {
                return false;
            }
            if (request.previous() + request.entries() >= agreed) {
                agreed = request.previous() + request.entries() + 1;
                end = agreed;
            }
            return true;
        }

        void answer(Request request, Progress progress, long last) {
            if (accepts(request)) {
                long synced = request.entries() == 0 ? -1 : request.previous() + request.entries();
                progress.accepted(request.callId(), synced, last);
            } else {
                progress.refused(request.callId(), Math.min(end, request.previous()), committed, 0);
            }
        }
    }
}
