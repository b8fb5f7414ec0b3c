package dev.minos.scenario.internal.record.baseline;

import dev.minos.history.Outcome;
import dev.minos.scenario.Workload;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the responses of a healthy cluster, and says what the cluster owes after its faults. Nodes serve a request
 * at the same time if each served the latest one that it got, so a leader that moves does not make its followers
 * servers. The class is thread-safe.
 */
public final class ServiceTally {
    /** An endless run without faults could otherwise collect them without a bound. */
    private static final int MOST_REFUSALS = 32;

    private final SystemUnderTest system;
    private final Map<String, Service> services;

    /** For each kind of request, the nodes that served the latest one. */
    private final Map<String, Set<String>> serving = new HashMap<>();

    public ServiceTally(SystemUnderTest system, Baseline measured) {
        this.system = system;
        this.services = new HashMap<>(measured.services());
    }

    /**
     * Returns the name of a kind of request. All changes have one name. Other requests have their mode and their
     * function, as in {@code consistent read}.
     */
    static String nameOf(Request request) {
        return request.changes() ? Workload.WRITE : request.mode() + " " + request.f();
    }

    /** Records a node's response. A mismatch is ignored, because a node may decide it without serving changes. */
    public void responded(String node, Request request, Reply reply) {
        if (reply.isUnsupported() || Reply.MISMATCH.equals(reply.error())) {
            return;
        }
        String refusal = Service.isRefusal(reply) ? Service.kindOf(reply, system.nodes()) : null;
        count(node, nameOf(request), reply.outcome() == Outcome.OK, refusal);
    }

    private synchronized void count(String node, String name, boolean isServed, @Nullable String refusal) {
        Service known = services.getOrDefault(name, Service.UNSEEN);
        Set<String> now = serving.computeIfAbsent(name, first -> new HashSet<>());
        if (isServed) {
            if (now.add(node) && now.size() > known.servers().size()) {
                services.put(name, new Service(now, known.refusals()));
            }
            return;
        }
        now.remove(node);
        if (refusal != null
                && known.refusals().size() < MOST_REFUSALS
                && !known.refusals().contains(refusal)) {
            Set<String> refusals = new HashSet<>(known.refusals());
            refusals.add(refusal);
            services.put(name, new Service(known.servers(), refusals));
        }
    }

    public synchronized Map<String, Service> services() {
        return Map.copyOf(services);
    }

    /**
     * Returns whether each node must take a write. A node that has lost its shards in a failover may refuse every key.
     */
    public boolean owesWritesAtEveryNode() {
        Service writes = services().getOrDefault(Workload.WRITE, Service.UNSEEN);
        return writes.servers().containsAll(system.members())
                && (!isSharded() || writes.refusals().isEmpty());
    }

    /** Returns whether a node leaves this read to another, as nodes of the healthy cluster did. */
    public boolean excuses(String mode, Reply failure) {
        List<Service> reads = reads(mode);
        if (isSharded()) {
            // The owner of a key is unknown, so a mode in which nothing was read yet has no node that owes it.
            return Service.isRefusal(failure)
                    && (reads.isEmpty() || reads.stream().anyMatch(read -> read.hasRefusal(failure, system.nodes())));
        }
        return leftToSome(mode).stream().anyMatch(read -> read.hasRefusal(failure, system.nodes()));
    }

    /** Returns how many nodes served this mode at a time while the others refused it; 0 if none refused it. */
    public int serversBesideRefusals(String mode) {
        return leftToSome(mode).stream()
                .mapToInt(read -> read.servers().size())
                .max()
                .orElse(0);
    }

    /**
     * Returns the reads of a mode that some nodes leave to others. Minos' own nodes serve every read, and the nodes of
     * a sharded store serve different keys.
     */
    private List<Service> leftToSome(String mode) {
        return isSharded() || system.capabilities().contains(Capability.MINOS_NODE)
                ? List.of()
                : reads(mode).stream()
                        .filter(read -> read.isLeftToSome(system.members()))
                        .toList();
    }

    private List<Service> reads(String mode) {
        return services().entrySet().stream()
                .filter(request -> request.getKey().startsWith(mode + " "))
                .map(Map.Entry::getValue)
                .toList();
    }

    public boolean isSharded() {
        return system.capabilities().contains(Capability.SHARDED);
    }
}
