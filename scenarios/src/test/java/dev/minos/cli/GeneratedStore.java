package dev.minos.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A store for each built-in model that serves one call at a time, and refuses or drops some. A broken one ends with calls
 * that prove a violation whatever happened before.
 */
final class GeneratedStore {
    static final List<String> MODELS = List.of(
            "kv",
            "kv-append",
            "set",
            "set-final",
            "set-full",
            "counter",
            "counter-bounds",
            "add-and-get",
            "get-and-add",
            "queue",
            "total-queue",
            "mutex",
            "multi-register",
            "rw-register",
            "list-append",
            "bank",
            "unique-ids",
            "kafka");

    enum Response {
        DONE,
        ABSENT,
        MISMATCH,
        REFUSED,
        NONE
    }

    record Call(
            String f,
            @Nullable String key,
            @Nullable Object argument,
            Response response,
            @Nullable Object result) {
        boolean isQuery() {
            return f.equals("read") || f.equals("dequeue");
        }
    }

    private final String model;
    private final Random random;
    private final List<Call> calls = new ArrayList<>();

    /** By key, the values since its last overwrite. */
    private final Map<String, List<Long>> contents = new HashMap<>();

    private long unique = 100;

    private GeneratedStore(String model, Random random) {
        this.model = model;
        this.random = random;
    }

    static List<Call> calls(String model, Random random, boolean isBroken) {
        GeneratedStore store = new GeneratedStore(model, random);
        int keys = model.equals("mutex") || model.equals("bank") ? 1 : 1 + random.nextInt(3);
        store.query("k0", Response.DONE);
        for (int i = 30 + random.nextInt(30); i > 0; i--) {
            String key = "k" + random.nextInt(keys);
            // A dequeue or a release that may have happened would excuse the violation.
            int luck = isBroken && model.matches(".*queue|mutex") ? 2 : random.nextInt(10);
            Response fate = luck == 0 ? Response.REFUSED : luck == 1 ? Response.NONE : Response.DONE;
            switch (random.nextInt(model.equals("kv") ? 6 : 4)) {
                case 0, 1 -> store.query(key, fate);
                case 2, 3 -> store.update(key, fate);
                case 4 -> store.cas(key, fate, random.nextBoolean());
                default -> store.delete(key);
            }
        }
        store.end(isBroken);
        for (int key = 0; key < keys; key++) {
            do {
                store.query("k" + key, Response.DONE);
            } while (model.endsWith("queue") && store.last().response() == Response.DONE);
        }
        return store.calls;
    }

    private void end(boolean isBroken) {
        update("k0", Response.DONE);
        query("k0", Response.DONE);
        List<Long> older = new ArrayList<>(held("k0"));
        update("k0", Response.DONE);
        if (model.equals("set-final")) {
            // This model checks only the last successful read, so that must follow all updates.
            query("k0", Response.DONE);
        }
        if (!isBroken) {
            return;
        }
        if (model.equals("mutex") || model.equals("unique-ids") || model.equals("kafka")) {
            repeatAnUpdate();
        } else if (model.equals("kv") && random.nextBoolean()) {
            contents.put("k0", older);
        } else {
            held("k0").clear();
            // Only this call sees the loss, because the key is written again.
            if (model.equals("kv") && random.nextBoolean()) {
                if (random.nextBoolean()) {
                    cas("k0", Response.DONE, true);
                } else {
                    delete("k0");
                }
                update("k0", Response.DONE);
            }
        }
    }

    private void repeatAnUpdate() {
        if (model.equals("mutex") && held("k0").isEmpty()) {
            update("k0", Response.DONE);
        }
        List<Long> held = held("k0");
        held.remove(held.size() - 1);
        unique -= model.equals("unique-ids") ? 1 : 0;
        update("k0", Response.DONE);
    }

    private List<Long> held(String key) {
        return contents.computeIfAbsent(key, unused -> new ArrayList<>());
    }

    private Call last() {
        return calls.get(calls.size() - 1);
    }

    private void add(
            String f, @Nullable String key, @Nullable Object argument, Response fate, @Nullable Object result) {
        calls.add(new Call(f, key, argument, fate, fate == Response.DONE ? result : null));
    }

    private static List<?> step(String f, String key, @Nullable Object value) {
        return List.of(Arrays.asList(f, key, value));
    }

