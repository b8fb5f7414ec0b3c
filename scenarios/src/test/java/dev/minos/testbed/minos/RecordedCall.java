package dev.minos.testbed.minos;

import dev.minos.history.Recorder;
import dev.minos.kv.client.KvException;
import dev.minos.kv.client.UnknownOutcomeException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records calls of the Java client as operations of a history. Each call is a process of its own. Any thread. */
final class RecordedCall {
    private final Recorder recorder;
    private final AtomicInteger processes = new AtomicInteger();

    RecordedCall(Recorder recorder) {
        this.recorder = recorder;
    }

    /** An operation that may take effect at any time from now on, or never. */
    int begin(String f, String key, @Nullable Object argument) {
        return recorder.invoke(processes.getAndIncrement(), f, key, argument, null, null);
    }

    /** The call's result; null if it failed or is indeterminate. */
    <T> @Nullable T call(String f, String key, @Nullable Object argument, Supplier<T> call) {
        int handle = begin(f, key, argument);
        try {
            T result = call.get();
            recorder.ok(handle, result, -1, null);
            return result;
        } catch (UnknownOutcomeException e) {
            recorder.info(handle, e.getMessage(), null);
        } catch (KvException e) {
            recorder.fail(handle, e.getMessage(), null);
        }
        return null;
    }
}
