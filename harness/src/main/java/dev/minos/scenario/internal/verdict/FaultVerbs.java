package dev.minos.scenario.internal.verdict;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.kind.Targets;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which faults a run has had, by their first words: what the logs of nodes may complain of. Belongs to one thread. */
public final class FaultVerbs {
    private final Set<String> all = new TreeSet<>();
    private final Map<String, Set<String>> byNode = new TreeMap<>();

    FaultVerbs copy() {
        FaultVerbs copy = new FaultVerbs();
        copy.all.addAll(all);
        byNode.forEach((node, verbs) -> copy.byNode.put(node, new TreeSet<>(verbs)));
        return copy;
    }

    public void add(String line, Collection<String> nodes) {
        // Of the failpoints that fail only this one damages anything; others turn messages away.
        boolean isRefusal =
                FaultKind.find(line).orElse(null) == FaultKind.FAIL && !Targets.isLogSync(Fault.parse(line));
        String verb = isRefusal ? "refuse" : FaultKind.verbOf(line);
        all.add(verb);
        nodes.forEach(
                node -> byNode.computeIfAbsent(node, unused -> new TreeSet<>()).add(verb));
    }

    /** Of all faults. */
    public Set<String> all() {
        return Set.copyOf(all);
    }

    /** Of those that hit this node itself. */
    public Set<String> at(String node) {
        return Set.copyOf(byNode.getOrDefault(node, Set.of()));
    }
}
