package dev.minos.scenario.internal.verdict;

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
        boolean isRefusal = line.startsWith("fail ") && !line.startsWith("fail log-sync");
        String verb = isRefusal ? "refuse" : line.split(" ", 2)[0];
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
