package dev.minos.fault.internal.life;

import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.Link;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Targets;
import java.util.List;
import java.util.Set;

/**
 * What an active fault means for the supervisor.
 *
 * @param number pairs its events in the records of the nodes
 */
record ActiveFault(int number, Fault fault, FaultKind kind, List<String> nodes, Set<Link> links) {
    ActiveFault(int number, Fault fault, Effect effect) {
        this(number, fault, FaultKind.of(fault), List.copyOf(effect.nodes()), Set.copyOf(effect.links()));
    }

    boolean holdsDown(String node) {
        return kind.holdsNodesDown() && nodes.contains(node);
    }

    /** Of the failpoints that fail, only that of the log damages anything. The others reject messages. */
    boolean isAmong(Set<String> verbs) {
        return verbs.contains(kind.verb()) && (kind != FaultKind.FAIL || Targets.isLogSync(fault));
    }

    /** Nodes that one fault has stopped start together, so it does not keep them from each other. */
    boolean separates(String node, String other) {
        if (kind.impact().stopsNodes()) {
            return nodes.contains(other) && !nodes.contains(node);
        }
        return (kind.impact().silencesLinks() || kind == FaultKind.RESET || kind == FaultKind.FLAKY)
                && !node.equals(other)
                && (links.contains(new Link(node, other)) || links.contains(new Link(other, node)));
    }
}
