package dev.minos.checker.txn;

import dev.minos.history.EdnText;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A seeded multi-version store under Elle's workload: ten processes, one to four steps, ten live keys chosen exponentially.
 * As a program it writes a history for benchmarks: {@code MODEL LEVEL TRANSACTIONS WRITES_PER_KEY FILE}.
 */
public final class SimulatedStore {
    private static final int PROCESSES = 10;
    private static final int LAG = 12;
    private static final EdnText READ = new EdnText(":r");
    private static final EdnText WRITE = new EdnText(":w");
    private static final EdnText APPEND = new EdnText(":append");

    private record Version(long value, int commit) {}

    private static final class Client {
        int process;
        int began;
        int ownCommit;
        List<List<@Nullable Object>> request = List.of();

        @Nullable
        List<List<@Nullable Object>> response;
    }

    private final boolean lists;
    private final IsolationLevel level;
    private final int writesPerKey;
    private final SplittableRandom random;
    private final HistoryBuilder history = History.builder();
    private final Map<Object, List<Version>> versions = new HashMap<>();
    private final long[] live = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9};
    private final long[] written = new long[live.length];
    private int commits;

    private SimulatedStore(TransactionModel model, IsolationLevel level, int writesPerKey, long seed) {
        lists = model == TransactionModel.LIST_APPEND;
        this.level = level;
        this.writesPerKey = writesPerKey;
        random = new SplittableRandom(seed);
    }

    public static void main(String[] args) throws IOException {
        TransactionModel model =
                args[0].equals("list-append") ? TransactionModel.LIST_APPEND : TransactionModel.RW_REGISTER;
        History history =
                run(model, IsolationLevel.named(args[1]), Integer.parseInt(args[2]), Integer.parseInt(args[3]), 1);
        Histories.writeEdn(history, Path.of(args[4]));
    }

    /** @param level a form of serializable or snapshot isolation, causal, or strong read committed */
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
            client.began = commits;
            history.invoke(client.process, "txn", null, client.request);
            return;
        }
        if (client.response == null) {
            client.response = execute(client);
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

    /** Empty if the transaction aborts. */
    private List<List<@Nullable Object>> execute(Client client) {
        int snapshot = snapshot(client);
        Map<Object, List<Version>> own = new HashMap<>();
        List<List<@Nullable Object>> response = new ArrayList<>();
        for (List<@Nullable Object> step : client.request) {
            Object key = String.valueOf(step.get(1));
            List<Version> stored = versions.computeIfAbsent(key, k -> new ArrayList<>());
            List<Version> mine = own.computeIfAbsent(key, k -> new ArrayList<>());
            boolean changed = !stored.isEmpty() && stored.get(stored.size() - 1).commit() > snapshot;
            if (step.get(2) instanceof Long value) {
                if (changed && level != IsolationLevel.CAUSAL_CERONE) {
                    return List.of();
                }
                mine.add(new Version(value, commits + 1));
                response.add(step);
                continue;
            }
            if (changed && !mine.isEmpty()) {
                return List.of();
            }
            boolean fresh = level == IsolationLevel.STRONG_READ_COMMITTED && mine.isEmpty();
            int upTo = fresh ? random.nextInt(client.began, commits + 1) : snapshot;
            List<Long> state = new ArrayList<>();
            for (int i = 0; i < stored.size() && stored.get(i).commit() <= upTo; i++) {
                state.add(stored.get(i).value());
            }
            mine.forEach(version -> state.add(version.value()));
            response.add(Arrays.asList(
                    READ, step.get(1), state.isEmpty() ? null : lists ? state : state.get(state.size() - 1)));
        }
        own.forEach((key, mine) ->
                versions.computeIfAbsent(key, k -> new ArrayList<>()).addAll(mine));
        client.ownCommit = ++commits;
        return response;
    }

    private int snapshot(Client client) {
        boolean writes = client.request.stream().anyMatch(step -> step.get(2) != null);
        int stale = Math.max(0, client.began - random.nextInt(LAG));
        int session = Math.max(stale, client.ownCommit);
        return switch (level) {
            case STRICT_SERIALIZABLE, STRONG_READ_COMMITTED -> commits;
            case STRONG_SESSION_SERIALIZABLE -> writes ? commits : session;
            case SERIALIZABLE -> writes ? commits : stale;
            case STRONG_SNAPSHOT_ISOLATION -> client.began;
            case STRONG_SESSION_SNAPSHOT_ISOLATION -> session;
            case SNAPSHOT_ISOLATION, CAUSAL_CERONE -> stale;
            default -> throw new IllegalArgumentException("no store is simulated at " + level);
        };
    }
}
