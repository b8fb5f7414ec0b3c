package dev.minos.scenario.internal.execute.client;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the final requests that would mislead a check of the bare history: small writes, reads in a mode that the
 * scenario does not name, and reads of keys that another mode or episode wrote. Their callers check them. The class is
 * thread-safe.
 */
public final class OtherReads {
    public static final String FILE = "other-reads.jsonl";

    private final @Nullable Recorder recorder;
    private final LongSupplier clock;
    private final RunState uncounted = new RunState();
    private final AtomicInteger processes = new AtomicInteger();

    private volatile boolean hasReads;

    /** @param recorder null for clients without a run directory */
    public OtherReads(@Nullable Recorder recorder, LongSupplier clock) {
        this.recorder = recorder;
        this.clock = clock;
    }

    /** Returns the present time on the clock of the run's histories. */
    public long now() {
        return clock.getAsLong();
    }

    public boolean hasReads() {
        return hasReads;
    }

    public Reply execute(Request request, String node, SystemClient client) {
        if (!request.changes()) {
            hasReads = true;
        }
        return record(Invocation.of(request), node, () -> client.execute(request), Reply::result);
    }

    public Reply read(WorkloadState.Read read, ClientSession session) {
        hasReads = true;
        return record(read.invocation(), session.node(), () -> read.send().apply(session), read.result());
    }

    public Reply record(
            Invocation entry, String node, Supplier<Reply> action, Function<Reply, @Nullable Object> result) {
        return recorder == null
                ? action.get()
                : new ClientLog(recorder, uncounted, processes.getAndIncrement(), 0)
                        .record(entry, node, action, result);
    }
}
