package dev.minos.scenario.internal.execute.client;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.Workload;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes down what one client does and hears, as a history names it. An instance belongs to one thread.
 *
 * <p>After an operation of unknown outcome its process is retired: it goes on under a number that nobody has used.
 */
public final class ClientLog {
    private final Recorder recorder;
    private final RunState state;
    private final int processes;
    /** The highest process number that this client has used, in any of its logs. */
    private final AtomicInteger latest;

    private int process;

    /** @param processes how many clients there are, by which a retired process number grows */
    public ClientLog(Recorder recorder, RunState state, int client, int processes) {
        this(recorder, state, new AtomicInteger(client), processes);
    }

    private ClientLog(Recorder recorder, RunState state, AtomicInteger latest, int processes) {
        this.recorder = recorder;
        this.state = state;
        this.latest = latest;
        this.process = latest.get();
        this.processes = processes;
    }

    /** Returns another log of the same client, under a process number that has not been used. */
    public ClientLog newProcess() {
        latest.addAndGet(processes);
        return new ClientLog(recorder, state, latest, processes);
    }

    /** Records one request as an operation whose result is the value of the reply. */
    public Reply record(Request request, String node, Supplier<Reply> doing) {
        return record(Invocation.of(request), node, doing, Reply::value);
    }

    /** Records one operation, from before its request is sent until after its reply has come. */
    public Reply record(
            Invocation entry, String node, Supplier<Reply> doing, Function<Reply, @Nullable Object> result) {
        RecordableValues.require(entry.argument());
        int handle = entry.isFinal()
                ? recorder.invokeFinalRead(process, entry.key(), entry.mode(), node)
                : recorder.invoke(process, entry.f(), entry.key(), entry.argument(), entry.mode(), node);
        long asked = System.nanoTime();
        Reply reply;
        Object returned;
        try (Sends sends = Sends.open()) {
            reply = doing.get();
            String causes = sends.causes();
            if (causes != null) {
                recorder.resent(handle, causes);
            }
            returned = reply.outcome() == Outcome.OK ? result.apply(reply) : null;
            RecordableValues.require(returned);
        } catch (RuntimeException | Error e) {
            // The request may have been sent.
            complete(
                    handle, entry, Reply.info("the client threw " + e.getClass().getSimpleName(), null), null);
            throw e;
        }
        long nanos = System.nanoTime() - asked;
        state.listener().completed(entry, node, reply, nanos);
        complete(handle, entry, reply, returned);
        state.completed(Objects.requireNonNullElse(entry.mode(), Workload.WRITE), reply, nanos);
        return reply;
    }

    private void complete(int handle, Invocation entry, Reply reply, @Nullable Object returned) {
        Reply.Actual actual = reply.refusal();
        switch (reply.outcome()) {
            case OK -> recorder.ok(handle, returned, reply.version(), reply.node());
            case INFO -> {
                recorder.info(handle, reply.error(), reply.node());
                process = latest.addAndGet(processes);
            }
            case FAIL -> {
                if (actual != null && entry.f().equals(Operation.CAS)) {
                    recorder.refuse(handle, actual.value(), reply.version(), reply.node());
                } else {
                    recorder.fail(handle, reply.error(), reply.node());
                }
            }
        }
    }
}
