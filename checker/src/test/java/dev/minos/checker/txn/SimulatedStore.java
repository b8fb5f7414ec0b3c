package dev.minos.checker.txn;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.write.EdnWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A seeded multi-version store under Elle's workload: ten processes, one to four steps, ten live keys chosen exponentially.
 * As a program it writes a history for benchmarks: {@code MODEL LEVEL TRANSACTIONS WRITES_PER_KEY FILE}.
 */
public final class SimulatedStore {
    private static final int PROCESSES = 10;
    static final EdnText READ = new EdnText(":r");
    private static final EdnText WRITE = new EdnText(":w");
    private static final EdnText APPEND = new EdnText(":append");

    static final class Client {
        int process;
        int began;
        int ownCommit;
        int seen;
        List<List<@Nullable Object>> request = List.of();

        @Nullable
        List<List<@Nullable Object>> response;
    }

    private final boolean lists;
    private final int writesPerKey;
    private final SplittableRandom random;
    private final HistoryBuilder history = History.builder();
    private final SimulatedVersions versions;
    private final long[] live = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
    private final long[] written = new long[live.length];

    private SimulatedStore(TransactionModel model, IsolationLevel level, int writesPerKey, long seed) {
        lists = model == TransactionModel.LIST_APPEND;
        this.writesPerKey = writesPerKey;
        random = new SplittableRandom(seed);
        versions = new SimulatedVersions(lists, level, random);
    }

    public static void main(String[] args) throws IOException {
        TransactionModel model =
                args[0].equals("list-append") ? TransactionModel.LIST_APPEND : TransactionModel.RW_REGISTER;
        History history =
                run(model, IsolationLevel.named(args[1]), Integer.parseInt(args[2]), Integer.parseInt(args[3]), 1);
        EdnWriter.write(history, Path.of(args[4]));
    }

    /** @param level one of {@link IsolationLevel#decided} */
    static History run(TransactionModel model, IsolationLevel level, int transactions, int writesPerKey, long seed) {
        SimulatedStore store = new SimulatedStore(model, level, writesPerKey, seed);
        Client[] clients = new Client[PROCESSES];
        for (int i = 0; i < PROCESSES; i++) {
            clients[i] = new Client();
            clients[i].process = i;
        }
        while (store.history.size() < transactions) {
            store.advance(clients[store.random.nextInt(PROCESSES)]);
        }
        return store.history.build();
    }

    private void advance(Client client) {
        if (client.request.isEmpty()) {
            client.request = request();
            client.began = versions.commits();
            history.invoke(client.process, "txn", null, client.request);
            return;
        }
        if (client.response == null) {
            client.response = versions.execute(client);
            return;
        }
        if (random.nextInt(100) == 0) {
            history.info(client.process);
            client.process += PROCESSES;
        } else if (client.response.isEmpty()) {
            history.fail(client.process);
        } else {
            history.ok(client.process, client.response);
        }
        client.request = List.of();
        client.response = null;
    }

    private List<List<@Nullable Object>> request() {
        List<List<@Nullable Object>> steps = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            int slot = Integer.numberOfTrailingZeros(random.nextInt() | 1 << (live.length - 1));
            if (written[slot] == writesPerKey) {
                live[slot] += live.length;
                written[slot] = 0;
            }
            steps.add(
                    random.nextBoolean()
                            ? Arrays.asList(READ, live[slot], null)
                            : Arrays.asList(lists ? APPEND : WRITE, live[slot], ++written[slot]));
        }
        return steps;
    }
}
