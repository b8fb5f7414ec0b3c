package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Action;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.Link;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The faults that are active in one external cluster. Safe for use by many threads: effects hold this object's monitor, so
 * one command or verification runs at a time.
 *
 * <p>Overlapping faults can hide that one was undone: a restarted node may not respond without a majority. Such a check is
 * owed until the faults that hide it are undone too.
 */
public final class ExternalFaults implements AutoCloseable {
    final FaultCommands commands;
    final ClusterObserver.Store store;
    final ClusterObserver observer;
    final Changes changes = new Changes();

    /** Killed or paused. */
    final Set<String> down = ConcurrentHashMap.newKeySet();
    /** Once for each fault that cuts it. */
    final List<Link> cut = new ArrayList<>();

    /** Nodes that should respond again, with the command that was to bring them back. */
    final Map<String, Command> owedNodes = new TreeMap<>();

    final Set<Link> owedLinks = new TreeSet<>();

    public ExternalFaults(FaultCommands commands, ClusterObserver.Store store) {
        this.commands = commands;
        this.store = store;
        this.observer = new ClusterObserver(commands, store);
    }

    /** See {@link dev.minos.fault.Cluster#effect}. */
    public Effect effect(Fault fault) throws CannotInjectException {
        String obstacle = commands.obstacle(fault);
        if (obstacle != null) {
            throw new CannotInjectException("it " + obstacle);
        }
        if (fault instanceof ProcessFault process) {
            Scope scope = new Scope(commands.nodes(), () -> null, new Random(0));
            return new NodeCommandEffect(this, process.verb(), process.target().resolve(scope));
        }
        return new PartitionCommandEffect(this, commands.links(fault));
    }

    /** Whether a fault has killed or paused the node. */
    public boolean isDown(String node) {
        return down.contains(node);
    }

    /** Those of the links that the active faults leave open, in a way that can be seen. */
    Set<Link> observable(Collection<Link> links) {
        boolean canServe = cut.isEmpty() && 2 * down.size() < commands.nodes().size();
        Set<Link> observable = new TreeSet<>(links);
        observable.removeIf(link -> !(canServe || commands.has(Action.REACHES)) || !isIntact(link));
        return observable;
    }

    private boolean isIntact(Link link) {
        return !isDown(link.from()) && !isDown(link.to()) && !cut.contains(link) && !cut.contains(link.reversed());
    }

    private boolean hasMajority(String node) {
        long together = commands.nodes().stream()
                .filter(other -> other.equals(node) || isIntact(new Link(node, other)))
                .count();
        return !isDown(node) && 2 * together > commands.nodes().size();
    }

    /** Waits until every node and link that should be back is seen to be. */
    void awaitOwed() throws IOException {
        for (String node : List.copyOf(owedNodes.keySet())) {
            if (hasMajority(node)) {
                Command undo = owedNodes.remove(node);
                if (!ClusterObserver.until(() -> store.responds(node), commands.timeout())) {
                    throw new IOException(ineffective(String.valueOf(undo), node + " does not respond"));
                }
            }
        }
        Set<Link> links = observable(owedLinks);
        owedLinks.removeAll(links);
        if (!awaitOpen(links)) {
            throw new IOException(ineffective(
                    commands.command(Action.HEAL, "n1", "n1").toString(),
                    links + " carry no data, " + observer.method() + ","));
        }
    }

    /** Leaves in {@code links} those that were not seen open. */
    boolean awaitOpen(Set<Link> links) throws IOException {
        return ClusterObserver.until(
                () -> {
                    links.removeAll(observer.open(links));
                    return links.isEmpty();
                },
                commands.timeout());
    }

    String ineffective(String command, String symptom) {
        return command + " exited with 0, but " + symptom + " after " + Durations.text(commands.timeout());
    }

    /** Runs the commands that undo whatever is still active. */
    @Override
    public synchronized void close() {
        changes.close();
    }
}
