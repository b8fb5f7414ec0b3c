package dev.minos.scenario.internal.execute;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.WriteModes;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A store that misbehaves on command, and knows from its own journal whether a client could see that. Each node has a copy
 * of the data for each read mode. It counts writes, not time, so a slow machine changes little. Safe for many threads.
 */
final class MisbehavingStore extends FakeSystem implements BoundedLag, WriteModes {
    static final String STRONGEST = "consistent";
    static final String LINEARIZABLE_REPLICA = "synchronous";
    /** The store has misbehaved once it has acknowledged so many writes. */
    static final int WRITES = 60;

    private static final int FROM = 10;
    private static final int UNTIL = 50;

    enum Misbehaviour {
        NONE,
        /** Honest too: some writes fail, and some are indeterminate, with or without an effect. */
        DROPS_MESSAGES,
        UNDOES_WRITES,
        UNDOES_WRITES_AT_ONE_NODE,
        UNDOES_WRITES_AT_ONE_REPLICA,
        UNDOES_WRITES_THAT_WEAKER_MODES_KEEP,
        MISSES_EACH_KEY_ONCE,
        MISSES_EACH_DURABLE_WRITE_ONCE,
        MISSES_EACH_KEY_ONCE_AT_A_LINEARIZABLE_REPLICA,
        WITHHOLDS_KEYS_AT_ONE_NODE,
        LETS_TWO_CAS_WIN,
        APPLIES_A_WRITE_TWICE,
        APPLIES_A_REFUSED_WRITE,
        RESURRECTS_A_DELETE,
        STOPS_SERVING;

        boolean isHonest() {
            return this == NONE || this == DROPS_MESSAGES;
        }
    }

    private record Copy(String node, String mode) {}

    private record Served(Thread client, Request request, Reply reply) {}

    private final List<ReadMode> modes;
    private final String lastNode;
    private final Map<Copy, Map<String, String>> copies = new LinkedHashMap<>();
    /** The writes, and the reads in the strongest mode, until the clients stop. */
    private final List<Served> journal = new ArrayList<>();

    private final Map<String, String> remembered = new HashMap<>();
    private Misbehaviour misbehaviour = Misbehaviour.NONE;
    private int writes;
    private int reads;
    private boolean isQuiet;
    private boolean hasMissed;
    /** Whether the registers were wrong when the clients stopped; the final checks may overwrite them. */
    private boolean wereRegistersWrong;

    MisbehavingStore(int nodes, List<ReadMode> modes) {
        super("misbehaving", nodes);
        this.modes = modes;
        this.lastNode = "n" + nodes;
        nodes().forEach(node -> modes.forEach(mode -> copies.put(new Copy(node, mode.name()), new HashMap<>())));
    }

    /** Before each run. */
    synchronized void command(Misbehaviour next) {
        misbehaviour = next;
        writes = 0;
        reads = 0;
        isQuiet = false;
        journal.clear();
    }

    @Override
    protected synchronized Reply serve(String node, Request request) {
        if (request instanceof WriteModes.Write write) {
            store(write.key(), write.value());
            remembered.put(write.key(), "unread");
            return ok(null);
        }
        // The final checks begin with writes of these keys.
        if (!isQuiet && request.key().contains("final-")) {
            wereRegistersWrong = haveCopiesDiverged() || isNotLinearizable();
            isQuiet = true;
        }
        String mode = request.mode();
        Reply reply = mode != null ? read(new Copy(node, mode), request.key()) : write(node, request);
        if (!isQuiet && (mode == null || mode.equals(STRONGEST))) {
            journal.add(new Served(Thread.currentThread(), request, reply));
        }
        return reply;
    }

    /** How many reads it has received since the last command. */
    synchronized int reads() {
        return reads;
    }

