package dev.minos.fault;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.language.Trigger;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@code faults.jsonl}: every step of every fault, one JSON object a line, flushed to the operating system immediately.
 * Safe for use by many threads.
 */
public final class FaultLog implements AutoCloseable {

    /** How a step ended. */
    public enum Phase {
        INSTALLED,
        HEALED,
        SKIPPED,
        FAILED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The trigger of a fault.
     *
     * @param node that of the event; null if it never came
     */
    public record Armed(
            Trigger trigger, long nanos, @Nullable String node) {}

    /**
     * One step. {@code nanos} since the run's start, and {@code begunNanos}, when it was begun, which is long before
     * for a fault like a rolling restart; {@code id} ties installed to healed; {@code fault} is what was actually
     * injected and what a replay repeats, {@code intent} what was requested.
     */
    public record Entry(
            long nanos,
            long begunNanos,
            int id,
            Phase phase,
            String fault,
            String intent,
            List<String> links,
            List<String> nodes,
            Evidence evidence,
            @Nullable String reason,
            @Nullable Armed armed) {
        public Entry {
            links = List.copyOf(links);
            nodes = List.copyOf(nodes);
        }

        String json() {
            ObjectNode object = JSON.createObjectNode()
                    .put("time", nanos)
                    .put("begun", begunNanos)
                    .put("id", id)
                    .put("phase", phase.text())
                    .put("fault", fault)
                    .put("intent", intent);
            if (armed != null) {
                object.putObject("trigger")
                        .put("on", armed.trigger().text())
                        .put("armed", armed.nanos())
                        .put("node", armed.node());
            }
            array(object, "links", links);
            array(object, "nodes", nodes);
            ObjectNode facts = object.putObject("evidence");
            evidence.facts().forEach(facts::put);
            return object.put("reason", reason).toString();
        }

        private static void array(ObjectNode object, String name, Collection<String> texts) {
            texts.forEach(object.putArray(name)::add);
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private final OutputStream out;
    private final LongSupplier nanos;
    private final UnaryOperator<String> filter;
    private final List<Consumer<Entry>> listeners = new CopyOnWriteArrayList<>();

    private FaultLog(OutputStream out, LongSupplier nanos, UnaryOperator<String> filter) {
        this.filter = filter;
        this.out = out;
        this.nanos = nanos;
    }

    /** A new log; {@code nanos} is the run's clock. */
    public static FaultLog create(Path file, LongSupplier nanos) throws IOException {
        return create(file, nanos, UnaryOperator.identity());
    }

    /** A new log whose lines pass through a filter before they are written. Not API. */
    public static FaultLog create(Path file, LongSupplier nanos, UnaryOperator<String> filter) throws IOException {
        return new FaultLog(Files.newOutputStream(file), nanos, filter);
    }

    /** A log that stores nothing and only notifies its listeners. */
    public static FaultLog unwritten(LongSupplier nanos) {
        return new FaultLog(OutputStream.nullOutputStream(), nanos, UnaryOperator.identity());
    }

    /** Adds a listener for every entry; it is called on the thread that made the entry. */
    public void onEntry(Consumer<Entry> listener) {
        listeners.add(listener);
    }

    long nanos() {
        return nanos.getAsLong();
    }

    void write(Entry entry) throws IOException {
        byte[] line = (filter.apply(entry.json()) + "\n").getBytes(StandardCharsets.UTF_8);
        synchronized (this) {
            out.write(line);
        }
        listeners.forEach(listener -> listener.accept(entry));
    }

    @Override
    public synchronized void close() throws IOException {
        out.close();
    }
}
