package dev.minos.scenario.internal.execute.reuse;

import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.WriteModes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives a scenario keys that no earlier scenario used, so its history starts from an empty store. Deleting the old keys
 * would not do: an indeterminate write of an earlier scenario may take effect at any later time.
 *
 * @param number of the scenario among those on its cluster, from 1. The first one keeps its keys as they are
 * @param isNumeric whether the store takes only keys such as {@code k7}; they get an offset instead of a prefix
 */
record KeySpace(int number, boolean isNumeric) {
    private static final long NUMERIC_KEYS = 1_000_000;
    private static final Pattern NUMERIC = Pattern.compile("k\\d{1,6}");

    /** Returns the key in the store. */
    String stored(String key) {
        if (!isNumeric) {
            return prefix() + key;
        }
        return NUMERIC.matcher(key).matches()
                ? "k" + ((number - 1) * NUMERIC_KEYS + Long.parseLong(key.substring(1)))
                : prefix() + key;
    }

    private String prefix() {
        return number == 1 ? "" : "s" + number + "-";
    }

    /**
     * Returns the scenario's name for a key in the store. A key from outside the prefix is marked, so the checker
     * cannot take it for one of this scenario.
     */
    private String own(String stored) {
        return stored.startsWith(prefix()) ? stored.substring(prefix().length()) : "(foreign) " + stored;
    }

    SystemClient of(SystemClient client) {
        return number == 1
                ? client
                : new SystemClient() {
                    @Override
                    public Reply execute(Request request) {
                        return own(client.execute(stored(request)));
                    }

                    @Override
                    public void close() {
                        client.close();
                    }
                };
    }

    EventStream of(EventStream stream) {
        return new EventStream() {
            @Override
            public @Nullable Told next(Duration patience) throws IOException, InterruptedException {
                Told told = stream.next(patience);
                return told == null || told.kind() == null
                        ? told
                        : new Told(told.kind(), own(told.key()), told.value(), told.version(), told.cursor());
            }

            @Override
            public void close() {
                stream.close();
            }
        };
    }

    Request stored(Request request) {
        Request stored = renamed(request, this::stored);
        if (stored == null) {
            throw new IllegalArgumentException("a shared cluster takes standard requests only, not " + request);
        }
        return stored;
    }

    /** Returns a copy of the request with its keys renamed, or null if it is not a standard request. */
    static @Nullable Request renamed(Request request, UnaryOperator<String> names) {
        String key = names.apply(request.key());
        if (request instanceof Request.Read read) {
            return new Request.Read(key, read.mode());
        }
        if (request instanceof Request.Write write) {
            return new Request.Write(key, write.value());
        }
        if (request instanceof Request.Append append) {
            return new Request.Append(key, append.value());
        }
        if (request instanceof WriteModes.Write write) {
            return new WriteModes.Write(key, write.value(), write.writeMode());
        }
        if (request instanceof Logs.Send send) {
            return new Logs.Send(key, send.message(), send.writeMode());
        }
        if (request instanceof Logs.Poll poll) {
            return new Logs.Poll(key, poll.offset(), poll.mode());
        }
        if (request instanceof Request.Cas cas) {
            return new Request.Cas(key, cas.expected(), cas.value());
        }
        if (request instanceof Request.Delete) {
            return new Request.Delete(key);
        }
        if (request instanceof Request.Page page) {
            String after = page.after();
            return new Request.Page(key, after == null ? null : names.apply(after), page.limit(), page.mode());
        }
        if (request instanceof Request.Acquire acquire) {
            return new Request.Acquire(key, acquire.owner(), acquire.ttl());
        }
        if (request instanceof Request.Release release) {
            return new Request.Release(key, release.version());
        }
        if (request instanceof Request.Once once) {
            Request write = renamed(once.write(), names);
            return write == null ? null : new Request.Once(write, names.apply(once.name()));
        }
        if (request instanceof Transaction transaction) {
            List<Transaction.Step> steps = transaction.steps().stream()
                    .map(step -> new Transaction.Step(step.kind(), names.apply(step.key()), step.value()))
                    .toList();
            return new Transaction(steps, transaction.mode(), transaction.valueSize());
        }
        return null;
    }

    private Reply own(Reply reply) {
        Reply.Page page = reply.page();
        if (page == null) {
            return reply;
        }
        List<Reply.Item> items = page.items().stream()
                .map(item -> new Reply.Item(own(item.key()), item.value(), item.version()))
                .toList();
        return Reply.page(new Reply.Page(items, page.more()), reply.version(), reply.node());
    }
}
