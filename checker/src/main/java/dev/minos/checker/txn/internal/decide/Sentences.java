package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.txn.internal.graph.Cycle;
import dev.minos.checker.txn.internal.graph.Dependency;
import dev.minos.checker.txn.internal.observe.Names;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import dev.minos.history.History;
import java.util.List;
import java.util.stream.Collectors;

/** Words a cycle. The graph keeps no reasons, so the steps behind each edge are looked up here. */
final class Sentences {
    private static final int MOST_NAMED = 6;

    private final Observations seen;
    private final History history;
    private final Writes writes;
    private final Reads reads;
    private final Names names;

    Sentences(Observations seen) {
        this.seen = seen;
        history = seen.history();
        writes = seen.writes();
        reads = seen.reads();
        names = seen.names();
    }

    /** @param predicate what is said of the cycle's transactions */
    Anomaly anomaly(String name, Cycle cycle, String predicate) {
        List<Evidence> evidence = cycle.edges().stream()
                .map(edge -> new Evidence(
                        sentence(edge)
                                + (edge.inferred() ? " (inferred: the opposite order also leads to a cycle)" : ""),
                        List.of(history.index(edge.from()), history.index(edge.to())),
                        edge.kind().text()))
                .toList();
        return new Anomaly(name, members(cycle) + " " + predicate + ".", evidence);
    }

    private String members(Cycle cycle) {
        int named = Math.min(MOST_NAMED, cycle.length()) - 1;
        String last = cycle.length() > MOST_NAMED
                ? (cycle.length() - named) + " more"
                : names.transaction(cycle.edges().get(named).from());
        return cycle.edges().stream()
                .limit(named)
                .map(edge -> names.transaction(edge.from()))
                .collect(Collectors.joining(", ", "", " and " + last));
    }

    private String sentence(Dependency edge) {
        String from = names.transaction(edge.from());
        String to = names.transaction(edge.to());
        return switch (edge.kind()) {
            case WW -> overwrite(edge);
            case WR -> readFrom(edge);
            case RW -> missedWrite(edge);
            case PROCESS -> "process " + history.process(edge.from()) + " ran " + from + " before " + to;
            default -> from + " completed before " + to + " was invoked";
        };
    }

    private String overwrite(Dependency edge) {
        for (int earlier = writes.end(edge.from()) - 1; earlier >= writes.begin(edge.from()); earlier--) {
            int later = laterWrite(edge, writes.key(earlier), earlier);
            if (later != Writes.NONE) {
                boolean unread = seen.areLists() && !edge.inferred() && seen.isOpen(later);
                return names.writeWithKey(earlier) + " before " + names.write(later)
                        + (unread ? ", which no read contains" : "");
            }
        }
        throw unexplained(edge);
    }

    private String missedWrite(Dependency edge) {
        for (int read = reads.begin(edge.from()); read < reads.end(edge.from()); read++) {
            int later = laterWrite(edge, reads.key(read), reads.version(read));
            if (later != Writes.NONE) {
                String what = seen.areLists() ? "" : names.value(reads.version(read)) + " from ";
                return names.transaction(edge.from()) + " read " + what + names.key(reads.key(read)) + " before "
                        + names.write(later);
            }
        }
        throw unexplained(edge);
    }

    private String readFrom(Dependency edge) {
        for (int read = reads.begin(edge.to()); read < reads.end(edge.to()); read++) {
            for (int write = writes.end(edge.from()) - 1; write >= writes.begin(edge.from()); write--) {
                if (edge.key() == Dependency.ANY_KEY ? reads.version(read) == write : writes.key(write) == edge.key()) {
                    return names.writeWithKey(write) + ", and " + names.transaction(edge.to()) + " read it";
                }
            }
        }
        throw unexplained(edge);
    }

    /** The write of the edge's target that comes after a version, or {@link Writes#NONE}. */
    private int laterWrite(Dependency edge, int key, int version) {
        for (int write = writes.begin(edge.to()); write < writes.end(edge.to()); write++) {
            if (writes.key(write) == key
                    && (edge.key() == Dependency.ANY_KEY
                            ? follows(write, version)
                            : key == edge.key() && !writes.isIntermediate(write))) {
                return write;
            }
        }
        return Writes.NONE;
    }

    private boolean follows(int write, int version) {
        if (!seen.isOpen(write)) {
            return seen.next(version) == write;
        }
        int at = writes.initial(writes.key(write));
        while (at != version && at != Writes.NONE) {
            at = seen.next(at);
        }
        return at == version;
    }

    private static IllegalStateException unexplained(Dependency edge) {
        return new IllegalStateException("no steps explain " + edge);
    }
}
