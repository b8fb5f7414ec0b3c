package dev.minos.kv.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A fixed chain of transactions on three pages of keys. Each requires the number of the one before it, so whatever is lost or
 * retried, the store is only ever in a state of this chain, and that state names its number. Any thread.
 */
final class Publications {
    static final String PREFIX = "m/";

    private static final String NUMBER = PREFIX + "number";
    private static final int KEYS = 1400;
    private static final int ABSENT = -1;

    /** For each state, the number of the transaction that last put each key. */
    private final List<int[]> states = new ArrayList<>();

    /** Makes the next publication, unless another writer was faster. */
    void publish(KvClient kv) {
        int last = kv.get(NUMBER)
                .map(entry -> Integer.parseInt(entry.value().text()))
                .orElse(-1);
        int[] before = last < 0 ? null : state(last);
        int[] after = state(last + 1);
        List<Op> changes = new ArrayList<>(List.of(Op.put(NUMBER, String.valueOf(last + 1))));
        for (int key = 0; key < KEYS; key++) {
            if (after[key] != (before == null ? ABSENT : before[key])) {
                changes.add(after[key] == ABSENT ? Op.delete(name(key)) : Op.put(name(key), "" + after[key]));
            }
        }
        Compare follows = last < 0 ? Compare.absent(NUMBER) : Compare.value(NUMBER, String.valueOf(last));
        kv.txn(Txn.when(follows).then(changes.toArray(Op[]::new)));
    }

    /** Every tenth transaction is larger than a node's batch, its slice of a scan, and the client's queue. */
    private synchronized int[] state(int number) {
        while (states.size() <= number) {
            int next = states.size();
            int[] state = next == 0 ? new int[KEYS] : states.get(next - 1).clone();
            for (int key = 0; next == 0 && key < KEYS; key++) {
                state[key] = ABSENT;
            }
            Random random = new Random(next);
            for (int i = 0; i < (next % 10 == 0 || next < 4 ? 900 : 8); i++) {
                state[random.nextInt(KEYS)] = random.nextInt(8) == 0 ? ABSENT : next;
            }
            states.add(state);
        }
        return states.get(number);
    }

    private static String name(int key) {
        return PREFIX + (10_000 + key);
    }

    /** Returns the number of the state, and fails if the store never had it. */
    int check(Mirror.Snapshot snapshot) {
        int number = Integer.parseInt(snapshot.value(NUMBER).orElseThrow().text());
        Map<String, String> wrong = new TreeMap<>();
        Map<String, String> shown = new HashMap<>();
        snapshot.keys()
                .forEach((key, value) -> shown.put(key.text(), value.bytes().text()));
        int[] state = state(number);
        for (int key = 0; key < KEYS; key++) {
            String value = shown.getOrDefault(name(key), "" + ABSENT);
            if (!value.equals("" + state[key])) {
                wrong.put(name(key), value + " for " + state[key]);
            }
        }
        if (!wrong.isEmpty()) {
            throw new AssertionError("state " + number + " has " + wrong.size() + " wrong keys, such as "
                    + wrong.entrySet().iterator().next());
        }
        return number;
    }
}
