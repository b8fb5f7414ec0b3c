package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Action;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.ProcessFault.Verb;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Kills, pauses or restarts nodes. Each must respond before, not during, and again after the fault. */
final class NodeCommandEffect extends CommandEffect {
    private static final Duration RESPONSE_PATIENCE = Duration.ofSeconds(5);

    private final Verb verb;
    private final Action action;
    private volatile List<String> nodes;
    /** Those that it holds down. */
    private final List<String> hit = new ArrayList<>();

    NodeCommandEffect(ExternalFaults faults, Verb verb, List<String> nodes) {
        super(faults);
        this.verb = verb;
        this.action = verb == Verb.PAUSE ? Action.PAUSE : Action.KILL;
        this.nodes = nodes;
    }

    @Override
    public List<String> nodes() {
        return nodes;
    }

    @Override
    void inject() throws IOException, CannotInjectException {
        List<String> responding = new ArrayList<>();
        for (String node : nodes) {
            if (faults.isDown(node)) {
                continue;
            }
            if (!ClusterObserver.until(() -> faults.store.responds(node), RESPONSE_PATIENCE)) {
                throw new CannotInjectException(node + " does not respond even without this fault");
            }
            responding.add(node);
        }
        if (responding.isEmpty()) {
            throw new CannotInjectException("other faults already hold " + nodes + " down");
        }
        nodes = List.copyOf(responding);
        for (String node : responding) {
            hit.add(node);
            faults.down.add(node);
            apply(faults.commands.change(action, node, node));
            if (verb == Verb.RESTART) {
                awaitSilence();
                revert();
                awaitReady();
            }
        }
    }

    @Override
    SortedMap<String, String> verify() throws IOException {
        awaitSilence();
        SortedMap<String, String> facts = new TreeMap<>();
        nodes.forEach(node -> facts.put(node, "stopped responding after '" + action.key() + "'"));
        return facts;
    }

    private void awaitSilence() throws IOException {
        for (String node : hit) {
            if (!ClusterObserver.until(() -> faults.observer.isSilent(node), faults.commands.timeout())) {
                Command command = faults.commands.command(action, node, node);
                throw new IOException(faults.ineffective(command.toString(), node + " still responds"));
            }
        }
    }

    @Override
    void release() {
        for (String node : hit) {
            faults.down.remove(node);
            faults.owedNodes.put(node, faults.commands.command(action.partner(), node, node));
        }
        hit.clear();
    }

    @Override
    boolean isAbsent() {
        return nodes.stream().allMatch(faults.store::responds);
    }

    @Override
    SortedMap<String, String> recovery() throws IOException {
        awaitReady();
        SortedMap<String, String> facts = new TreeMap<>();
        for (String node : nodes) {
            facts.put(node, faults.owedNodes.containsKey(node) ? "is checked when the other faults end" : "responds");
        }
        return facts;
    }

    /** The next fault should meet a whole cluster. If it does not become ready, the liveness checks say so. */
    private void awaitReady() throws IOException {
        if (faults.down.isEmpty() && faults.cut.isEmpty()) {
            boolean ignored =
                    ClusterObserver.until(() -> nodes.stream().allMatch(faults.store::isUp), faults.commands.timeout());
        }
    }
}
