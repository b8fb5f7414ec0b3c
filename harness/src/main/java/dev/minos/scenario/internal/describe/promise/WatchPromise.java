package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks watches: every change is delivered once and in order, and nothing else is.
 *
 * <p>Writers {@code write} values, each once, and {@code delete}; an acknowledged change reports its version, its index
 * in the store's single log. A {@code watch} receives the changes after the cursor that is its argument, each with its
 * version; the watches of one process are sequential. So the versions alone order everything, and five conditions are
 * checked:
 * <ol>
 *   <li>versions only increase for a watcher: nothing is delivered twice or late;
 *   <li>a delivered change was invoked before its delivery, and did not definitely fail;
 *   <li>no value is delivered at two versions: no write was applied twice;
 *   <li>all watchers receive the same change at one version, and its writer was acknowledged with that version;
 *   <li>a watcher that received a later version received every change after its start that was acknowledged or
 *     delivered to any watcher. (A delete of an absent key is no change; whether the key existed follows from what this
 *     watcher received.) If it started at the version of its own listing, that includes every write that was invoked
 *     after the listing, whatever its version.
 * </ol>
 */
public final class WatchPromise {
    /** The name of this guarantee, of its operations and of their mode. */
    public static final String WATCH = "watch";

    /** The error of a watch that cannot resume because the cluster has compacted the next change. */
    public static final String FORGOTTEN = "forgotten";

    private static final String PUT = "put";
    private static final String DELETED = "delete";
    private static final int LEAST_TOLD = 10;

    private final Map<Integer, Watcher> watchers = new TreeMap<>();
    private final Map<String, Operation> writersByValue = new HashMap<>();
    /** This holds the latest successful listing of each process. */
    private final Map<Integer, Operation> listings = new HashMap<>();
    /** The deletes, by key. */
    private final Map<String, List<Operation>> deletes = new HashMap<>();
    /** The change at each place of the log, as far as a watcher or a response has shown it. */
    private final TreeMap<Place, Known> known = new TreeMap<>();

    /** The version at which each value was delivered. */
    private final Map<String, Long> versions = new HashMap<>();

    private final Findings findings = new Findings(WATCH);
    private int operations;

    /** One change that a watcher was told of. */
    private record Told(String kind, String key, @Nullable String value, long version, Operation by) {
        boolean isSame(Told other) {
            return kind.equals(other.kind) && key.equals(other.key) && Objects.equals(value, other.value);
        }

        Place place() {
            return new Place(version, key);
        }

        String text() {
            return kind + " of " + key + (value == null ? "" : " = " + value);
        }
    }

