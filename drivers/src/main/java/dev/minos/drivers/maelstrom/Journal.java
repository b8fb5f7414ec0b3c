package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.drivers.maelstrom.NodeProgram.Trace;
import dev.minos.drivers.message.Json;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.RecordedEvent;
import dev.minos.system.internal.spi.MessageSource;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * What became of each message. Delivery only appends to a list; a thread of the recording writes the file and the trace, and
 * leaves messages out rather than slow the network down. Thread-safe.
 */
final class Journal implements MessageSource {
    static final long MAX_FILE_BYTES = 512 << 20;

    private static final int MAX_LINE_BYTES = 16 << 10;
    private static final int MAX_PENDING_BYTES = 32 << 20;
    private static final long INTERVAL_NANOS = Duration.ofMillis(20).toNanos();

    private final Trace trace;
    private final long maxFileBytes;
    private final Histogram delayMicros = new Histogram(2);
    private final ThreadLocal<@Nullable Long> operation = new ThreadLocal<>();
    private List<Entry> pending = new ArrayList<>();
    private long pendingBytes;
    private long omitted;

    /** @param dropped why the message did not arrive; null if it did */
    private record Entry(
            Message message, long nanos, @Nullable String dropped, boolean isSend) {}

    Journal(Trace trace, long maxFileBytes) {
        this.trace = trace;
        this.maxFileBytes = maxFileBytes;
    }

    /** The origin of a request that the calling thread sends now. */
    Message.Origin origin(String client) {
        return new Message.Origin(client, System.nanoTime(), Objects.requireNonNullElse(operation.get(), -1L));
    }

    void sent(Message message) {
        if (trace.topics().contains(Trace.Topic.SEND)) {
            add(new Entry(message, 0, null, true));
        }
    }

    /** @param passedNanos when it was passed on, less any wait for the receiver */
    void delivered(Message message, long passedNanos) {
        long now = System.nanoTime();
        long late = passedNanos - message.passage().dueNanos();
        synchronized (this) {
            delayMicros.recordValue(Math.max(0, late / 1000));
            add(new Entry(message, now, null, false));
        }
    }

    void dropped(Message message, String why) {
        add(new Entry(message, System.nanoTime(), why, false));
    }

    private synchronized void add(Entry entry) {
        if (pendingBytes < MAX_PENDING_BYTES) {
            pendingBytes += entry.message().weightBytes();
            pending.add(new Entry(
                    entry.message().waiting(entry.message().passage()),
                    entry.nanos(),
                    entry.dropped(),
                    entry.isSend()));
        } else if (!entry.isSend()) {
            omitted++;
        }
    }

    private synchronized List<Entry> take() {
        List<Entry> taken = pending;
        pending = new ArrayList<>();
        pendingBytes = 0;
        return taken;
    }

    private synchronized void resetDelay() {
        delayMicros.reset();
    }

    /** Since the first operation of the latest recording, which leaves out the start of the nodes. */
    synchronized AddedDelay delay() {
        return AddedDelay.of(delayMicros);
    }

    @Override
    public synchronized Recording record(Path directory, LongSupplier clock) throws IOException {
        long originNanos = System.nanoTime() - clock.getAsLong();
        // They belong to an earlier run on this cluster.
        pending.removeIf(entry -> entry.nanos() - originNanos < 0 && !entry.isSend());
        omitted = 0;
        return new Writer(directory, originNanos);
    }

    private final class Writer implements Recording {
        private final Path directory;
        private final long originNanos;
        private final OutputStream file;
        private final Thread thread;
        private volatile boolean isClosed;
        private long events;
        private long roomBytes = maxFileBytes;
        private long unwritten;

        Writer(Path directory, long originNanos) throws IOException {
            this.directory = directory;
            this.originNanos = originNanos;
            this.file = new BufferedOutputStream(Files.newOutputStream(directory.resolve(MESSAGES)), 1 << 16);
            this.thread = Threads.start("minos-journal", () -> {
                while (!isClosed) {
                    writePending();
                    LockSupport.parkNanos(INTERVAL_NANOS);
                }
            });
        }

        @Override
        public void follow(RecordedEvent event) {
            operation.set(event.type() == RecordedEvent.Type.INVOKED ? events : -1);
            if (events++ == 0) {
                resetDelay();
            }
        }

        private synchronized void writePending() {
            for (Entry entry : take()) {
                if (entry.isSend()) {
                    trace.sent(entry.message());
                    continue;
                }
                if (entry.dropped() == null) {
                    trace.received(entry.message());
                }
                try {
                    if (roomBytes > 0) {
                        write(entry);
                    } else {
                        unwritten++;
                    }
                } catch (IOException diskFull) {
                    roomBytes = 0; // No verdict depends on this file.
                    unwritten++;
                }
            }
        }

        /** The fields of the journal, and then those of the message as it was encoded. */
        private void write(Entry entry) throws IOException {
            Message message = entry.message();
            Message.Origin origin = message.origin();
            StringBuilder head = new StringBuilder(96);
            head.append("{\"sent\":").append(origin.nanos() - originNanos);
            head.append(",\"time\":").append(entry.nanos() - originNanos);
            if (!origin.sender().equals(message.src())) {
                head.append(",\"sender\":").append(TextNode.valueOf(origin.sender()));
            }
            if (origin.operation() >= 0) {
                head.append(",\"operation\":").append(origin.operation());
            }
            if (entry.dropped() != null) {
                head.append(",\"dropped\":\"").append(entry.dropped()).append('"');
            }
            if (message.passage().heldNanos() > 0) {
                head.append(",\"delayed\":").append(message.passage().heldNanos());
            }
            head.append(message.passage().isCopy() ? ",\"duplicate\":true," : ",");
            byte[] line = message.bytes().length <= MAX_LINE_BYTES ? message.bytes() : shortened(message);
            file.write(head.toString().getBytes(StandardCharsets.UTF_8));
            file.write(line, 1, line.length - 1);
            file.write('\n');
            roomBytes -= head.length() + line.length;
        }

        @Override
        public synchronized void close() {
            isClosed = true;
            LockSupport.unpark(thread);
            try (file) {
                writePending();
                roomBytes = 0;
                Files.writeString(directory.resolve(SUMMARY), summary(unwritten) + "\n");
            } catch (IOException diskFull) {
                // As above.
            }
        }
    }

    private synchronized ObjectNode summary(long unwritten) {
        AddedDelay delay = delay();
        ObjectNode json = Json.object().put("omitted", omitted + unwritten).put("warning", delay.warning());
        json.putObject("addedDelay")
                .put("messages", delay.messages())
                .put("medianMillis", delay.medianMillis())
                .put("p99Millis", delay.p99Millis())
                .put("maxMillis", delay.maxMillis());
        return json;
    }

    /** Keeps the body's first fields, the long ones as excerpts, so that its type and its request are still known. */
    private static byte[] shortened(Message message) {
        ObjectNode json = Objects.requireNonNull(Json.parse(message.line()));
        ObjectNode body = Json.object();
        json.path("body").properties().stream().limit(32).forEach(field -> {
            JsonNode value = field.getValue();
            String text = value.toString();
            body.set(Excerpt.of(field.getKey()), text.length() < 256 ? value : TextNode.valueOf(Excerpt.of(text)));
        });
        json.put("src", Excerpt.of(message.src())).put("dest", Excerpt.of(message.dest()));
        return Json.bytes(json.put("shortened", message.bytes().length).set("body", body));
    }
}
