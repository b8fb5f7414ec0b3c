package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.promise.WatchPromise;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A client that watches; see {@link WatchWorkload}. An instance belongs to one thread at a time. */
final class Watcher implements WorkloadClients.Client {
    /** The time in which the delivered changes count as one operation. */
    private static final Duration BATCH = Duration.ofMillis(250);

    private static final int MOST_IN_A_BATCH = 200;
    /** How long a watcher stays with a node, at most; on average half of it. */
    private static final int MOST_BATCHES = 24;

    private static final Duration AFTER_FAILURE = Duration.ofMillis(50);

    private final WorkloadRun run;
    private @Nullable String home;
    private ClientSession session;
    private String cursor = "0";
    private long latestVersion = -1;
    private int node;
    private int batchesLeft;
    private @Nullable EventStream stream;
    /** True once the awaited key has been seen. An indeterminate write may still follow the awaited one. */
    private boolean hasSeenAwaited;
    /** The key for whose change the watcher goes on after the clients have stopped. */
    private @Nullable String awaited;

    private @Nullable String forgottenTooSoon;

    /** @param home a node that it leaves only when the watch breaks, so that a long silence can show; null for none */
    Watcher(WorkloadRun run, ClientSession session, @Nullable String home) {
        this.run = run;
        this.home = home;
        this.session = session;
        this.node = run.system().nodes().indexOf(session.node());
    }

    int number() {
        return session.number();
    }

    String cursor() {
        return cursor;
    }

    /** Returns the highest version that it has received or listed. */
    long latestVersion() {
        return latestVersion;
    }

    /**
     * Returns the complaint that a node reported changes as forgotten which it must still have, or null if none did.
     */
    @Nullable
    String forgottenTooSoon() {
        return forgottenTooSoon;
    }

    @Override
    public Reply perform(OperationKind watch) {
        Reply reply = batch();
        if (reply.outcome() != Outcome.OK) {
            session.pause(AFTER_FAILURE);
        }
        return reply;
    }

    @Override
    public void close() {
        leave();
    }

    /** Lets it change nodes from now on, so that one silent node cannot keep it from the last write. */
    void stopStaying() {
        home = null;
    }

    /**
     * Goes on watching after the clients have stopped, and returns whether this key was delivered before the deadline.
     */
    boolean goOnUntil(String key, BooleanSupplier isOver) throws InterruptedException {
        awaited = key;
        while (!hasSeenAwaited && !isOver.getAsBoolean() && !run.isInterrupted()) {
            if (batch().outcome() != Outcome.OK) {
                Thread.sleep(AFTER_FAILURE.toMillis());
            }
        }
        leave();
        return hasSeenAwaited || run.isInterrupted();
    }

    /** Receives changes for a short while, and records that as one operation. */
    private Reply batch() {
        List<Object> told = new ArrayList<>();
        String asked = run.system().nodes().get(node);
        ClientSession.Invocation entry =
                new ClientSession.Invocation(WatchPromise.WATCH, WatchWorkload.PREFIX, cursor, WatchPromise.WATCH);
        boolean[] forgotten = new boolean[1];
        Reply reply = session.at(asked)
                .record(
                        entry,
                        () -> {
                            try {
                                listen(told, asked);
                                return Reply.ok(null, -1, asked);
                            } catch (EventStream.ForgottenException e) {
                                forgotten[0] = true;
                                return told.isEmpty()
                                        ? Reply.fail(WatchPromise.FORGOTTEN, asked)
                                        : Reply.ok(null, -1, asked);
                            } catch (IOException e) {
                                String why = e.getMessage() == null ? e.toString() : e.getMessage();
                                leave();
                                return told.isEmpty()
                                        ? Reply.fail(Secrets.of(run.system()).masked(why), asked)
                                        : Reply.ok(null, -1, asked);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                                return Reply.fail("interrupted", asked);
                            }
                        },
                        done -> told);
        if (forgotten[0]) {
            long operations = run.operations();
            if (operations < run.system().watchHistory()) {
                forgottenTooSoon = asked + " told watcher " + number()
                        + " that its changes were compacted, after at most " + operations + " changes; it must retain "
                        + run.system().watchHistory();
            }
            beginAnew();
        }
        return reply;
    }

    private void listen(List<Object> told, String asked) throws IOException, InterruptedException {
        if (stream == null) {
            stream = run.system()
                    .watch(asked, WatchWorkload.PREFIX, cursor, run.workload().timeout());
            batchesLeft = 1 + session.random().nextInt(MOST_BATCHES);
        }
        long end = System.nanoTime() + BATCH.toNanos();
        for (long left = BATCH.toNanos(); left > 0 && told.size() < MOST_IN_A_BATCH; left = end - System.nanoTime()) {
            EventStream.Told next = stream.next(Duration.ofNanos(left));
            if (next != null) {
                cursor = next.cursor();
                latestVersion = Math.max(latestVersion, next.version());
                if (next.kind() != null) {
                    told.add(Arrays.asList(next.kind(), next.key(), next.value(), next.version()));
                    hasSeenAwaited |= next.key().equals(awaited);
                }
            }
        }
        if (!asked.equals(home) && --batchesLeft <= 0) {
            leave();
        }
    }

    /** Goes to the next node. */
    private void leave() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
        node = (node + 1) % run.system().nodes().size();
    }

    /**
     * Starts again after the next changes have been forgotten: the client lists the keys, and is a new watcher from
     * there on. If the listing fails, it stays the same watcher.
     */
    private void beginAnew() {
        leave();
        ClientSession next = session.newProcess().at(run.system().nodes().get(node));
        Request.Page page = new Request.Page(
                WatchWorkload.PREFIX, null, SetWorkload.LARGEST, run.workload().strongestMode());
        Reply reply = next.record(ClientSession.Invocation.of(page), () -> next.send(page), RangeState::shown);
        if (reply.outcome() == Outcome.OK && reply.version() >= 0) {
            session = next;
            cursor = String.valueOf(reply.version());
            latestVersion = Math.max(latestVersion, reply.version());
            Reply.Page shown = reply.page();
            // A key that is in the listing is not delivered again.
            if (shown != null
                    && shown.items().stream().anyMatch(item -> item.key().equals(awaited))) {
                hasSeenAwaited = true;
            }
        }
    }
}
