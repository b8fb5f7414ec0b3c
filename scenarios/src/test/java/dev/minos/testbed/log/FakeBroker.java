package dev.minos.testbed.log;

import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.WriteModes;
import dev.minos.testing.Await;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs in memory, with one bug. The final reads begin when Minos asks whether the cluster is ready. */
final class FakeBroker extends FakeSystem implements WriteModes, BoundedLag {
    enum Bug {
        NONE,
        /** Indeterminate sends, of which some take effect, and polls that fail or lag. */
        ONLY_UNRELIABLE,
        LOSES,
        DUPLICATES,
        REORDERS,
        REUSES_OFFSET,
        STORES_REFUSED,
        /** Whatever the clients have polled, n2 ends without the last message of a log. */
        TRUNCATES_AT_ONE_NODE,
        /** The mode {@code stale} has neither a role nor a guarantee, like a cache, and n2 returns nothing in it. */
        EMPTY_WEAK_POLLS,
        /** The first final polls return nothing. */
        CATCHES_UP,
        FINAL_READ_BREAKS_OFF,
        REFUSES_SENDS,
        REFUSES_POLLS,
        POLLS_NOTHING,
        LOSES_WEAK_SENDS,
        LOSES_DURABLE_SENDS,
        /** The logs of the write mode {@code weak} cannot be read at n2, and lack messages. */
        WITHHOLDS_WEAK_LOGS
    }

    private static final int PAGE = 3;
    private static final int LEAST_REQUESTS = 30;

    private final Bug bug;
    private final String owner = Thread.currentThread().getName();
    private final Map<String, List<List<Long>>> logs = new HashMap<>();
    private final Set<String> modesSeen = ConcurrentHashMap.newKeySet();
    private long offset;
    private long requests;
    private long sends;
    private long polls;
    private long dropped;
    private long finalPolls;
    private boolean isAtEnd;

    FakeBroker(Bug bug) {
        super("broker", 2);
        this.bug = bug;
    }

    /** How many messages of write modes it has acknowledged and not stored. */
    synchronized long dropped() {
        return dropped;
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Logs.CAPABILITY, Logs.ONLY);
    }

    @Override
    public List<ReadMode> readModes() {
        return bug == Bug.EMPTY_WEAK_POLLS
                ? List.of(ReadMode.STANDARD.get(0), new ReadMode("stale", Guarantee.NONE, ReadMode.Role.OTHER))
                : super.readModes();
    }

    @Override
    public List<Mode> writeModes() {
        return List.of(new Mode("durable", true), new Mode("weak", false));
    }

    @Override
    public Duration longestLag() {
        return Duration.ZERO;
    }

    @Override
    public synchronized boolean isReady() {
        isAtEnd |= Thread.currentThread().getName().equals(owner) && requests > 0;
        return true;
    }

    @Override
    public synchronized boolean needsTraffic() {
        return sends < LEAST_REQUESTS || polls < LEAST_REQUESTS;
    }

    @Override
    protected Reply serve(String node, Request request) {
        Reply reply = reply(node, request);
        if (request instanceof Logs.Send send && send.writeMode() != null) {
            modesSeen.add(send.writeMode());
        } else {
            // The run must not end before it has tested every write mode.
            Await.until("a send in each write mode", () -> modesSeen.size() == 2);
        }
        return reply;
    }

    private synchronized Reply reply(String node, Request request) {
        requests++;
        List<List<Long>> log = logs.computeIfAbsent(request.key(), key -> new ArrayList<>());
        if (request instanceof Logs.Send send) {
            return send.writeMode() == null ? send(log, send) : sendInMode(log, send);
        }
        return request instanceof Logs.Poll poll ? poll(node, log, poll) : Reply.unsupported(request);
    }

    private Reply send(List<List<Long>> log, Logs.Send send) {
        sends++;
        long message = send.message();
        boolean strikes = message % 5 == 3;
        if (bug == Bug.REFUSES_SENDS && Character.isDigit(send.key().charAt(0))) {
            return Reply.fail("refused", null);
        }
        if (strikes && bug == Bug.REUSES_OFFSET) {
            return Reply.data(log.get(0).get(0), null);
        }
        long stored = ++offset;
        if (!(strikes && (bug == Bug.LOSES || (bug == Bug.ONLY_UNRELIABLE && message % 2 == 0)))) {
            log.add(List.of(stored, message));
        }
        if (strikes && bug == Bug.DUPLICATES) {
            log.add(List.of(++offset, message));
        }
        if (strikes && bug == Bug.STORES_REFUSED) {
            return Reply.fail("refused", null);
        }
        return strikes && bug == Bug.ONLY_UNRELIABLE ? Reply.info("timeout", null) : Reply.data(stored, null);
    }

    private Reply sendInMode(List<List<Long>> log, Logs.Send send) {
        boolean loses = "weak".equals(send.writeMode())
                ? bug == Bug.LOSES_WEAK_SENDS || bug == Bug.WITHHOLDS_WEAK_LOGS
                : bug == Bug.LOSES_DURABLE_SENDS;
        if (loses && send.message() % 2 == 1) {
            dropped++;
        } else {
            log.add(List.of(offset + 1, send.message()));
        }
        return Reply.data(++offset, null);
    }

    private Reply poll(String node, List<List<Long>> log, Logs.Poll poll) {
        polls++;
        boolean isOfWorkload = Character.isDigit(poll.key().charAt(0));
        boolean isLateAtSecond = isAtEnd && node.equals("n2");
        if ((bug == Bug.REFUSES_POLLS && isOfWorkload)
                || (bug == Bug.ONLY_UNRELIABLE && !isAtEnd && requests % 7 == 0)
                || (bug == Bug.FINAL_READ_BREAKS_OFF && isOfWorkload && isLateAtSecond && poll.offset() > 0)
                || (bug == Bug.WITHHOLDS_WEAK_LOGS && poll.key().startsWith("weak") && isLateAtSecond)) {
            return Reply.fail("unavailable", null);
        }
        if ((bug == Bug.EMPTY_WEAK_POLLS && isOfWorkload && node.equals("n2") && "stale".equals(poll.mode()))
                || (bug == Bug.CATCHES_UP && isAtEnd && finalPolls++ < 2)) {
            return Reply.data(List.of(), node);
        }
        boolean lacksLast = (bug == Bug.TRUNCATES_AT_ONE_NODE && isOfWorkload && isLateAtSecond)
                || (bug == Bug.ONLY_UNRELIABLE && !isAtEnd);
        List<List<Long>> page = new ArrayList<>(log.stream()
                .limit(Math.max(0, log.size() - (lacksLast ? 1 : 0)))
                .filter(entry -> entry.get(0) >= poll.offset())
                .limit(bug == Bug.POLLS_NOTHING && isOfWorkload ? 0 : PAGE)
                .toList());
        if (bug == Bug.REORDERS) {
            Collections.reverse(page);
        }
        return Reply.data(page, node);
    }
}
