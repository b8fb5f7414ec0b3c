package dev.minos.scenario.internal.client;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.verdict.LeaderOnlyReads;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Once everything is healed and nobody writes any more: every key, from every node, in every mode, recorded like any
 * other read, so that a write that was acknowledged and lost shows in the verdict. And all replicas must come to hold the
 * same. Belongs to one thread.
 */
final class FinalReads {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ClientContext shift;
    private final ClientLog log;
    private final List<String> keys;
    private final Function<Reply, @Nullable Object> result;

    /** @param result what a reply is recorded as */
    FinalReads(ClientContext shift, List<String> keys, Function<Reply, @Nullable Object> result) {
        this.shift = shift;
        this.log = shift.closingLog();
        this.keys = List.copyOf(keys);
        this.result = result;
    }

    /** What is wrong with them, a sentence each. */
    List<String> read() throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        Workload workload = shift.workload();
        for (String mode : workload.readModes()) {
            if (workload.role(mode) != ReadMode.Role.NODE_LOCAL) {
                Set<String> byDesign = shift.rejectionsByDesign(mode);
                wrong.addAll(shift.require(() -> refused(mode, byDesign)));
            }
        }
        for (String local : shift.replicaModes()) {
            wrong.addAll(shift.require(() -> difference(local)));
        }
        return wrong;
    }

    /** With nothing broken any more every node must answer; or one, if the others reject reads with these errors. */
    private @Nullable String refused(String mode, Set<String> byDesign) {
        List<String> nodes = shift.system().members();
        int rejecting = 0;
        for (String node : nodes) {
            for (Map.Entry<String, Reply> entry : all(node, mode).entrySet()) {
                Reply reply = entry.getValue();
                if (reply.outcome() != Outcome.OK
                        && (!byDesign.contains(LeaderOnlyReads.kindOf(reply.error())) || ++rejecting == nodes.size())) {
                    return shift.notRecovered("the " + mode + " read of " + entry.getKey() + " at " + node
                            + " still fails: " + reply.error());
                }
            }
        }
        return null;
    }

    private @Nullable String difference(String local) {
        String first = shift.system().members().get(0);
        Map<String, Reply> expected = new HashMap<>();
        for (String node : shift.system().members()) {
            for (Map.Entry<String, Reply> entry : all(node, local).entrySet()) {
                String key = entry.getKey();
                Reply own = entry.getValue();
                if (own.outcome() != Outcome.OK) {
                    return shift.replicasDiffer(key + " cannot be read on " + node + " (" + own.error() + ")");
                }
                Reply other = expected.putIfAbsent(key, own);
                if (other != null && !Objects.equals(other.value(), own.value())) {
                    return shift.replicasDiffer(key + " is " + NodeStates.text(other.value()) + " on " + first + " and "
                            + NodeStates.text(own.value()) + " on " + node);
                }
            }
        }
        return null;
    }

    /** What a node answers, key by key, until it fails once: it may take its time for every failure. */
    private Map<String, Reply> all(String node, String mode) {
        Map<String, Reply> replies = new LinkedHashMap<>();
        try (SystemClient client = shift.system().client(node, PATIENCE)) {
            for (String key : keys) {
                if (shift.state().interrupted()) {
                    break;
                }
                Request request = new Request.Read(key, mode);
                Reply reply = shift.isInHistory(mode)
                        ? log.record(Invocation.of(request), node, () -> client.execute(request), result)
                        : shift.otherReads().execute(request, node, client);
                replies.put(key, reply);
                if (reply.outcome() != Outcome.OK) {
                    break;
                }
            }
        }
        return replies;
    }
}
