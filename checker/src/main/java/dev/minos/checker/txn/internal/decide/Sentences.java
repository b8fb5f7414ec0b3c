package dev.minos.checker.txn.internal.decide;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.txn.internal.graph.Kind;
import dev.minos.checker.txn.internal.observe.Mentions;
import dev.minos.checker.txn.internal.observe.Observations;
import dev.minos.checker.txn.internal.observe.Phrase;
import dev.minos.checker.txn.internal.observe.Read;
import dev.minos.checker.txn.internal.observe.Reads;
import dev.minos.checker.txn.internal.observe.Writes;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.format.AbbreviatedEvents;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Words a proof: the edges of a cycle, then the facts that they rest on, each after those that it needs. One use. */
final class Sentences {
    private static final int MOST_NAMED = 6;

    private final Observations seen;
    private final History whole;
    private final History history;
    private final Writes writes;
    private final Reads reads;
    private final Mentions names;
    private final List<Evidence> facts = new ArrayList<>();
    private final Set<Object> stated = new HashSet<>();

    /** The rows that the edges join. A fact that one of them can show needs no further transaction. */
    private final Set<Integer> members = new LinkedHashSet<>();

    /** @param whole the history of which {@code seen} may be a part */
    Sentences(Observations seen, History whole) {
        this.seen = seen;
        this.whole = whole;
        history = seen.history();
        writes = seen.writes();
        reads = seen.reads();
        names = seen.names();
    }

    /** @param predicate what is said of the cycle's transactions */
    Anomaly anomaly(String name, List<Link> cycle, String predicate) {
        for (Link link : cycle) {
            Phrase phrase = sentence(link);
            List<Integer> ends = List.of(history.index(link.from()), history.index(link.to()));
            facts.add(new Evidence(phrase.text(), ends, link.kind().text(), phrase.steps()));
        }
        support(cycle);
        members.stream().filter(row -> history.outcome(row) != Outcome.OK).forEach(this::committed);
        return new Anomaly(name, enumeration(cycle) + " " + predicate + ".", facts);
    }

    private String enumeration(List<Link> cycle) {
        int named = Math.min(MOST_NAMED, cycle.size()) - 1;
        String last = cycle.size() > MOST_NAMED
                ? (cycle.size() - named) + " more"
                : names.transaction(cycle.get(named).from()).text();
        return cycle.stream()
                .limit(named)
                .map(link -> names.transaction(link.from()).text())
                .collect(Collectors.joining(", ", "", " and " + last));
    }

    private Phrase sentence(Link link) {
        Phrase from = names.transaction(link.from());
        Phrase to = names.transaction(link.to());
        Read read = link.read();
        if (read != null) {
            Phrase quoted = names.read(read, names.place(read, link.write()));
            if (link.kind() == Kind.RW) {
                return Phrase.of("%s and missed %s", quoted, names.write(link.write()));
            }
            return Phrase.of("%s and saw %s", quoted, names.write(link.write()));
        }
        return switch (link.kind()) {
            case WW -> precedes(Objects.requireNonNull(link.order()));
            case PROCESS -> Phrase.of("process %s ran %s before %s", history.process(link.from()), from, to);
            default ->
                AbbreviatedEvents.isInvocationAssumed(history, link.to())
                        ? Phrase.of("%s is assumed to have completed before %s began", from, to)
                        : Phrase.of("%s completed before %s was invoked", from, to);
        };
    }

    private Phrase precedes(Order order) {
        return Phrase.of("%s precedes %s", names.writeWithKey(order.earlier), names.write(order.later));
    }

    private void support(List<Link> cycle) {
        cycle.forEach(link -> members.add(link.from()));
        for (Link link : cycle) {
            Order order = link.order();
            if (order != null && stated.add(order)) {
                justify(order);
            } else if (link.kind() == Kind.REALTIME && AbbreviatedEvents.isInvocationAssumed(history, link.to())) {
                assumedStart(link);
            }
        }
    }

    private void justify(Order order) {
        switch (order.basis) {
            case READ -> state(Phrase.of("%s, because %s", precedes(order), shownByRead(order)));
            case CHAIN -> chain(order);
            case FORCED -> forced(order);
            case SEARCH -> state(Phrase.of("%s, as the search inferred; no short proof was found", precedes(order)));
            case SUPPOSED -> {}
        }
    }

