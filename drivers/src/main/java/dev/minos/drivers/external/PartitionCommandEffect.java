package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Action;
import dev.minos.drivers.external.FaultCommands.Change;
import dev.minos.fault.Link;
import dev.minos.system.internal.spi.Lifecycle;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Cuts links. Each must carry data before, not during, and again after the fault, unless other faults hide it. */
final class PartitionCommandEffect extends CommandEffect {
    private final SortedSet<Link> links;
    /** Those that were seen open before. */
    private Set<Link> observed = Set.of();

    private boolean isActive;

    PartitionCommandEffect(ExternalFaults faults, SortedSet<Link> links) {
        super(faults);
        this.links = links;
    }

    @Override
    public List<String> nodes() {
        return links.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public SortedSet<Link> links() {
        return links;
    }

    @Override
    void inject() throws IOException {
        observed = faults.observable(links);
        Set<Link> closed = new TreeSet<>(observed);
        if (!faults.awaitOpen(closed)) {
            throw new IOException("it cannot be verified: " + closed + " carry no data even before it, "
                    + faults.observer.method() + hint());
        }
        isActive = true;
        faults.cut.addAll(links);
        for (Change change : faults.commands.cuts(links)) {
            apply(change);
        }
    }

    @Override
    SortedMap<String, String> verify() throws IOException {
        Set<Link> open = new TreeSet<>(observed);
        Lifecycle.Condition isCut = () -> {
            open.clear();
            open.addAll(faults.observer.open(observed));
            return open.isEmpty();
        };
        // Twice, because a busy cluster can look cut for a moment.
        Lifecycle.Condition staysCut = () -> {
            boolean wasCut = isCut.holds();
            return wasCut && isCut.holds();
        };
        if (!ClusterObserver.until(staysCut, faults.commands.timeout())) {
            Command command = faults.commands.command(Action.PARTITION, "n1", "n1");
            String symptom = open + " still carry data, " + faults.observer.method() + ",";
            throw new IOException(faults.ineffective(command.toString(), symptom) + hint());
        }
        return facts("carries no data");
    }

    private String hint() {
        return faults.commands.has(Action.REACHES) ? "" : " (a 'reaches' command can test the links directly)";
    }

    @Override
    void release() {
        if (isActive) {
            links.forEach(faults.cut::remove);
            faults.owedLinks.addAll(observed);
        }
        isActive = false;
    }

    @Override
    boolean isAbsent() throws IOException {
        return faults.observer.open(observed).equals(observed);
    }

    @Override
    SortedMap<String, String> recovery() {
        SortedMap<String, String> facts = facts("carries data");
        faults.owedLinks.forEach(link -> facts.replace(link.toString(), "is checked when the other faults end"));
        return facts;
    }

    private SortedMap<String, String> facts(String seen) {
        SortedMap<String, String> facts = new TreeMap<>();
        String fact = seen + ", " + faults.observer.method();
        links.forEach(link -> facts.put(link.toString(), observed.contains(link) ? fact : "hidden by other faults"));
        return facts;
    }
}
