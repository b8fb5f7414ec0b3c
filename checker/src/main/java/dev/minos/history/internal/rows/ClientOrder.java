package dev.minos.history.internal.rows;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Columns;
import dev.minos.history.internal.column.EqualTimes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
     * @param instants by position, the rank of the event's time; {@link History#NEVER} for an end without a time
     * @param operations for each row of the table, its number in {@code columns}; -1 if it has none
     * @return null if no client ends a row at the time at which it starts another
     */
    public static @Nullable EqualTimes of(Table table, Columns columns, int[] instants, int[] operations) {
        Map<Long, Integer> numbers = new HashMap<>();
        int[] clients = new int[columns.size];
        for (int r = 0; r < operations.length; r++) {
            if (operations[r] >= 0) {
                Row row = table.rows().get(r);
                // One of several files is a client even if it names no process.
                int process =
                        table.files() > 1 && row.get(Column.PROCESS) == null ? 0 : columns.process.get(operations[r]);
                clients[operations[r]] =
                        numbers.computeIfAbsent((long) process * table.files() + table.file(row), id -> numbers.size());
            }
        }
        ClientOrder order = new ClientOrder(columns, instants);
        if (!order.hasChains(clients, numbers.size())) {
            return null;
        }
        Map<Integer, List<Integer>> byClient = new HashMap<>();
        for (int op : operations) {
            if (op >= 0) {
                byClient.computeIfAbsent(clients[op], client -> new ArrayList<>())
                        .add(op);
            }
        }
        byClient.values().forEach(order::add);
        return new EqualTimes(instants, order.clients, order.sequence);
    }

    /** Operations are in the order of their starts. */
    private boolean hasChains(int[] clientOf, int count) {
        int[] latestStart = new int[count];
        int[] latestEnd = new int[count];
        Arrays.fill(latestStart, -1);
        Arrays.fill(latestEnd, -1);
        for (int op = 0; op < clientOf.length; op++) {
            int client = clientOf[op];
            if (start(op) == latestEnd[client] || start(op) == latestStart[client]) {
                return true;
            }
            latestStart[client] = start(op);
            latestEnd[client] = columns.outcome.get(op) == Outcome.INFO.ordinal() ? latestEnd[client] : end(op);
        }
        return false;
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
