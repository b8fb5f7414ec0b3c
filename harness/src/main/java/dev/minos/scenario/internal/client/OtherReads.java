package dev.minos.scenario.internal.client;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Records the final reads that would mislead a check of the bare history: those of a weak mode that the scenario does not
 * name, and those of keys that an earlier episode wrote. Their callers check them. Safe for use by many threads.
 */
public final class OtherReads {
    public static final String FILE = "other-reads.jsonl";

    private final @Nullable Recorder recorder;
    private final RunState uncounted = new RunState();
    private final AtomicInteger processes = new AtomicInteger();

    /** @param recorder null for clients without a run directory */
    public OtherReads(@Nullable Recorder recorder) {
        this.recorder = recorder;
    }

    public Reply execute(Request read, String node, SystemClient client) {
        return recorder == null
                ? client.execute(read)
                : new ClientLog(recorder, uncounted, processes.getAndIncrement(), 0)
                        .record(Invocation.of(read), node, () -> client.execute(read), Reply::result);
    }
}
