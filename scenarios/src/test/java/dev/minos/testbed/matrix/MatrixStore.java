package dev.minos.testbed.matrix;

import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.testbed.matrix.Versions.Version;
import dev.minos.testing.harness.FakeSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Three nodes that misbehave as their cell says. The first of the final writes tells them that the clients have stopped. */
final class MatrixStore extends FakeSystem implements BoundedLag {
    static final String MAIN = "consistent";
    private static final String REPLICA = "stale";
    /** So many changes are served correctly first. */
    private static final int ONSET = 15;

    private static final int TURNS = 15;
    private static final Duration STALL = Duration.ofMillis(600);

    private final Cell cell;
    private final int clients;
    private final Set<Capability> capabilities = new HashSet<>();
    private final Thread setUp = Thread.currentThread();
    private final Versions data = new Versions();
    private final Set<List<Object>> asked = new HashSet<>();
    private final Set<String> writers = new HashSet<>();
    private final Map<Thread, Integer> requests = new HashMap<>();
    private String victim = "";
    private long onsetNanos;
    private int changes;
    private int refusals;
    private boolean isQuiet;
    private boolean hasShown;

    /** @param seed decides whether it has range scans that the workload can do without */
    MatrixStore(Cell cell, long seed) {
        super("matrix", 3);
        this.cell = cell;
        this.clients = cell.scenario().workload().clients();
        capabilities.add(Capability.CAS);
        if (seed % 2 == 0 || !cell.kind().missing(capabilities).isEmpty()) {
            capabilities.addAll(cell.kind().needs());
        }
    }

    /** Whether a client has seen the misbehaviour, or could see it now. That does not depend on what Minos asks at the end. */
    synchronized boolean couldBeSeen() {
        return switch (cell.misbehaviour()) {
            case INVENTS, GOES_BACK -> hasShown;
            case STALLS, LOCKS_USED_KEYS -> refusals > 2 * nodes().size();
            case ROLLS_BACK -> !Objects.equals(Versions.value(early(victim)), Versions.value(data.latest(victim)));
            case NEVER_WRITES_AGAIN -> writers.size() == nodes().size();
            default -> !victim.isEmpty();
        };
    }

    /** Until the misbehaviour can be seen, or every client of a correct store has had some turns. */
    @Override
    public synchronized boolean needsTraffic() {
        return cell.misbehaviour().isCorrect()
                ? requests.entrySet().stream()
                                .filter(one -> !one.getKey().equals(setUp) && one.getValue() >= TURNS)
                                .count()
                        < clients
                : !couldBeSeen();
    }

    @Override
    protected synchronized Reply serve(String node, Request request) {
        requests.merge(Thread.currentThread(), 1, Integer::sum);
        if (cell.kind().needs().contains(Capability.TRANSACTIONS) && !(request instanceof Transaction)) {
            isQuiet = true;
            return Reply.unsupported(request);
        }
        isQuiet |= request.key().startsWith("final-");
        boolean isHere = !victim.isEmpty() && (cell.nodes() == Cell.Extent.ALL || node.equals("n3"));
        boolean isHit = isHere
                && request.keys().stream()
                        .anyMatch(key -> isHit(key) || (request instanceof Request.Page && victim.startsWith(key)));
        if (request.changes()) {
            return change(node, request, isHere);
        }
        return isHit && isQuiet && cell.misbehaviour() == Misbehaviour.NEVER_READS_AGAIN
                ? Reply.fail("wedged", node)
                : data.serve(
                        request,
                        key -> isHere && isHit(key)
                                ? view(node, String.valueOf(request.mode()), key)
                                : data.latest(key));
    }

    private boolean isHit(String key) {
        return cell.keys() == Cell.Extent.ALL || key.equals(victim) || key.equals("final-7");
    }

    private Reply change(String node, Request request, boolean isHere) {
        if (isHere && request.keys().stream().anyMatch(this::isLocked)) {
            return changeLocked(node, request);
        }
        boolean isHit = isHere && isHit(request.key());
        boolean refuses = switch (cell.misbehaviour()) {
            case NEVER_WRITES_AGAIN -> isQuiet;
            case STALLS -> !couldBeSeen() || System.nanoTime() - onsetNanos < STALL.toNanos();
            default -> false;
        };
        if (isHit && refuses) {
            refusals++;
            return Reply.fail("read-only", node);
        }
        int luck = isHit && !isQuiet && cell.misbehaviour() == Misbehaviour.DROPS_MESSAGES ? ++changes % 17 : -1;
        if (luck == 3 || luck == 8) {
            return luck == 3 ? Reply.fail("refused", node) : Reply.info("timeout", null);
        }
        Reply reply = data.serve(request, data::latest);
        if (reply.outcome() == Outcome.OK && !isQuiet) {
            writers.add(node);
        }
        if (victim.isEmpty() && data.events.size() >= ONSET) {
            victim = Collections.max(
                            data.keys.entrySet(),
                            Comparator.comparingInt(key -> key.getValue().size()))
                    .getKey();
            if (cell.is("registers")
                    && Set.of(Misbehaviour.INVENTS, Misbehaviour.GOES_BACK).contains(cell.misbehaviour())) {
                // The busiest key may be that of the racers, which no client reads.
                victim = "k0";
            }
            onsetNanos = System.nanoTime();
        }
        return luck == 13 ? Reply.info("timeout", null) : reply;
    }