    private Phrase shownByRead(Order order) {
        Read witness = readsOf(writes.key(order.earlier))
                .filter(read -> seen.areLists() || read.row() == writes.transaction(order.later))
                .filter(read -> {
                    int earlier = names.place(read, order.earlier);
                    int later = names.place(read, order.later);
                    return earlier >= 0 && (later < 0 || later > earlier);
                })
                .findFirst()
                .orElseThrow();
        int later = names.place(witness, order.later);
        Phrase quoted = names.read(witness, names.place(witness, order.earlier), later);
        return seen.areLists() && later < 0 ? Phrase.of("%s, without %s", quoted, names.value(order.later)) : quoted;
    }

    /** The updates start at the last version that the later writer read, or else at the initial one. */
    private void chain(Order order) {
        int start = writes.initial(writes.key(order.earlier));
        for (int at = start; at != seen.next(order.earlier); at = seen.next(at)) {
            start = readOf(writes.transaction(order.later), at) == null ? start : at;
        }
        if (!writes.isInitial(start)) {
            justify(new Order(start, order.later, Order.Basis.READ));
        }
        if (start != order.earlier) {
            facts.add(Phrase.of("%s, because otherwise one of these updates would lose the latter:", precedes(order))
                    .fact());
        }
        for (int at = start; at != order.earlier; at = seen.next(at)) {
            Read read = Objects.requireNonNull(readOf(writes.transaction(seen.next(at)), at));
            facts.add(names.update(read, seen.next(at)).fact());
        }
    }

    private @Nullable Read readOf(int row, int version) {
        for (int read = reads.begin(row); read < reads.end(row); read++) {
            if (reads.version(read) == version) {
                return reads.step(read);
            }
        }
        return null;
    }

    private void forced(Order order) {
        support(order.otherwise);
        Phrase condition = order.premises.stream()
                .map(this::precedes)
                .reduce((one, other) -> Phrase.of("%s and %s", one, other))
                .map(all -> Phrase.of("if %s, then ", all))
                .orElse(Phrase.of(""));
        facts.add(Phrase.of("%s%s, because the opposite order closes this cycle:", condition, precedes(order))
                .fact());
        for (Link link : order.otherwise) {
            Phrase from = names.transaction(link.from());
            Phrase to = names.transaction(link.to());
            facts.add(
                    Phrase.of("in that case %s -%s-> %s: %s", from, link.kind().text(), to, sentence(link))
                            .fact());
        }
    }

    /** An assumed invocation follows the previous completion of its process. */
    private void assumedStart(Link link) {
        int previous = IntStream.range(0, whole.size())
                .filter(row -> whole.process(row) == history.process(link.to())
                        && whole.invoked(row) < history.invoked(link.to()))
                .max()
                .orElseThrow();
        Phrase before = Mentions.transaction(whole, previous);
        Phrase ran = Phrase.of(
                "the file lacks invocations, but process %s ran %s before %s",
                whole.process(previous), before, names.transaction(link.to()));
        state(
                whole.index(previous) == history.index(link.from())
                        ? ran
                        : Phrase.of("%s, and %s is listed before %s", ran, names.transaction(link.from()), before));
    }

    /** An indeterminate transaction takes part only because a read saw it. */
    private void committed(int row) {
        for (int write = writes.begin(row); write < writes.end(row); write++) {
            int own = write;
            Read witness = Stream.concat(readsOf(writes.key(write)), readsOfVersion(write))
                    .filter(read -> names.place(read, own) >= 0)
                    .findFirst()
                    .orElse(null);
            if (witness != null) {
                state(Phrase.of(
                        "%s is indeterminate but took effect, because %s and saw %s",
                        names.transaction(row), names.read(witness, names.place(witness, write)), names.write(write)));
                return;
            }
        }
        throw new IllegalStateException("no read saw " + names.transaction(row));
    }

    /** The members' reads of a key, then the longest read of a list. */
    private Stream<Read> readsOf(int key) {
        Stream<Read> own = members.stream()
                .flatMap(
                        row -> IntStream.range(reads.begin(row), reads.end(row)).mapToObj(reads::step))
                .filter(read -> read.key() == key);
        return Stream.concat(own, Stream.ofNullable(seen.longestRead(key)));
    }

    private Stream<Read> readsOfVersion(int write) {
        return seen.readsByVersion().size(write) == 0
                ? Stream.of()
                : Stream.of(reads.step(seen.readsByVersion().member(write, 0)));
    }

    private void state(Phrase phrase) {
        if (stated.add(phrase)) {
            facts.add(phrase.fact());
        }
    }
}
