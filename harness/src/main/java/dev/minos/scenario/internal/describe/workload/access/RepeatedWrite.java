package dev.minos.scenario.internal.describe.workload.access;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.internal.describe.state.Copy.Send;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A write with an idempotency key, and those of its sends that may have had an effect. The class is thread-safe. */
public final class RepeatedWrite {
    private final Request.Once write;
    private final @Nullable Duration memory;
    private final long begunNanos = System.nanoTime();
    private final List<Send> sends = new CopyOnWriteArrayList<>();
    private volatile Send failure = new Send("", begunNanos, begunNanos, Reply.fail("no request was sent", null));

    /** @param memory how long the store remembers a write; null if it states no limit */
    RepeatedWrite(Request.Once write, @Nullable Duration memory) {
        this.write = write;
        this.memory = memory;
    }

    public Request request() {
        return write.write();
    }

    /** Returns the time that is left for further sends. They end after half of the store's memory, since they can be delayed. */
    public Duration timeLeft() {
        return memory == null ? Duration.ofDays(1) : memory.dividedBy(2).minusNanos(System.nanoTime() - begunNanos);
    }

    public boolean isRemembered() {
        return !timeLeft().isNegative();
    }

    public Reply send(ClientSession node) {
        return send(node.node(), node::send);
    }

    public Reply send(String node, Function<Request, Reply> connection) {
        long sentNanos = System.nanoTime();
        Reply reply = connection.apply(write);
        Send send = new Send(Objects.requireNonNullElse(reply.node(), node), sentNanos, System.nanoTime(), reply);
        if (reply.decided() || reply.outcome() == Outcome.INFO) {
            sends.add(send);
        } else {
            failure = send;
        }
        return reply;
    }

    /** Counts the latest definite failure as the store's response to a copy. */
    public void countRefusal() {
        sends.add(failure);
    }

    public List<Send> sends() {
        return List.copyOf(sends);
    }

    /** Returns the first decision. Without one, the write has failed only if each of its sends has. */
    public Reply outcome() {
        return sends.stream()
                .map(Send::reply)
                .min(Comparator.comparing(reply -> !reply.decided()))
                .orElse(failure.reply());
    }
}