    /** No element of a set is written twice, so its whole set is locked. */
    private boolean isLocked(String key) {
        return (cell.misbehaviour() == Misbehaviour.LOCKS_USED_KEYS || cell.misbehaviour() == Misbehaviour.UNLOCKS_LATE)
                && !key.startsWith("final-")
                && (isHit(key) || (cell.is("set") && key.regionMatches(0, victim, 0, 2)));
    }

    private Reply changeLocked(String node, Request request) {
        // The lock of a single counter stops only the compare-and-sets of its adds.
        if (cell.is("counter") && cell.keys() == Cell.Extent.ONE && request instanceof Request.Write) {
            return data.serve(request, data::latest);
        }
        if (cell.misbehaviour() == Misbehaviour.LOCKS_USED_KEYS || !isQuiet || !node.equals("n3")) {
            refusals++;
            return Reply.fail("locked", node);
        }
        if (++changes == 1) {
            return request instanceof Transaction ? Reply.mismatch(null, -1, node) : Reply.fail("busy", node);
        }
        Reply reply = data.serve(request, data::latest);
        return changes == 2 ? Reply.info("timeout", null) : reply;
    }

    private @Nullable Version view(String node, String mode, String key) {
        Version latest = data.latest(key);
        if (latest == null) {
            return null;
        }
        if (!isQuiet) {
            return duringTheRun(key, latest);
        }
        boolean isFirst = asked.add(List.of(node, mode, key));
        boolean isReplica = mode.equals(REPLICA);
        boolean mayLag = !cell.claim().impliesLinearizability() && cell.claim() != Guarantee.READ_AFTER_WRITE;
        return switch (cell.misbehaviour()) {
            case CATCHES_UP -> isFirst && (isReplica || mayLag) ? null : latest;
            case FORGETS -> null;
            case ROLLS_BACK -> early(key);
            case EMPTIES_REPLICA -> isReplica ? null : latest;
            case INVENTS_IN_A_FINAL_READ -> isFirst && !isReplica ? garbled(latest) : latest;
            case INVENTS_AT_A_REPLICA -> isFirst && isReplica ? garbled(latest) : latest;
            default -> latest;
        };
    }

    /** A client's second read of a key that a client has written is wrong. */
    private @Nullable Version duringTheRun(String key, Version latest) {
        boolean invents = cell.misbehaviour() == Misbehaviour.INVENTS;
        if ((!invents && cell.misbehaviour() != Misbehaviour.GOES_BACK)
                || latest.author().equals(setUp)
                || hasShown
                || asked.add(List.of(Thread.currentThread(), key))) {
            return latest;
        }
        hasShown = true;
        return invents ? garbled(latest) : null;
    }

    /** The first version that certainly precedes another in real time, however the threads were scheduled. */
    private @Nullable Version early(String key) {
        List<Version> all = data.keys.getOrDefault(key, List.of());
        return all.stream()
                // A balance may return to an earlier value.
                .filter(one -> !one.value().equals(Versions.value(data.latest(key))))
                .filter(one -> one.author().equals(setUp)
                        || all.stream()
                                .anyMatch(later -> later.index() > one.index()
                                        && later.author().equals(one.author())))
                .findFirst()
                .orElse(null);
    }

    private static Version garbled(Version right) {
        return new Version(
                right.value() instanceof List ? Versions.appended(right.value(), 900_001) : right.value() + "x",
                right.index(),
                right.author());
    }

    private synchronized EventStream.@Nullable Told after(String prefix, long index) {
        requests.merge(Thread.currentThread(), 1, Integer::sum);
        return data.events.stream()
                .filter(event -> event.version() > index && event.key().startsWith(prefix))
                .findFirst()
                .orElse(null);
    }

    /** It ends when it has delivered all changes so far. */
    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) {
        return new EventStream() {
            private long index = Long.parseLong(cursor);

            @Override
            public Told next(Duration wait) throws IOException {
                Told next = after(prefix, index);
                if (next == null) {
                    throw new IOException("the stream ended");
                }
                index = next.version();
                return next;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public List<ReadMode> readModes() {
        return List.of(
                new ReadMode(MAIN, cell.claim(), ReadMode.Role.STRONGEST),
                new ReadMode(REPLICA, Guarantee.EVENTUAL, ReadMode.Role.NODE_LOCAL));
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public boolean showsReplicas() {
        return true;
    }

    /** A correct store is waited for as long as a busy machine needs. */
    @Override
    public Duration longestLag() {
        return cell.misbehaviour().isCorrect()
                ? Duration.ofSeconds(30)
                : Duration.ofMillis(cell.is("watch") ? 300 : 10);
    }
}
