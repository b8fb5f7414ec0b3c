package dev.minos.checker.internal.monitor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /** The lane of each operation and the position of its last move. The map is filled only if there are ties. */
    private final Map<Integer, int[]> places = new HashMap<>();

    /** Divides the moves into lanes. They must be in the order of invocation, and those of a drain in its own order. */
    QueueLanes(List<Move> moves, @Nullable QueueTies ties) {
        for (Move move : moves) {
            int lane = laneFor(move, ties);
            if (ties != null) {
                places.put(move.op, new int[] {lane, lanes.get(lane).size()});
            }
            lanes.get(lane).add(move);
        }
    }

    private int laneFor(Move move, @Nullable QueueTies ties) {
        int free = lanes.size();
        for (int lane = 0; lane < lanes.size(); lane++) {
            Move last = lanes.get(lane).get(lanes.get(lane).size() - 1);
            if ((move.isOfDrain && last.op == move.op) || (ties != null && ties.follows(move, last))) {
                return lane;
            }
            free = last.by < move.from ? lane : free;
        }
        if (free == lanes.size()) {
            lanes.add(new ArrayList<>());
        }
        return free;
    }

    Rest all() {
        return new Rest(new int[lanes.size()]);
    }

    /**
     * The moves that have not taken effect. Instances are immutable, and those of different {@code QueueLanes} must not
     * be compared.
     */
    final class Rest {
        private final int[] positions;

        private Rest(int[] positions) {
            this.positions = positions;
        }

        int width() {
            return positions.length;
        }

        /**
         * Returns whether a move of one of these required operations is left. The lanes must have been made with ties.
         */
        boolean hasAny(int... ops) {
            for (int op : ops) {
                int[] place = Objects.requireNonNull(places.get(op));
                if (positions[place[0]] <= place[1]) {
                    return true;
                }
            }
            return false;
        }

        private @Nullable Move head(int lane) {
            List<Move> moves = lanes.get(lane);
            return positions[lane] < moves.size() ? moves.get(positions[lane]) : null;
        }

        /** Returns the first move of each lane, by deadline. */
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

        /** Returns the rest without {@code move}, or this rest if the move is not the head of a lane. */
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