    private Reply read(Copy copy, String key) {
        reads++;
        if (misbehaviour == Misbehaviour.STOPS_SERVING && isQuiet && copy.node.equals(lastNode)) {
            return Reply.fail("wedged", null);
        }
        if (misbehaviour == Misbehaviour.WITHHOLDS_KEYS_AT_ONE_NODE
                && remembered.containsKey(key)
                && key.contains("once-")
                && copy.node.equals(lastNode)) {
            hasMissed = true;
            return Reply.fail("bad checksum", null);
        }
        boolean misses = switch (misbehaviour) {
            case MISSES_EACH_KEY_ONCE, MISSES_EACH_DURABLE_WRITE_ONCE -> copy.mode.equals(STRONGEST);
            case MISSES_EACH_KEY_ONCE_AT_A_LINEARIZABLE_REPLICA -> copy.mode.equals(LINEARIZABLE_REPLICA);
            default -> false;
        };
        if (misses && key.contains("once-") && remembered.remove(key) != null) {
            hasMissed = true;
            return ok(null);
        }
        return ok(data(copy).get(key));
    }

    private Reply write(String node, Request request) {
        String key = request.key();
        String before = data(new Copy(node, STRONGEST)).get(key);
        if (request instanceof Request.Cas cas
                && !Objects.equals(cas.expected(), before)
                && !(misbehaviour == Misbehaviour.LETS_TWO_CAS_WIN && remembered.remove(key, cas.expected()))) {
            return Reply.mismatch(new Reply.Actual(before), -1, null);
        }
        if (isQuiet) {
            store(key, written(request));
            return ok(null);
        }
        writes++;
        if (misbehaviour == Misbehaviour.DROPS_MESSAGES && writes % 13 == 0) {
            return writes % 2 == 0 ? Reply.fail("refused", null) : Reply.info("timeout", null);
        }
        store(key, written(request));
        return writes < FROM ? ok(null) : misbehave(request, before);
    }

    /** The reply to a write that has been applied. */
    private Reply misbehave(Request request, @Nullable String before) {
        String key = request.key();
        switch (misbehaviour) {
            case UNDOES_WRITES -> undo(copy -> true);
            case UNDOES_WRITES_AT_ONE_NODE -> undo(copy -> copy.node.equals(lastNode));
            case UNDOES_WRITES_AT_ONE_REPLICA ->
                undo(new Copy(lastNode, comparedModes().get(comparedModes().size() - 1))::equals);
            case UNDOES_WRITES_THAT_WEAKER_MODES_KEEP -> undo(copy -> copy.mode.equals(STRONGEST));
            case MISSES_EACH_KEY_ONCE, MISSES_EACH_KEY_ONCE_AT_A_LINEARIZABLE_REPLICA, WITHHOLDS_KEYS_AT_ONE_NODE ->
                remembered.put(key, "unread");
            case LETS_TWO_CAS_WIN ->
                remembered.compute(key, (same, old) -> request instanceof Request.Cas ? before : old);
            case APPLIES_A_WRITE_TWICE -> repeatLater(key, written(request));
            case RESURRECTS_A_DELETE -> repeatLater(key, request instanceof Request.Delete ? before : null);
            case APPLIES_A_REFUSED_WRITE -> {
                return writes % 17 == 0 ? Reply.fail("refused", null) : ok(null);
            }
            case DROPS_MESSAGES -> {
                return writes % 17 == 0 ? Reply.info("timeout", null) : ok(null);
            }
            case NONE, STOPS_SERVING, MISSES_EACH_DURABLE_WRITE_ONCE -> {}
        }
        return ok(null);
    }

    private void undo(Predicate<Copy> where) {
        if (writes == FROM) {
            remembered.putAll(data(new Copy(lastNode, STRONGEST)));
        } else if (writes == UNTIL) {
            copies.replaceAll((copy, data) -> where.test(copy) ? new HashMap<>(remembered) : data);
        }
    }

    private void repeatLater(String key, @Nullable String value) {
        if (value != null) {
            remembered.putIfAbsent(key, value);
        }
        if (writes % FROM == 0) {
            remembered.forEach(this::store);
        }
    }

    private void store(String key, @Nullable String value) {
        copies.values().forEach(data -> data.compute(key, (same, old) -> value));
    }

    /** Whether the responses so far, or reads of every key at every node now, prove the store wrong. */
    synchronized boolean couldBeSeen(String workload) {
        return misbehaviour == Misbehaviour.STOPS_SERVING
                || hasMissed
                || (workload.equals("registers") ? wereRegistersWrong : haveCopiesDiverged() || isMiscounted());
    }

