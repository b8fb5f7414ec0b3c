package dev.minos.testbed.minos;

import dev.minos.checker.Model;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.kv.client.Compare;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Op;
import dev.minos.kv.client.Txn;
import dev.minos.kv.client.TxnResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Clients that contend for a register and a log. A transaction compares the register with what its client saw last; if
 * that holds it writes the register and appends to the log, and either way it reads both. A transaction that is applied
 * in part, twice, or against old state shows in what is read.
 */
final class TxnWorkload {
    /** The state is the register and the log; the argument is the expected value and the new one. */
    static final Model<List<String>> MODEL = new Model<>() {
        @Override
        public String name() {
            return "txn";
        }

        @Override
        public List<String> initial() {
            return List.of("", "");
        }

        @Override
        public @Nullable List<String> step(List<String> state, Operation operation) {
            List<?> asked = (List<?>) Objects.requireNonNull(operation.argument());
            boolean holds = state.get(0).equals(asked.get(0));
            List<String> next = holds ? List.of((String) asked.get(1), state.get(1) + asked.get(1)) : state;
            boolean fits = operation.outcome() != Outcome.OK
                    || List.of(holds, next.get(0), next.get(1)).equals(operation.result());
            return fits ? next : null;
        }
    };

    private static final int WRITES_PER_PAIR = 50;

    private final RecordedCall calls;
    private final AtomicInteger values = new AtomicInteger();
    private final AtomicInteger committed = new AtomicInteger();
    private final Map<String, String> lastSeen = new ConcurrentHashMap<>();

    TxnWorkload(Recorder recorder) {
        calls = new RecordedCall(recorder);
    }

    int committed() {
        return committed.get();
    }

    void step(KvClient kv, int client) {
        String pair = "pair" + committed.get() / WRITES_PER_PAIR;
        List<Object> result = transact(kv, pair, lastSeen.getOrDefault(pair + "/" + client, ""));
        if (result != null) {
            lastSeen.put(pair + "/" + client, (String) result.get(1));
            committed.addAndGet(result.get(0).equals(true) ? 1 : 0);
        }
    }

    /** Shows the loss of any acknowledged write. */
    void readAll(KvClient kv) {
        for (int i = 0; i <= committed.get() / WRITES_PER_PAIR; i++) {
            Objects.requireNonNull(transact(kv, "pair" + i, "never written"), "a final read");
        }
    }

    private @Nullable List<Object> transact(KvClient kv, String pair, String expected) {
        String register = pair + "/register";
        String log = pair + "/log";
        String value = values.incrementAndGet() + ",";
        Txn txn = Txn.when(expected.isEmpty() ? Compare.absent(register) : Compare.value(register, expected))
                .then(Op.put(register, value), Op.append(log, value), Op.get(register), Op.get(log))
                .otherwise(Op.get(register), Op.get(log));
        return calls.call("txn", pair, List.of(expected, value), () -> {
            TxnResult result = kv.txn(txn);
            int size = result.results().size();
            return List.of(
                    result.succeeded(),
                    text(result.results().get(size - 2)),
                    text(result.results().get(size - 1)));
        });
    }

    static String text(TxnResult.OpResult result) {
        Entry entry = result.entry();
        return entry == null ? "" : entry.value().text();
    }
}