    private void update(String key, Response wanted) {
        List<Long> held = held(key);
        // Whether these took effect would decide what their client does next, or would excuse a loss.
        Response fate = wanted == Response.NONE && model.equals("mutex") ? Response.REFUSED : wanted;
        long value = ++unique;
        boolean isHeld = !held.isEmpty();
        long offset = held.size();
        if (fate == Response.DONE || (fate == Response.NONE && random.nextBoolean())) {
            if (model.matches("kv|.*register|mutex")) {
                held.clear();
            }
            if (!(model.equals("mutex") && isHeld)) {
                held.add(value);
            }
        }
        switch (model) {
            case "kv" -> add("write", key, value, fate, null);
            case "kv-append" -> add("append", key, "x" + value, fate, null);
            case "counter", "counter-bounds" -> add("add", key, 1L, fate, null);
            case "add-and-get" -> add("add", key, 1L, fate, offset + 1);
            case "get-and-add" -> add("add", key, 1L, fate, offset);
            case "queue", "total-queue" -> add("enqueue", key, value, fate, null);
            case "mutex" -> add(isHeld ? "release" : "acquire", key, null, fate, null);
            case "multi-register", "rw-register" ->
                add("txn", null, step("w", key, value), fate, step("w", key, value));
            case "list-append" -> add("txn", null, step("append", key, value), fate, step("append", key, value));
            case "bank" -> add("transfer", null, Map.of("amount", 1L), fate, null);
            case "unique-ids" -> add("generate", null, null, fate, value);
            case "kafka" ->
                add("send", null, step("send", key, value), fate, step("send", key, List.of(offset, value)));
            default -> add("add", key, value, fate, null);
        }
    }

    private void query(String key, Response wanted) {
        List<Long> held = held(key);
        Response fate = wanted == Response.DONE && held.isEmpty() ? Response.ABSENT : wanted;
        Long latest = held.isEmpty() ? null : held.get(held.size() - 1);
        switch (model) {
            case "kv" -> add("read", key, null, fate, latest);
            case "kv-append" ->
                add("read", key, null, fate, held.stream().map(one -> "x" + one).reduce("", String::concat));
            case "counter", "counter-bounds", "add-and-get", "get-and-add" ->
                add("read", key, null, fate, (long) held.size());
            case "queue", "total-queue" -> {
                Response definite = fate == Response.NONE ? Response.REFUSED : fate;
                add("dequeue", key, null, definite, definite == Response.DONE ? held.remove(0) : null);
            }
            case "multi-register", "rw-register" ->
                add("txn", null, step("r", key, null), fate, step("r", key, latest));
            case "list-append" -> add("txn", null, step("r", key, null), fate, step("r", key, List.copyOf(held)));
            case "bank" -> {
                // The accounts exist from the start, so an empty store has lost them only after a transfer.
                boolean isLost = fate == Response.ABSENT && calls.stream().anyMatch(GeneratedStore::isTransfer);
                add("read", null, null, isLost ? fate : wanted, List.of(100L - held.size(), (long) held.size()));
            }
            case "kafka" -> {
                List<List<Long>> log = new ArrayList<>();
                held.forEach(value -> log.add(List.of((long) log.size(), value)));
                // A consumer starts afresh after an assign that omits its key.
                add("assign", null, List.of(), Response.DONE, null);
                add("assign", null, List.of(key), Response.DONE, null);
                add("poll", null, List.of(List.of("poll")), Response.DONE, List.of(List.of("poll", Map.of(key, log))));
            }
            case "mutex", "unique-ids" -> {}
            default -> add("read", key, null, fate, List.copyOf(held));
        }
    }

    private static boolean isTransfer(Call call) {
        return call.f().equals("transfer") && call.response() == Response.DONE;
    }

    private void cas(String key, Response fate, boolean expectsLatest) {
        List<Long> held = held(key);
        long expected = !expectsLatest ? 1 : held.isEmpty() ? unique : held.get(0);
        List<Long> pair = List.of(expected, ++unique);
        Response seen = held.isEmpty() ? Response.ABSENT : expectsLatest ? Response.DONE : Response.MISMATCH;
        if (seen == Response.DONE && (fate == Response.DONE || (fate == Response.NONE && random.nextBoolean()))) {
            held.set(0, unique);
        }
        add("cas", key, pair, fate == Response.DONE ? seen : fate, null);
    }

    private void delete(String key) {
        add("delete", key, null, held(key).isEmpty() ? Response.ABSENT : Response.DONE, null);
        held(key).clear();
    }
}