    private boolean haveCopiesDiverged() {
        return copies.keySet().stream()
                        .filter(copy -> comparedModes().contains(copy.mode))
                        .map(this::data)
                        .distinct()
                        .count()
                > 1;
    }

    private List<String> comparedModes() {
        return modes.stream()
                .filter(mode -> mode.name().equals(STRONGEST) || mode.role() == ReadMode.Role.NODE_LOCAL)
                .map(ReadMode::name)
                .toList();
    }

    /** Each operation lasts from its client's previous request to its next, which is longer than any client can record. */
    private boolean isNotLinearizable() {
        HistoryBuilder history = History.builder();
        Map<Thread, Integer> open = new HashMap<>();
        journal.stream().map(Served::client).distinct().forEach(client -> invokeNext(history, client, 0));
        for (int i = 0; i < journal.size(); i++) {
            Integer previous = open.put(journal.get(i).client, i);
            if (previous != null) {
                complete(history, previous);
            }
            invokeNext(history, journal.get(i).client, i + 1);
        }
        open.values().forEach(last -> complete(history, last));
        keys().forEach(key -> history.invoke(journal.size(), "read", key).ok(journal.size(), finalValue(key)));
        return Linearizability.check(history.build(), CheckOptions.defaults().withModel(Models.named("kv")))
                instanceof Verdict.Violated;
    }

    private void invokeNext(HistoryBuilder history, Thread client, int from) {
        for (int i = from; i < journal.size(); i++) {
            if (journal.get(i).client.equals(client)) {
                Request request = journal.get(i).request;
                history.invoke(i, request.f(), request.key(), request.argument());
                return;
            }
        }
    }

    private void complete(HistoryBuilder history, int operation) {
        Reply reply = journal.get(operation).reply;
        switch (reply.outcome()) {
            case OK -> history.ok(operation, reply.value());
            case FAIL -> history.fail(operation);
            case INFO -> history.info(operation);
        }
    }

    /** Whether a counter or a set that has only grown differs in size from the number of its acknowledged additions. */
    private boolean isMiscounted() {
        return journal.stream().noneMatch(one -> one.reply.outcome() == Outcome.INFO)
                && keys().stream().anyMatch(key -> {
                    List<Request.Cas> changes = journal.stream()
                            .filter(one -> one.reply.outcome() == Outcome.OK
                                    && one.request.key().equals(key)
                                    && one.request instanceof Request.Cas)
                            .map(one -> (Request.Cas) one.request)
                            .toList();
                    return changes.stream().allMatch(cas -> size(cas.value()) > size(cas.expected()))
                            && size(finalValue(key)) != changes.size();
                });
    }

    private static long size(@Nullable String value) {
        return value == null
                ? 0
                : value.matches("\\d+")
                        ? Long.parseLong(value)
                        : value.chars().filter(c -> c == '_').count();
    }

    private List<String> keys() {
        return journal.stream().map(one -> one.request.key()).distinct().toList();
    }

    private @Nullable String finalValue(String key) {
        return data(new Copy(lastNode, STRONGEST)).get(key);
    }

    private Map<String, String> data(Copy copy) {
        return Objects.requireNonNull(copies.get(copy));
    }

    private static @Nullable String written(Request request) {
        return request instanceof Request.Cas cas
                ? cas.value()
                : request instanceof Request.Write write ? write.value() : null;
    }

    private static Reply ok(@Nullable String value) {
        return Reply.ok(value, -1, null);
    }

    @Override
    public List<ReadMode> readModes() {
        return modes;
    }

    @Override
    public synchronized List<Mode> writeModes() {
        return misbehaviour == Misbehaviour.MISSES_EACH_DURABLE_WRITE_ONCE
                ? List.of(new Mode("sync", true))
                : List.of();
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Capability.CAS, Capability.DELETE);
    }

    @Override
    public boolean showsReplicas() {
        return true;
    }

    @Override
    public Duration longestLag() {
        return Duration.ofMillis(10);
    }
}
