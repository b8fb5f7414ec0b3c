package dev.minos.checker.txn.internal.observe;

import static dev.minos.checker.txn.IsolationLevel.CURSOR_STABILITY;
import static dev.minos.checker.txn.IsolationLevel.READ_ATOMIC;
import static dev.minos.checker.txn.IsolationLevel.READ_COMMITTED;
import static dev.minos.checker.txn.IsolationLevel.READ_UNCOMMITTED;
import static dev.minos.checker.txn.IsolationLevel.UPDATE_ATOMIC;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.checker.txn.IsolationLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Collects and words the anomalies that need no graph. Only the first few of each name are kept. One thread. */
final class DirectAnomalies {
    private static final int MOST_PER_NAME = 10;

    private final Writes writes;
    private final Names names;
    private final List<Finding> found = new ArrayList<>();
    private final Map<String, Integer> counts = new HashMap<>();

    /** A read by {@code row}, whose result is worded only if it is reported. */
    record Read(int row, int key, Supplier<String> result) {}

    DirectAnomalies(Writes writes, Names names) {
        this.writes = writes;
        this.names = names;
    }

    List<Finding> all() {
        return List.copyOf(found);
    }

    void unwritten(Read read, String value) {
        if (wants("unwritten-value")) {
            String text = reader(read) + " saw " + value + " in " + key(read) + ", but no transaction wrote it.";
            add(Anomaly.of("unwritten-value", text, fact(read)), READ_UNCOMMITTED);
        }
    }

    void duplicate(Read read, int write) {
        if (wants("duplicate-elements")) {
            String text = reader(read) + " saw " + names.value(write) + " twice in " + key(read) + ".";
            add(Anomaly.of("duplicate-elements", text, names.writeFact(write, " once"), fact(read)), READ_UNCOMMITTED);
        }
    }

    void reordered(Read read, int write) {
        if (wants("reordered-appends")) {
            String earlier = names.value(writes.previous(write));
            String text = reader(read) + " saw " + names.value(write) + " in " + key(read) + " without " + earlier
                    + " before it, although one transaction appended both in that order.";
            Evidence appends = names.writeFact(write, " after it appended " + earlier);
            add(Anomaly.of("reordered-appends", text, appends, fact(read)), READ_UNCOMMITTED);
        }
    }

    void aborted(Read read, int write) {
        if (wants("G1a")) {
            String text = reader(read) + " saw a write of " + author(write) + ", which failed (aborted read).";
            add(Anomaly.of("G1a", text, names.writeFact(write, " and failed"), fact(read)), READ_COMMITTED);
        }
    }

    void intermediate(Read read, int write) {
        if (wants("G1b")) {
            String text = reader(read) + " saw " + key(read) + " between two writes of " + author(write)
                    + " (intermediate read).";
            Evidence written = names.writeFact(write, " and then changed the key again");
            add(Anomaly.of("G1b", text, written, fact(read)), READ_COMMITTED);
        }
    }

    void dirtyUpdate(Read read, int failed, int write) {
        if (wants("dirty-update")) {
            String text = author(write) + " committed on top of an append of " + author(failed) + ", which failed.";
            Evidence first = names.writeFact(failed, " and failed");
            add(Anomaly.of("dirty-update", text, first, names.writeFact(write, ""), fact(read)), READ_COMMITTED);
        }
    }

    void incompatible(Read one, Read other) {
        if (wants("incompatible-order")) {
            String text = "Two reads of " + key(one) + " disagree: neither is a prefix of the other.";
            add(Anomaly.of("incompatible-order", text, fact(one), fact(other)), READ_COMMITTED);
        }
    }

    void future(Read read, int write) {
        if (wants("future-read")) {
            String text = reader(read) + " saw its own write to " + key(read) + " before it made it.";
            add(Anomaly.of("future-read", text, fact(read), names.writeFact(write, " afterwards")), READ_COMMITTED);
        }
    }

    void missedOwnWrite(Read read, int write) {
        if (wants("internal")) {
            String text = "A read of " + key(read) + " by " + reader(read) + " contradicts its own earlier writes.";
            add(Anomaly.of("internal", text, names.writeFact(write, ""), fact(read)), READ_ATOMIC);
        }
    }

    void unrepeatable(Read read, String earlier) {
        if (wants("internal")) {
            String text = reader(read) + " read " + key(read) + " twice and saw different versions.";
            add(Anomaly.of("internal", text, names.readFact(read.row(), read.key(), earlier), fact(read)), READ_ATOMIC);
        }
    }

    void lostUpdate(int version, int one, int other) {
        if (wants("lost-update")) {
            String text = author(one) + " and " + author(other) + " read the same version of "
                    + names.key(writes.key(one)) + ", and both changed it.";
            String after = writes.isInitial(version)
                    ? " after it read the initial state"
                    : " after it read the version in which " + names.write(version);
            Anomaly anomaly =
                    Anomaly.of("lost-update", text, names.writeFact(one, after), names.writeFact(other, after));
            add(anomaly, CURSOR_STABILITY, UPDATE_ATOMIC);
        }
    }

    private boolean wants(String name) {
        return counts.merge(name, 1, Integer::sum) <= MOST_PER_NAME;
    }

    private void add(Anomaly anomaly, IsolationLevel... refuted) {
        found.add(new Finding(anomaly, List.of(refuted)));
    }

    private Evidence fact(Read read) {
        return names.readFact(read.row(), read.key(), read.result().get());
    }

    private String reader(Read read) {
        return names.transaction(read.row());
    }

    private String key(Read read) {
        return names.key(read.key());
    }

    private String author(int write) {
        return names.transaction(writes.transaction(write));
    }
}
