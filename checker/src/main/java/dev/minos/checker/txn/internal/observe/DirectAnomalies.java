package dev.minos.checker.txn.internal.observe;

import static dev.minos.checker.txn.IsolationLevel.CURSOR_STABILITY;
import static dev.minos.checker.txn.IsolationLevel.READ_ATOMIC;
import static dev.minos.checker.txn.IsolationLevel.READ_COMMITTED;
import static dev.minos.checker.txn.IsolationLevel.READ_UNCOMMITTED;
import static dev.minos.checker.txn.IsolationLevel.UPDATE_ATOMIC;

import dev.minos.checker.Anomaly;
import dev.minos.checker.txn.IsolationLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts and words the anomalies that need no graph. Only the first few of each name are kept. The evidence includes the
 * author of each value that matters. A {@code place} is that of an element in a list, and 0 for a register. One thread.
 */
final class DirectAnomalies {
    private static final int MOST_PER_NAME = 10;
    private static final String UNWRITTEN = "unwritten-value";
    private static final String INTERNAL = "internal";

    private final Symbols symbols;
    private final Writes writes;
    private final Mentions names;
    private final List<RefutingAnomaly> found = new ArrayList<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private @Nullable String firstMissedOwnWrite;
    private int missedOwnWrites;

    DirectAnomalies(Symbols symbols, Writes writes, Mentions names) {
        this.symbols = symbols;
        this.writes = writes;
        this.names = names;
    }

    List<RefutingAnomaly> all() {
        return List.copyOf(found);
    }

    Map<String, Integer> counts() {
        return Map.copyOf(counts);
    }

    /** Null if every transaction sees its own writes. */
    @Nullable
    String ownWriteWarning() {
        return firstMissedOwnWrite == null
                ? null
                : firstMissedOwnWrite
                        + (missedOwnWrites == 1 ? "" : " (the first of " + missedOwnWrites + " such reads)");
    }

    void unwritten(Read read, int place, long value) {
        if (wants(UNWRITTEN)) {
            String text = "%s saw %s in %s, but no transaction wrote it."
                    .formatted(reader(read), symbols.valueText(value), key(read));
            add(UNWRITTEN, text, Stream.of(names.read(read, place)), READ_UNCOMMITTED);
        }
    }

    void withoutInitial(Read read) {
        if (wants(UNWRITTEN)) {
            String text = "%s saw a list in %s that does not begin with the initial %s."
                    .formatted(reader(read), key(read), symbols.valueText(symbols.initialValue(read.key())));
            add(UNWRITTEN, text, Stream.of(names.read(read, 0)), READ_UNCOMMITTED);
        }
    }

    void duplicate(Read read, int place, int write) {
        if (wants("duplicate-elements")) {
            String text = "%s saw %s twice in %s.".formatted(reader(read), names.value(write), key(read));
            Phrase twice = names.read(read, names.place(read, write), place);
            add("duplicate-elements", text, Stream.of(wrote(write, " once"), twice), READ_UNCOMMITTED);
        }
    }

    void reordered(Read read, int place, int write) {
        if (wants("reordered-appends")) {
            int earlier = writes.previous(write);
            String text = "%s saw %s in %s without %s before it, although one transaction appended both in that order."
                    .formatted(reader(read), names.value(write), key(read), names.value(earlier));
            Phrase result = names.read(read, place, names.place(read, earlier));
            add("reordered-appends", text, Stream.of(wroteBoth(earlier, write), result), READ_UNCOMMITTED);
        }
    }

    void aborted(Read read, int place, int write) {
        if (wants("G1a")) {
            String text =
                    "%s saw a write of %s, which failed (aborted read).".formatted(reader(read), names.author(write));
            add("G1a", text, Stream.of(wrote(write, " and failed"), names.read(read, place)), READ_COMMITTED);
        }
    }

    void intermediate(Read read, int write) {
        if (wants("G1b")) {
            String text = "%s saw %s between two writes of %s (intermediate read)."
                    .formatted(reader(read), key(read), names.author(write));
            int later = write + 1;
            while (writes.previous(later) != write) {
                later++;
            }
            add("G1b", text, Stream.of(wroteBoth(write, later), showing(read, write)), READ_COMMITTED);
        }
    }

    void dirtyUpdate(Read read, int failed, int write) {
        if (wants("dirty-update")) {
            String text = "%s committed on top of an append of %s, which failed."
                    .formatted(names.author(write), names.author(failed));
            Phrase both = names.read(read, names.place(read, failed), names.place(read, write));
            add(
                    "dirty-update",
                    text,
                    Stream.of(wrote(failed, " and failed"), names.wrote(write), both),
                    READ_COMMITTED);
        }
    }

