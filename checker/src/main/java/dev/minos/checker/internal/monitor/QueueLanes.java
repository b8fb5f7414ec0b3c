package dev.minos.checker.internal.monitor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The required enqueues, or dequeues, of a queue, divided into lanes within which their order is certain. So the ones that
 * have taken effect are described by one position for each lane.
 */
final class QueueLanes {
    /**
     * An enqueue, a dequeue, or one of the dequeues of a drain, with its window.
     *
     * @param value null for a dequeue that found the queue empty, or that is indeterminate
     */
    record Move(int op, @Nullable Object value, int from, int by, boolean isOfDrain) {}

    private final List<List<Move>> lanes = new ArrayList<>();

    /** The moves are in the order of invocation, and those of a drain in its own order. */
    QueueLanes(List<Move> moves) {
        for (Move move : moves) {
            laneFor(move).add(move);
        }
    }

    private List<Move> laneFor(Move move) {
        List<Move> free = null;
        for (List<Move> lane : lanes) {
            Move last = lane.get(lane.size() - 1);
            if (move.isOfDrain && last.op == move.op) {
                return lane;
            }
            free = last.by < move.from ? lane : free;
        }
        if (free == null) {
            free = new ArrayList<>();
            lanes.add(free);
        }
        return free;
    }

    Rest all() {
        return new Rest(new int[lanes.size()]);
    }

    /** The moves that have not taken effect. Immutable; those of different lanes must not be compared. */
    final class Rest {
        private final int[] positions;

        private Rest(int[] positions) {
            this.positions = positions;
        }

        int width() {
            return positions.length;
        }

        private @Nullable Move head(int lane) {
            List<Move> moves = lanes.get(lane);
            return positions[lane] < moves.size() ? moves.get(positions[lane]) : null;
        }

        /** The first move of each lane, by deadline. */
        List<Move> heads() {
            List<Move> heads = new ArrayList<>(positions.length);
            for (int lane = 0; lane < positions.length; lane++) {
                Move head = head(lane);
                if (head != null) {
                    heads.add(head);
                }
            }
            heads.sort((one, other) -> Integer.compare(one.by, other.by));
            return heads;
        }

        /** The same rest if {@code move} is not the head of a lane. */
        Rest without(@Nullable Move move) {
            for (int lane = 0; move != null && lane < positions.length; lane++) {
                if (move.equals(head(lane))) {
                    int[] further = positions.clone();
                    further[lane]++;
                    return new Rest(further);
                }
            }
            return this;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Rest rest && Arrays.equals(positions, rest.positions);
        }

        @Override
        public int hashCode() {
            int hash = 0;
            for (int position : positions) {
                // Arrays.hashCode collides for positions that differ by a multiple of 31.
                hash = (hash + position) * 0x9E3779B1;
            }
            return hash;
        }
    }
}
