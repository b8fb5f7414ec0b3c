package dev.minos.history;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.Json;
import dev.minos.history.internal.write.JsonlEncoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records what clients see, in memory and as {@code history.jsonl}. Any thread may call it.
 *
 * <p>The order of the calls is the order of the lines and is real-time order: call {@link #invoke} before the request
 * is sent and one of the completions after the reply has come. One lock gives every event its position, its time and
 * its bytes; a thread of its own hands the bytes to the operating system some 20 ms later, so that what was recorded
 * survives a SIGKILL of this JVM except for the last events, and a slow disk does not slow the clients down. What is
 * lost by a kill is always a tail of the file: what remains is a true history of a shorter run.
 *
 * <p>The follower receives every event in the same order, on the client's thread and under the lock, so it should only
 * hand the event off. A recorder that does not keep its history in memory is limited only by disk space.
 */
public final class Recorder implements AutoCloseable {
    private static final long WRITE_EVERY_MILLIS = 20;
    private static final int WRITE_AT_BYTES = 1 << 16;
    /** Clients wait when the disk is this far behind. */
    private static final int BEHIND_BYTES = 1 << 26;

    private static final long CLOSE_SECONDS = 30;

    private final LongSupplier nanos;
    private final Path file;
    private final FileChannel channel;
    private final Thread writer;
    private final Consumer<RecordedEvent> follower;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wanted = lock.newCondition();
    private final Condition written = lock.newCondition();
    // The lock guards all of the following fields.
    private final @Nullable HistoryBuilder builder;
    private int events;
    private int handles;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream(4 * WRITE_AT_BYTES);
    private final JsonlEncoder encoder;
    private final Map<Integer, Open> open = new HashMap<>();
    private final Map<Integer, String> resent = new HashMap<>();
    private boolean closing;
    private @Nullable IOException failure;

    /** What a completion repeats of its invocation. */
    private record Open(
            int process,
            String f,
            @Nullable Object key,
            @Nullable Object argument,
            @Nullable String mode,
            @Nullable String node,
            boolean isFinal) {}

    /** The choice of whether the history is kept in memory as well. */
    public enum Memory {
        KEEP,
        FORGET
    }

    private Recorder(Path file, LongSupplier nanos, Memory memory, Consumer<RecordedEvent> follower)
            throws IOException {
        this.file = file;
        this.nanos = nanos;
        this.follower = follower;
        builder = memory == Memory.KEEP ? History.builder() : null;
        encoder = new JsonlEncoder(pending);
        channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        writer = new Thread(this::writeUntilClosed, "recorder-writer");
        writer.setDaemon(true);
    }

    /**
     * Returns a recorder that writes to {@code file}, which is emptied. {@code nanos} is the run's clock, in
     * nanoseconds since its start.
     */
    public static Recorder create(Path file, LongSupplier nanos) throws IOException {
        return create(file, nanos, Memory.KEEP, event -> {});
    }

    /**
     * Returns a recorder like {@link #create(Path, LongSupplier)}, with a {@code follower} that receives every client
     * event.
     */
    public static Recorder create(Path file, LongSupplier nanos, Memory memory, Consumer<RecordedEvent> follower)
            throws IOException {
        Recorder recorder = new Recorder(file, nanos, memory, follower);
        recorder.writer.start();
        return recorder;
    }

    /**
     * Records that {@code process} is about to invoke {@code f}; returns the handle for its completion.
     *
     * @param argument the value to write; for a cas the list of the expected and the new value
     */
    public int invoke(
            int process,
            String f,
            @Nullable Object key,
            @Nullable Object argument,
            @Nullable String mode,
            @Nullable String node) {
        return invoke(new Open(process, f, key, argument, mode, node, false));
    }

    /**
     * Records the invocation of a read of the test's {@linkplain History#isFinal final phase}, and returns the handle
     * for its completion.
     */
    public int invokeFinalRead(int process, @Nullable Object key, @Nullable String mode, @Nullable String node) {
        return invoke(new Open(process, Operation.READ, key, null, mode, node, true));
    }

    private int invoke(Open operation) {
        Object argument = operation.argument;
        return locked(() -> {
            long now = nanos.getAsLong();
            int handle = handles++;
            if (builder != null) {
                builder.at(now).in(operation.mode).on(operation.node);
                if (operation.isFinal) {
                    builder.invokeFinalRead(operation.process, operation.key);
                } else {
                    builder.invoke(operation.process, operation.f, operation.key, argument);
                }
            }
            open.put(handle, operation);
            tell(RecordedEvent.Type.INVOKED, operation, argument);
            line(events++, now, "invoke", operation);
            if (argument != null) {
                encoder.field("value", argument);
            }
            if (operation.isFinal) {
                encoder.field("final?", true);
            }
            encoder.end(operation.mode, operation.node, -1);
            return handle;
        });
    }

    /**
     * Records that the operation succeeded.
     *
     * @param result what was returned; a read of an absent key returned null, and a cas that returned false is a
     *     mismatch to the built-in models. Any other result of a write or cas is not recorded, because their
     *     completions repeat the argument; give a write that returns the previous value another name
     * @param version the version the server returned, -1 without one
     * @param node the node that responded; null for the one that the request was sent to
     */
    public void ok(int handle, @Nullable Object result, long version, @Nullable String node) {
        boolean differed = Boolean.FALSE.equals(result) && isCas(handle);
        complete(
                handle,
                "ok",
                version,
                node,
                (to, operation) -> to.version(version)
                        .ok(operation.process, Functions.repeatsArgument(operation.f) && !differed ? null : result),
                operation -> {
                    tell(
                            differed ? RecordedEvent.Type.DIFFERED : RecordedEvent.Type.OK,
                            operation,
                            differed ? null : result);
                    Object value = Functions.repeatsArgument(operation.f) && !differed ? operation.argument : result;
                    if (value != null || operation.f.equals(Operation.READ)) {
                        encoder.field("value", value);
                    }
                });
    }

    /**
     * Records that the open operation was sent more than once. Its completion gets {@code causes} as the field
     * {@code resent}.
     */
    public void resent(int handle, String causes) {
        locked(() -> {
            resent.put(handle, causes);
            return handle;
        });
    }

    private boolean isCas(int handle) {
        return locked(() -> {
            Open operation = open.get(handle);
            return operation != null && operation.f.equals(Operation.CAS);
        });
    }

    /** Records that the operation definitely failed. */
    public void fail(int handle, @Nullable String error, @Nullable String node) {
        complete(handle, "fail", -1, node, (to, operation) -> to.fail(operation.process, error), operation -> {
            boolean differed = operation.f.equals(Operation.CAS) && Operation.MISMATCH.equals(error);
            tell(differed ? RecordedEvent.Type.DIFFERED : RecordedEvent.Type.FAILED, operation, null);
            why(operation, error);
        });
    }

    /** Records that a cas failed because the value was {@code actual} instead of the expected one. */
    public void refuse(int handle, @Nullable Object actual, long version, @Nullable String node) {
        complete(
                handle,
                "fail",
                version,
                node,
                (to, operation) -> to.version(version).refuse(operation.process, actual),
                operation -> {
                    tell(RecordedEvent.Type.REFUSED, operation, actual);
                    why(operation, Operation.MISMATCH);
                    encoder.field("actual", actual);
                });
    }

    /**
     * Records that the operation is indeterminate: it may take effect at any later time, or never. The process must not
     * be used again.
     */
    public void info(int handle, @Nullable String error, @Nullable String node) {
        complete(handle, "info", -1, node, (to, operation) -> to.info(operation.process, error), operation -> {
            tell(RecordedEvent.Type.INFO, operation, null);
            why(operation, error);
        });
    }

    /** Records an action of the nemesis, described by {@code valueJson}. */
    public void nemesis(String f, String valueJson) {
        locked(() -> {
            int index = events++;
            long now = nanos.getAsLong();
            Object value = Json.parse(valueJson);
            if (builder != null) {
                builder.at(now).event("nemesis", "info", f, value);
            }
            encoder.begin(index, now);
            encoder.process("nemesis", "info", f);
            encoder.field("value", value);
            encoder.end(null, null, -1);
            return index;
        });
    }

    /**
     * Returns everything recorded so far. The method copies the columns, some 60 bytes an operation, while clients
     * wait.
     *
     * @throws IllegalStateException if the history is not kept in memory
     */
    public History snapshot() {
        HistoryBuilder kept = builder;
        if (kept == null) {
            throw new IllegalStateException("the history is not kept in memory, only in " + file);
        }
        return locked(kept::snapshot);
    }

    /** Returns how many events have been recorded. */
    public int events() {
        return locked(() -> events);
    }

    /** Writes what is left and forces it to the disk. Open operations stay open: their outcome is unknown. */
    @Override
    public void close() throws IOException {
        lock.lock();
        try {
            closing = true;
            wanted.signal();
        } finally {
            lock.unlock();
        }
        try {
            writer.join(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        boolean stuck = writer.isAlive();
        channel.close();
        if (failure != null) {
            throw new IOException("cannot write the history to " + file, failure);
        }
        if (stuck) {
            throw new IOException("timed out after " + CLOSE_SECONDS + " s while flushing the history to " + file);
        }
    }

    private interface Recording<T> {
        T record() throws IOException;
    }

    private interface Remembering {
        void accept(HistoryBuilder to, Open operation);
    }

    private interface Completing {
        void record(Open operation) throws IOException;
    }

    private void complete(
            int handle, String type, long version, @Nullable String node, Remembering recorded, Completing completing) {
        locked(() -> {
            Open operation = forget(handle);
            long now = nanos.getAsLong();
            String answered = node == null ? operation.node : node;
            String causes = resent.remove(handle);
            if (builder != null) {
                if (causes != null) {
                    builder.resent(operation.process, causes);
                }
                recorded.accept(builder.at(now).on(answered), operation);
            }
            line(events++, now, type, operation);
            completing.record(operation);
            if (causes != null) {
                encoder.field("resent", causes);
            }
            encoder.end(operation.mode, answered, version);
            return handle;
        });
    }

    private <T> T locked(Recording<T> recording) {
        lock.lock();
        try {
            while (pending.size() > BEHIND_BYTES && failure == null) {
                written.awaitUninterruptibly();
            }
            if (failure != null) {
                throw new UncheckedIOException("cannot write the history to " + file, failure);
            }
            T result = recording.record();
            if (pending.size() > WRITE_AT_BYTES) {
                wanted.signal();
            }
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // The stream is in memory, so it does not fail.
        } finally {
            lock.unlock();
        }
    }

    private void tell(RecordedEvent.Type type, Open operation, @Nullable Object value) {
        follower.accept(new RecordedEvent(type, operation.process, operation.f, operation.key, value, operation.mode));
    }

    private void line(int index, long now, String type, Open operation) throws IOException {
        encoder.begin(index, now);
        encoder.process(operation.process, type, operation.f);
        if (operation.key != null) {
            encoder.field("key", operation.key);
        }
    }

    private void why(Open operation, @Nullable String error) throws IOException {
        if (operation.argument != null) {
            encoder.field("value", operation.argument);
        }
        if (error != null) {
            encoder.field("error", error);
        }
    }

    private Open forget(int handle) {
        Open operation = open.remove(handle);
        if (operation == null) {
            throw new IllegalStateException("there is no open operation " + handle);
        }
        return operation;
    }

    private void writeUntilClosed() {
        try {
            while (true) {
                ByteBuffer bytes;
                boolean last;
                lock.lock();
                try {
                    if (!closing && pending.size() < WRITE_AT_BYTES) {
                        wanted.await(WRITE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
                    }
                    last = closing;
                    encoder.flush();
                    bytes = ByteBuffer.wrap(pending.toByteArray());
                    pending.reset();
                    written.signalAll();
                } finally {
                    lock.unlock();
                }
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                if (last) {
                    channel.force(true);
                    return;
                }
            }
        } catch (IOException e) {
            lock.lock();
            try {
                failure = e;
                written.signalAll();
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
