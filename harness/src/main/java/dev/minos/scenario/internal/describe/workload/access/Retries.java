package dev.minos.scenario.internal.describe.workload.access;

import dev.minos.checker.internal.model.AppendModel;
import dev.minos.fault.Need;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.TraitNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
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
 * <p>A write that the store does not apply {@linkplain #repeats exactly once} is sent again only after a definite failure,
 * and to each node once at most. An indeterminate one stays so: it takes effect once or not at all.
 */
public final class Retries {
    private static final long GRACE_SECONDS = 4;
    private static final Duration BETWEEN = Duration.ofMillis(20);

    /** It begins with the time, because an external cluster remembers the clients of earlier runs. */
    private static final AtomicLong LAST_CLIENT = new AtomicLong(System.currentTimeMillis() * 1000);

    private final WorkloadRun run;

    private final List<ClientSession> nodes = new ArrayList<>();
    private @Nullable ClientSession reader;
    private @Nullable RepeatedWrite latest;
    private String client = "";
    private long sequence;
    private long stoppedNanos;

    public Retries(WorkloadRun run, ClientSession session) {
        this.run = run;

        List<String> names = run.system().nodes();
        int first = names.indexOf(session.node());
        for (int i = 0; i < names.size(); i++) {
            nodes.add(session.at(names.get((first + i) % names.size())));
        }
    }

    /** Returns whether clients may repeat this kind of write. A wrong clock could end the time in which the store remembers it. */
    public static boolean repeats(WorkloadRun run, String f) {
        Set<Capability> declared = run.system().capabilities();
        boolean isPromised = declared.contains(TraitNames.exactlyOnce(f))
                || (declared.contains(Capability.IDEMPOTENT_WRITES) && !f.equals(AppendModel.APPEND));
        return isPromised
                && (TraitNames.remembers(declared) == null || !run.needs().contains(Need.CLOCK));
    }

    /** Does what must happen once, under a name that nobody has used. */
    public Reply once(Request write) {
        return repeats(run, write.f()) ? decide(begin(write)) : plain(write);
    }

    /** Sends a write without a name to one node after another, for as long as it has definitely failed. */
    public Reply plain(Request write) {
        return inTurn(
                node -> node.send(write),
                reply -> reply.decided() || reply.outcome() == Outcome.INFO || run.isStopping());
    }

    /** Names the client's next write. A client has one write open at a time, so it takes a new name after an undecided one. */
    public RepeatedWrite begin(Request write) {
        if (latest == null || !latest.outcome().decided()) {
            client = "client-" + LAST_CLIENT.incrementAndGet();
            sequence = 0;
        }
        latest = new RepeatedWrite(
                new Request.Once(write, client + ":" + ++sequence),
                TraitNames.remembers(run.system().capabilities()));
        return latest;
    }

    /** Returns the client's session at a node; its own is number 0. */
    public ClientSession node(int number) {
        return nodes.get(number % nodes.size());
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

    /** Sends a write to one node after another, until one decides it. Returns the write's outcome. */
    public Reply decide(RepeatedWrite write) {
        boolean hasEnded = false;
        while (!hasEnded) {
            hasEnded = tryEachNode(write, 0);
        }
        return write.outcome();
    }

    /** Sends a write to each node once, from this one on. Returns true as soon as one has decided it, or its time is over. */
    public boolean tryEachNode(RepeatedWrite write, int first) {
        for (int attempt = first; attempt < first + nodes.size(); attempt++) {
            if (!write.isRemembered() || write.send(node(attempt)).decided() || isOver()) {
                return true;
            }
            LockSupport.parkNanos(BETWEEN.toNanos());
        }
        return false;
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
