package dev.minos.scenario.internal.describe.workload.access;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends a write that is to happen once until the store has decided it: to the client's node first, then to the others
 * in turn, as a client of an application does that must know. An instance belongs to one thread.
 *
 * <p>Only an answer that decides ends it (it happened, or its condition did not hold): when some attempt was lost, the
 * definite failure of a later one says nothing of the lost one. Once clients shall stop it goes on for {@value
 * #GRACE_SECONDS} s more, because the outcomes that are known last are those of writes that faults have held up.
 *
 * <p>Without {@link Capability#IDEMPOTENT_WRITES} a write is sent again only after a definite failure, and to each node
 * once at most. An indeterminate one stays so: it takes effect once or not at all.
 */
public final class Retries {
    private static final long GRACE_SECONDS = 4;
    private static final Duration BETWEEN = Duration.ofMillis(20);

    private final WorkloadRun run;
    private final String client;
    private final boolean isIdempotent;
    private final List<ClientSession> nodes = new ArrayList<>();
    private @Nullable ClientSession reader;
    private long sequence;
    private long stoppedNanos;

    public Retries(WorkloadRun run, ClientSession session) {
        this.run = run;
        this.client = "client-" + session.number();
        this.isIdempotent = run.system().capabilities().contains(Capability.IDEMPOTENT_WRITES);
        List<String> names = run.system().nodes();
        int first = names.indexOf(session.node());
        for (int i = 0; i < names.size(); i++) {
            nodes.add(session.at(names.get((first + i) % names.size())));
        }
    }

    /** Does what must happen once, under a name that nobody has used. */
    public Reply once(Request write) {
        return isIdempotent
                ? decide(new Request.Once(write, client + ":" + ++sequence))
                : inTurn(
                        node -> node.send(write),
                        reply -> reply.decided() || reply.outcome() == Outcome.INFO || run.isStopping());
    }

    /** Reads at one node after another, until one responds. */
    public Reply read(Request request) {
        return inTurn(node -> node.send(request), this::endsRead);
    }

    private boolean endsRead(Reply reply) {
        return reply.outcome() == Outcome.OK || isOver();
    }

    /**
     * Reads at one node after another, and records each attempt if the workload checks the mode, so that a retry cannot
     * hide a stale read. The attempts are recorded as a second process, because the client's own operation is still
     * open.
     */
    public Reply read(Request.Read request, Function<Reply, @Nullable Object> result) {
        if (!run.workload().readModes().contains(request.mode())) {
            return read(request);
        }
        ClientSession second = reader == null ? nodes.get(0).newProcess() : reader;
        reader = second;
        ClientSession.Invocation entry = ClientSession.Invocation.of(request);
        return inTurn(node -> second.at(node.node()).record(entry, () -> node.send(request), result), this::endsRead);
    }

    private Reply inTurn(Function<ClientSession, Reply> send, Predicate<Reply> isLast) {
        Reply reply = Reply.fail("no request was sent", null);
        for (ClientSession node : nodes) {
            reply = send.apply(node);
            if (isLast.test(reply)) {
                break;
            }
        }
        return reply;
    }

    private Reply decide(Request.Once write) {
        boolean lost = false;
        for (int attempt = 0; ; attempt++) {
            Reply reply = nodes.get(attempt % nodes.size()).send(write);
            if (reply.decided()) {
                return reply;
            }
            lost |= reply.outcome() == Outcome.INFO;
            if (isOver()) {
                return lost ? Reply.info(String.valueOf(reply.error()), reply.node()) : reply;
            }
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
    }

    /** Returns whether the clients have been told to stop and their grace period is over. */
    private boolean isOver() {
        if (!run.isStopping()) {
            return false;
        }
        stoppedNanos = stoppedNanos == 0 ? System.nanoTime() : stoppedNanos;
        return System.nanoTime() - stoppedNanos
                > Duration.ofSeconds(GRACE_SECONDS).toNanos();
    }
}