    /** A version of a key. Changes of different keys may have the same version; then nobody says which came first. */
    private record Place(long version, String key) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byVersion = Long.compare(version, other.version);
            return byVersion != 0 ? byVersion : key.compareTo(other.key);
        }
    }

    /** What is known of a version of a key, and from whom. */
    private record Known(Told change, Operation source) {}

    /** All that one process was told, in order. */
    private static final class Watcher {
        private final long behind;
        private final @Nullable Operation listing;
        private final List<Told> told = new ArrayList<>();

        private Watcher(long behind, @Nullable Operation listing) {
            this.behind = behind;
            this.listing = listing;
        }

        long upTo() {
            return told.isEmpty() ? behind : told.get(told.size() - 1).version();
        }
    }

    private WatchPromise() {}

    /** Checks all watches of a history. */
    public static CheckResult check(History history) {
        WatchPromise promise = new WatchPromise();
        for (int i = 0; i < history.size(); i++) {
            promise.add(history.operation(i));
        }
        int told = promise.watchers.values().stream()
                .mapToInt(watcher -> watcher.told.size())
                .sum();
        if (told < LEAST_TOLD) {
            return CheckResult.of(Findings.nothing("watchers received " + told + " changes"));
        }
        promise.operations += told;
        if (!promise.isConvicted()) {
            promise.findings.good(WATCH, promise.operations);
        }
        return promise.findings.result();
    }

    /** Returns whether an operation of a history is a watch that received something. */
    public static boolean tells(History history, int operation) {
        return history.f(operation).equals(WATCH)
                && history.outcome(operation) == Outcome.OK
                && history.operation(operation).result() instanceof List<?> told
                && !told.isEmpty();
    }

    private void add(Operation operation) {
        switch (operation.f()) {
            case WATCH -> watched(operation);
            case Operation.WRITE -> {
                operations++;
                writersByValue.put(String.valueOf(operation.argument()), operation);
            }
            case Operation.DELETE -> {
                operations++;
                deletes.computeIfAbsent(String.valueOf(operation.key()), unused -> new ArrayList<>())
                        .add(operation);
            }
            case PagePromise.PAGE -> {
                if (operation.outcome() == Outcome.OK) {
                    listings.put(operation.process(), operation);
                }
            }
            default -> {
                // Nothing that a watch tells of.
            }
        }
    }

    private void watched(Operation operation) {
        Watcher watcher = watchers.computeIfAbsent(
                operation.process(), process -> new Watcher(Timeliness.cursor(operation), listings.get(process)));
        if (operation.outcome() == Outcome.OK && operation.result() instanceof List<?> list) {
            for (Object one : list) {
                if (one instanceof List<?> change && change.get(3) instanceof Long version) {
                    Object value = change.get(2);
                    watcher.told.add(new Told(
                            String.valueOf(change.get(0)),
                            String.valueOf(change.get(1)),
                            value == null ? null : String.valueOf(value),
                            version,
                            operation));
                }
            }
        }
    }

    private boolean isConvicted() {
        return watchers.values().stream().anyMatch(this::isOutOfOrder)
                || watchers.values().stream().anyMatch(this::isInvented)
                || watchers.values().stream().anyMatch(this::isContradicted)
                || areWritesContradicted()
                || watchers.values().stream().anyMatch(this::hasMissed)
                || watchers.values().stream().anyMatch(this::hasMissedSinceListing)
                || watchers.values().stream().anyMatch(this::isDeletedTwice);
    }

    private boolean isOutOfOrder(Watcher watcher) {
        Told last = null;
        Set<Place> places = new HashSet<>();
        for (Told told : watcher.told) {
            long floor = last == null ? watcher.behind : last.version();
            boolean twice = !places.add(told.place());
            if (twice || told.version() < floor || told.version() == watcher.behind) {
                Operation before = last == null ? told.by() : last.by();
                convict(
                        twice ? "duplicate-event" : "out-of-order-event",
                        who(told) + " received the " + told.text() + " (version " + told.version() + ")"
                                + (twice ? " twice" : " after it had received everything up to version " + floor),
                        Findings.roles(
                                before, "received version " + floor, told.by(), "received version " + told.version()));
                return true;
            }
            last = told;
        }
        return false;
    }

    /**
     * Reports two deletes of a key without a put between them, and returns whether it found any. This is checked last,
     * because a lost put between two deletes is the likelier cause, and has the better name.
     */
    private boolean isDeletedTwice(Watcher watcher) {
        Map<String, Told> last = new HashMap<>();
        for (Told told : watcher.told) {
            Told before = last.put(told.key(), told);
            if (before != null && before.kind().equals(DELETED) && told.kind().equals(DELETED)) {
                convict(
                        "phantom-event",
                        who(told) + " received the " + told.text() + " at version " + told.version()
                                + ", but no put since the delete at version " + before.version(),
                        Findings.roles(before.by(), "received the delete", told.by(), "received another delete"));
                return true;
            }
        }
        return false;
    }

    private boolean isInvented(Watcher watcher) {
        for (Told told : watcher.told) {
            if (told.kind().equals(PUT)) {
                Operation writer = writersByValue.get(String.valueOf(told.value()));
                if (writer == null || !told.key().equals(writer.key())) {
                    convict(
                            "phantom-event",
                            who(told) + " received the " + told.text() + ", which no client wrote",
                            Map.of(told.by(), "received it"));
                    return true;
                }
                if (writer.outcome() == Outcome.FAIL || told.by().completed() < writer.invoked()) {
                    String why = writer.outcome() == Outcome.FAIL ? "definitely failed" : "had not been invoked yet";
                    convict(
                            "phantom-event",
                            who(told) + " received the " + told.text() + ", whose write " + why,
                            Findings.roles(writer, why, told.by(), "received it"));
                    return true;
                }
            } else if (!told.kind().equals(DELETED) || deleter(told) == null) {
                convict(
                        "phantom-event",
                        who(told) + " received the " + told.text() + ", which no client requested",
                        Map.of(told.by(), "received it"));
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a delete that may be the one that was delivered: one that was acknowledged with that version, or of
     * unknown outcome.
     */
    private @Nullable Operation deleter(Told told) {
        for (Operation delete : deletes.getOrDefault(told.key(), List.of())) {
            boolean began = delete.invoked() < told.by().completed();
            boolean fits = delete.outcome() == Outcome.INFO
                    || (delete.outcome() == Outcome.OK && (delete.version() < 0 || delete.version() == told.version()));
            if (began && fits) {
                return delete;
            }
        }
        return null;
    }

    /**
     * Reports two watchers that received different changes for one version, or one value at two versions. Returns
     * whether it found any.
     */
    private boolean isContradicted(Watcher watcher) {
        for (Told told : watcher.told) {
            Known other = known.putIfAbsent(told.place(), new Known(told, told.by()));
            if (other != null && !other.change().isSame(told)) {
                convict(
                        "conflicting-events",
                        who(told) + " received version " + told.version() + " as the " + told.text()
                                + ", but another watcher received it as the "
                                + other.change().text(),
                        Findings.roles(
                                other.source(), "received a different change", told.by(), "received this change"));
                return true;
            }
            Long version = told.value() == null ? null : versions.putIfAbsent(told.value(), told.version());
            if (version != null && version != told.version()) {
                Operation writer = Objects.requireNonNull(writersByValue.get(told.value()));
                Known first = Objects.requireNonNull(known.get(new Place(version, told.key())));
                Map<Operation, String> roles = new LinkedHashMap<>();
                roles.put(writer, "requested it once");
                roles.put(first.source(), "received it at version " + version);
                roles.put(told.by(), "received it at version " + told.version());
                convict(
                        "phantom-event",
                        who(told) + " received the " + told.text() + " at version " + told.version()
                                + ", and it was also delivered at version " + version + ": one write was applied twice",
                        roles);
                return true;
            }
        }
        return false;
    }

    /** Writes that were acknowledged with a version at which something else was told, or told at another version. */
    private boolean areWritesContradicted() {
        for (Operation write : writersByValue.values()) {
            if (write.outcome() != Outcome.OK || write.version() < 0) {
                continue;
            }
            String value = String.valueOf(write.argument());
            Told change = new Told(PUT, String.valueOf(write.key()), value, write.version(), write);
            Known there = known.putIfAbsent(change.place(), new Known(change, write));
            Long elsewhere = versions.get(value);
            if (there != null && !there.change().isSame(change)) {
                convict(
                        "conflicting-events",
                        "The write of " + value + " to " + write.key() + " was acknowledged as version "
                                + write.version() + ", but a watcher received that version as the "
                                + there.change().text(),
                        Findings.roles(write, "was acknowledged", there.source(), "received a different change"));
                return true;
            }
            if (elsewhere != null && elsewhere != write.version()) {
                Known told = Objects.requireNonNull(known.get(new Place(elsewhere, change.key())));
                convict(
                        "conflicting-events",
                        "The write of " + value + " to " + write.key() + " was acknowledged as version "
                                + write.version() + ", but a watcher received it at version " + elsewhere,
                        Findings.roles(write, "was acknowledged", told.source(), "received it at another version"));
                return true;
            }
        }
        return false;
    }

    private boolean hasMissed(Watcher watcher) {
        Set<Place> told = watcher.told.stream().map(Told::place).collect(Collectors.toSet());
        // The watcher may have received only a part of the last version.
        for (Map.Entry<Place, Known> entry : known.subMap(
                        new Place(watcher.behind + 1, ""), new Place(Math.max(watcher.behind + 1, watcher.upTo()), ""))
                .entrySet()) {
            if (!told.contains(entry.getKey())) {
                missed(
                        watcher,
                        entry.getKey().version(),
                        entry.getValue().change().text(),
                        entry.getValue().source());
                return true;
            }
        }
        for (List<Operation> ofKey : deletes.values()) {
            for (Operation delete : ofKey) {
                boolean counts = delete.outcome() == Outcome.OK
                        && delete.version() > watcher.behind
                        && delete.version() < watcher.upTo();
                if (counts
                        && !told.contains(new Place(delete.version(), String.valueOf(delete.key())))
                        && wasThere(watcher, delete)) {
                    missed(watcher, delete.version(), "delete of " + delete.key(), delete);
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Reports a write that the watcher missed after its listing, and returns whether it found one. A write that follows
     * a listing without a higher version is in neither the listing nor the watch.
     */
    private boolean hasMissedSinceListing(Watcher watcher) {
        Operation listing = watcher.listing;
        if (listing == null || listing.version() != watcher.behind || watcher.told.isEmpty()) {
            return false;
        }
        for (Known one : known.headMap(new Place(watcher.behind + 1, "")).values()) {
            Told change = one.change();
            Operation write = change.kind().equals(PUT) ? writersByValue.get(String.valueOf(change.value())) : null;
            if (write != null && write.invoked() > listing.completed()) {
                missed(watcher, change.version(), change.text(), one.source());
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the key held something just before it was deleted, according to the changes that this watcher
     * received.
     */
    private static boolean wasThere(Watcher watcher, Operation delete) {
        Told last = null;
        for (Told told : watcher.told) {
            if (told.version() < delete.version() && told.key().equals(delete.key())) {
                last = told;
            }
        }
        return last != null && last.kind().equals(PUT);
    }

    private void missed(Watcher watcher, long version, String what, Operation source) {
        Told later = watcher.told.stream()
                .filter(told -> told.version() > version)
                .findFirst()
                .orElseThrow();
        convict(
                "lost-event",
                who(later) + " never received the " + what + " (version " + version
                        + "), but received the later version " + later.version(),
                Findings.roles(source, "shows that it happened", later.by(), "received a later change"));
    }

    private static String who(Told told) {
        return "Process " + told.by().process() + ", which watched " + told.by().node() + ",";
    }

    private void convict(String anomaly, String sentence, Map<Operation, String> roles) {
        findings.bad(WATCH, operations, anomaly, sentence, roles);
    }
}