    void incompatible(Read one, Read other) {
        if (wants("incompatible-order")) {
            String text = "Two reads of %s disagree: neither is a prefix of the other.".formatted(key(one));
            add("incompatible-order", text, difference(one, other), READ_COMMITTED);
        }
    }

    void future(Read read, int write) {
        if (wants("future-read")) {
            String text = "%s saw its own write to %s before it made it.".formatted(reader(read), key(read));
            add("future-read", text, Stream.of(showing(read, write), wrote(write, " afterwards")), READ_COMMITTED);
        }
    }

    /** @param latest the reader's latest write to the key */
    void missedOwnWrite(Read read, int latest) {
        if (missedOwnWrites++ == 0) {
            firstMissedOwnWrite = "%s misses its own write, an internal anomaly: %s, and then %s"
                    .formatted(reader(read), names.wrote(latest), names.read(read));
        }
        if (!wants(INTERNAL)) {
            return;
        }
        // From the end, up to the first element that is not the write that belongs there.
        List<Long> elements = names.elements(read);
        List<Phrase> facts = new ArrayList<>();
        int place = elements.size();
        for (int own = latest; own != Writes.NONE; own = writes.previous(own)) {
            facts.add(0, names.wrote(own));
            if (--place < 0 || elements.get(place) != writes.value(own)) {
                break;
            }
        }
        facts.add(Phrase.of("afterwards, %s", names.read(read, place)));
        String text = "A read of %s by %s contradicts its own earlier writes.".formatted(key(read), reader(read));
        add(INTERNAL, text, Stream.concat(authorAt(read, place), facts.stream()), READ_ATOMIC);
    }

    void unrepeatable(Read earlier, Read read) {
        if (wants(INTERNAL)) {
            String text = "%s read %s twice and saw different versions.".formatted(reader(read), key(read));
            add(INTERNAL, text, difference(earlier, read), READ_ATOMIC);
        }
    }

    /** Each of the two reads saw the version, and is followed by a write. */
    void lostUpdate(int version, Read one, int oneWrite, Read other, int otherWrite) {
        if (wants("lost-update")) {
            String text = "%s and %s read the same version of %s, and both changed it."
                    .formatted(reader(one), reader(other), key(one));
            Stream<Phrase> author = writes.isInitial(version) ? Stream.of() : Stream.of(names.wrote(version));
            Stream<Phrase> updates = Stream.of(names.update(one, oneWrite), names.update(other, otherWrite));
            add("lost-update", text, Stream.concat(author, updates), CURSOR_STABILITY, UPDATE_ATOMIC);
        }
    }

    /** The authors of the elements at which two reads part, then both reads. */
    private Stream<Phrase> difference(Read one, Read other) {
        List<Long> first = names.elements(one);
        List<Long> second = names.elements(other);
        int place = 0;
        while (place < Math.min(first.size(), second.size()) && first.get(place).equals(second.get(place))) {
            place++;
        }
        return Stream.concat(
                Stream.concat(authorAt(one, place), authorAt(other, place)),
                Stream.of(names.read(one, place), names.read(other, place)));
    }

    private Stream<Phrase> authorAt(Read read, int place) {
        List<Long> elements = names.elements(read);
        int write = place >= 0 && place < elements.size() ? writes.find(read.key(), elements.get(place)) : Writes.NONE;
        return write == Writes.NONE || writes.transaction(write) == read.row()
                ? Stream.of()
                : Stream.of(names.wrote(write));
    }

    private Phrase showing(Read read, int write) {
        return names.read(read, names.place(read, write));
    }

    private Phrase wrote(int write, String continuation) {
        return Phrase.of("%s%s", names.wrote(write), continuation);
    }

    private Phrase wroteBoth(int earlier, int later) {
        return Phrase.of("%s and then %s %s", names.wrote(earlier), names.verb(), names.value(later));
    }

    private boolean wants(String name) {
        return counts.merge(name, 1, Integer::sum) <= MOST_PER_NAME;
    }

    private void add(String name, String description, Stream<Phrase> facts, IsolationLevel... refuted) {
        Anomaly anomaly = new Anomaly(name, description, facts.map(Phrase::fact).toList());
        found.add(new RefutingAnomaly(anomaly, List.of(refuted)));
    }

    private Phrase reader(Read read) {
        return names.transaction(read.row());
    }

    private String key(Read read) {
        return names.key(read.key());
    }
}
