package dev.minos.scenario.internal.run;

import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.ReadBack;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Capability;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the replicas in the write-once keys whose writes are indeterminate. A node that has applied an entry that was
 * never committed often differs from the others in nothing else. Belongs to one thread.
 */
final class ReplicaAgreement {
    private static final int MOST_KEYS = 300;

    private ReplicaAgreement() {}

    /** Without a leader's log, a write that has reached only some replicas may stay that way. */
    static boolean isPromised(ClientContext shift) {
        return shift.system().capabilities().contains(Capability.LEADER)
                && shift.workload().readModes().stream().anyMatch(shift::claimsLinearizability);
    }

    /** A sentence if they still differ after they have had time to settle. The clients must have stopped. */
    static List<String> check(ClientContext shift) throws InterruptedException {
        List<String> all = WriteOnceKeys.indeterminate(shift.recorder().snapshot());
        ClientLog log = shift.closingLog();
        ReadBack reads = new ReadBack(shift, log);
        List<String> found = new ArrayList<>();
        for (String mode : shift.replicaModes()) {
            List<String> keys = new ArrayList<>(all.subList(Math.max(0, all.size() - MOST_KEYS), all.size()));
            found.addAll(shift.require(() -> {
                shift.system()
                        .members()
                        .forEach(node -> reads.drain(new ArrayDeque<>(keys), node, mode, log, () -> true));
                keys.removeIf(key -> new HashSet<>(reads.latest(key, mode).values()).size() < 2);
                return keys.isEmpty()
                        ? null
                        : shift.replicasDiffer(sentence(keys.get(0), reads.latest(keys.get(0), mode)));
            }));
        }
        return found;
    }

    private static String sentence(String key, Map<String, @Nullable Object> values) {
        List<String> holders = new TreeMap<>(values)
                .keySet().stream().filter(node -> values.get(node) != null).toList();
        return "the indeterminate write to " + key + " has taken effect only on " + String.join(" and ", holders);
    }
}
