package dev.minos.scenario.internal.execute.data;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.ForwardingSystem;
import dev.minos.system.internal.spi.StoredNumbers;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.system.internal.spi.WriteModes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Pads the values that clients write, and verifies and strips those that they read. Histories keep the short values. */
public final class PaddedValues extends ForwardingSystem {
    private final ValueSize size;

    private PaddedValues(SystemUnderTest system, ValueSize size) {
        super(system);
        this.size = size;
    }

    /**
     * Returns a started system as the clients of the scenario see it.
     *
     * @throws IOException if the store does not take the scenario's values
     */
    public static SystemUnderTest of(SystemUnderTest system, Scenario scenario)
            throws IOException, InterruptedException {
        ValueSize size = scenario.workload().kind().valueSize();
        if (size.pads() && RunPolicy.of(scenario).triesValueSize()) {
            ValueLimits.require(system, scenario.workload());
        }
        return size.pads() ? new PaddedValues(system, size) : system;
    }

    public static SystemClient of(SystemClient client, ValueSize size) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                return size.pads() ? plain(client.execute(padded(request, size)), size) : client.execute(request);
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return of(super.client(node, timeout), size);
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        EventStream stream = super.watch(node, prefix, cursor, patience);
        return new EventStream() {
            @Override
            public @Nullable Told next(Duration wait) throws IOException, InterruptedException {
                Told told = stream.next(wait);
                return told == null
                        ? null
                        : new Told(told.kind(), told.key(), text(told.value(), size), told.version(), told.cursor());
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    /** Returns 0 for an unknown length, because a store also bounds its history in bytes. */
    @Override
    public long watchHistory() {
        return 0;
    }

    static Request padded(Request request, ValueSize size) {
        String key = request.key();
        if (request instanceof Request.Write write) {
            return new Request.Write(key, size.padded(key, write.value()));
        }
        if (request instanceof WriteModes.Write write) {
            return new WriteModes.Write(key, size.padded(key, write.value()), write.writeMode());
        }
        if (request instanceof Request.Cas cas) {
            String old = cas.expected();
            return new Request.Cas(key, old == null ? null : size.padded(key, old), size.padded(key, cas.value()));
        }
        if (request instanceof Request.Once once) {
            return new Request.Once(padded(once.write(), size), once.name());
        }
        return request instanceof Transaction txn ? new Transaction(txn.steps(), txn.mode(), size) : request;
    }

    static Reply plain(Reply reply, ValueSize size) {
        Reply.Actual actual = reply.refusal();
        Reply.Page page = reply.page();
        if (page != null) {
            List<Reply.Item> items = page.items().stream()
                    .map(item -> new Reply.Item(item.key(), size.plain(item.value()), item.version()))
                    .toList();
            page = new Reply.Page(items, page.more());
        }
        actual = actual == null ? null : new Reply.Actual(text(actual.value(), size));
        String value = text(reply.value(), size);
        Object data = numbers(reply.data(), size);
        return new Reply(reply.outcome(), value, reply.version(), reply.error(), actual, reply.node(), page, data);
    }

    private static @Nullable String text(@Nullable String stored, ValueSize size) {
        return stored == null ? null : size.plain(stored);
    }

    /**
     * Returns the data with each padded text turned back into its number. Clients return what is not a number as text,
     * and a string of JSON with its quotes.
     */
    private static @Nullable Object numbers(@Nullable Object data, ValueSize size) {
        if (data instanceof String text) {
            boolean isQuoted = text.startsWith("\"Z") && text.endsWith("\"");
            return StoredNumbers.number(size.plain(isQuoted ? text.substring(1, text.length() - 1) : text));
        }
        return data instanceof List<?> list
                ? list.stream().map(one -> numbers(one, size)).toList()
                : data;
    }
}
