package dev.minos.history.internal.rows;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.EqualTimes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the order that the rows of each client have among equal times. A client whose rows never overlap performs one
 * operation after another, so a row that starts when the last one ends comes after it. One thread, one table.
 */
public final class ClientOrder {
    private final Columns columns;
    private final int[] instants;
    private final int[] clients;
    private final int[] sequence;

    private ClientOrder(Columns columns, int[] instants) {
        this.columns = columns;
        this.instants = instants;
        clients = new int[instants.length];
        sequence = new int[instants.length];
    }

    /**
     * Returns null if no client has events of two rows at one time.
     *
     * @param operations for each row of the table, its number in {@code columns}; -1 if it has none
     */
    public static @Nullable EqualTimes of(
            RowFiles files, ProcessNumbers processes, TimeOrder times, Columns columns, int[] operations) {
        // One of several files is a client even if it names no process.
        IntToLongFunction clientOf = r ->
                (files.size() > 1 && !processes.isNamed(r) ? 0L : processes.of(r)) * files.size() + files.fileOf(r);
        if (!times.hasTies(event -> (int) clientOf.applyAsLong(event / 2), event -> event / 2)) {
            return null;
        }
        ClientOrder order = new ClientOrder(columns, times.instants(columns.events));
        Map<Long, List<Integer>> byClient = new HashMap<>();
        for (int r = 0; r < operations.length; r++) {
            if (operations[r] >= 0) {
                byClient.computeIfAbsent(clientOf.applyAsLong(r), client -> new ArrayList<>())
                        .add(operations[r]);
            }
        }
        byClient.values().forEach(order::add);
        return new EqualTimes(order.instants, order.clients, order.sequence);
    }

    /** The operations of one client, in the order of the file. */
    private void add(List<Integer> operations) {
        boolean isInOrder = followEachOther(operations);
        if (!isInOrder) {
            operations.sort(Comparator.comparingInt(this::start).thenComparingInt(this::end));
        }
        boolean isSequential = isInOrder || followEachOther(operations);
        for (int i = 0; i < operations.size(); i++) {
            int op = operations.get(i);
            // Only the file can tell the order of rows that start and end at one time.
            int rank = isInOrder ? 2 * i : 0;
            int client = isSequential ? operations.get(0) : op;
            boolean lasts = end(op) > start(op);
            set(columns.invoked.get(op), client, lasts ? Integer.MAX_VALUE : rank);
            if (columns.ended.get(op) != History.NEVER) {
                set(columns.ended.get(op), client, lasts ? -1 : rank + 1);
            }
        }
    }

    /** A client does not wait for an indeterminate operation. */
    private boolean followEachOther(List<Integer> operations) {
        int free = 0;
        for (int op : operations) {
            if (start(op) < free) {
                return false;
            }
            free = columns.outcome.get(op) == Outcome.INFO.ordinal() || end(op) == History.NEVER ? free : end(op);
        }
        return true;
    }

    private int start(int op) {
        return instants[columns.invoked.get(op)];
    }

    private int end(int op) {
        return columns.ended.get(op) == History.NEVER ? History.NEVER : instants[columns.ended.get(op)];
    }

    private void set(int position, int client, int rank) {
        clients[position] = client;
        sequence[position] = rank;
    }
}
