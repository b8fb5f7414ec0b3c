package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers that are read by range scans. A key of this state is a prefix that ends in a dot. */
public record RangeState(LossProof writes) implements WorkloadState {
    /** The most keys that a range scan asks for. */
    public static final int LARGEST = 1000;

    public static RangeState of(History history) {
        return new RangeState(new LossProof(history));
    }

    @Override
    public List<String> keys(String mode) {
        return writes.keys().stream()
                .map(key -> key.substring(0, key.indexOf('.') + 1))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public Read read(WorkloadRun run, String prefix, String mode) {
        return scan(prefix, mode);
    }

    /** Returns the read of a prefix, whose value maps each key with the prefix to its value. */
    public static Read scan(String prefix, String mode) {
        Request.Page first = new Request.Page(prefix, null, LARGEST, mode);
        return new Read(Invocation.of(first), session -> everyPage(session, first), RangeState::shown, reply -> {
            Map<String, String> values = new TreeMap<>();
            Stream.ofNullable(reply.page())
                    .flatMap(page -> page.items().stream())
                    .forEach(item -> values.put(item.key(), item.value()));
            return values;
        });
    }

    /** Reads all pages of a scan and joins them, since a store may cut pages short. */
    private static Reply everyPage(ClientSession session, Request.Page first) {
        List<Reply.Item> items = new ArrayList<>();
        Set<String> ends = new HashSet<>();
        Reply reply = session.send(first);
        for (Reply.Page page = reply.page(); page != null; page = reply.page()) {
            items.addAll(page.items());
            String last = items.isEmpty() ? null : items.get(items.size() - 1).key();
            if (!page.more() || last == null || !ends.add(last)) {
                // Several pages are of no single version.
                return Reply.page(new Reply.Page(items, false), ends.isEmpty() ? reply.version() : -1, reply.node());
            }
            reply = session.send(new Request.Page(first.key(), last, first.limit(), first.mode()));
        }
        return reply;
    }

    /** Returns what a page showed, as a history names it. */
    public static @Nullable Object shown(Reply reply) {
        Reply.Page page = reply.page();
        if (page == null) {
            return null;
        }
        List<Object> keys = new ArrayList<>();
        page.items().forEach(item -> keys.add(List.of(item.key(), item.value(), item.version())));
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("more", page.more());
        shown.put("keys", keys);
        return shown;
    }

    @Override
    public List<Operation> lacks(String prefix, @Nullable Object value) {
        Map<?, ?> values = value instanceof Map<?, ?> map ? map : Map.of();
        return writes.keys().stream()
                .filter(key -> key.startsWith(prefix))
                .flatMap(key -> writes.lost(key, Collections.singleton(values.get(key))).stream())
                .sorted(Comparator.comparingInt(Operation::index))
                .toList();
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return Recorded.rows(result instanceof Map<?, ?> page ? page.get("keys") : null)
                .flatMap(item -> writes.unwritten(item.get(0), Stream.of(item.get(1))).stream())
                .toList();
    }

    @Override
    public String describe(String prefix, @Nullable Object value) {
        return "an older state of that key";
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return List.of(new Request.Write(String.valueOf(write.key()), String.valueOf(number)));
    }
}
