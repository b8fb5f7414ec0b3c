package dev.minos.checker.internal.monitor;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.monitor.Oracle.Call;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Small histories that are linearizable or nearly so: a sequential run whose calls get sloppy intervals and results. */
public final class NearMisses {
    private final String name;
    private final Random random;
    /** Whether values may repeat, and texts may split in several ways. */
    private final boolean repeats;

    private final int alphabet;
    private final int range;

    private final List<@Nullable Object> elements = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final @Nullable Object[] registers = new Object[2];
    private String text = "";
    private long count;
    private int values;

    public NearMisses(String name, Random random) {
        this(name, random, name.startsWith("kv") ? 2 : 4, 5);
    }

    /** In one of {@code repeatsOneIn} histories, the values are drawn from {@code range} different ones. */
    public NearMisses(String name, Random random, int repeatsOneIn, int range) {
        this.range = range;
        this.name = name;
        this.random = random;
        this.repeats = random.nextInt(repeatsOneIn) == 0;
        this.alphabet = 2 + random.nextInt(6);
    }

    /** Call this first: it chooses the initial state. */
    public Model<?> model() {
        return model(name);
    }

    /** The same for another model that has these operations. */
    public Model<?> model(String checked) {
        Model<?> model =
                Models.withNilRead(random.nextInt(8) == 0 ? NilRead.ANY : NilRead.ABSENT, Models.named(checked));
        if (random.nextInt(4) > 0) {
            return model;
        }
        text = token();
        count = 1;
        elements.add(element());
        elements.add(element());
        return Models.beginningWith(
                switch (name) {
                    case "kv-append" -> text;
                    case "counter", "one-way-counter", "add-and-get", "get-and-add" -> (Object) count;
                    case "kv", "mostly-cas", "multi-register" -> {
                        registers[0] = 1L;
                        registers[1] = 1L;
                        yield 1L;
                    }
                    case "mutex" -> (Object) true;
                    default -> new ArrayList<>(elements);
                },
                model);
    }

    private String token() {
        return repeats
                ? List.of("a", "b", "a", "", "ab", "c", "ca").get(random.nextInt(alphabet))
                : "" + (char) ('a' + values++);
    }

    private @Nullable Object element() {
        long value = repeats ? random.nextInt(range) : ++values;
        return value == 0 ? null : (Object) value;
    }

    public List<Operation> history(int size) {
        while (calls.size() < size) {
            calls.add(call(random.nextInt(20)));
        }
        if (random.nextInt(5) == 0) {
            calls.remove(random.nextInt(size));
        }
        int width = 1 + random.nextInt(4);
        int crashes = random.nextInt(4);
        Map<Double, Integer> events = new TreeMap<>();
        for (int k = 0; k < calls.size(); k++) {
            double at = random.nextInt(5) == 0 ? random.nextDouble() * size : k;
            events.put(at - random.nextDouble() * random.nextDouble() * width, k);
            if (random.nextInt(10) >= crashes) {
                events.put(at + random.nextDouble() * random.nextDouble() * width, ~k);
            }
        }
        return Oracle.operations(calls, new ArrayList<>(events.values()));
    }

    private Call call(int dice) {
        return switch (name) {
            case "kv-append" -> text(dice);
            case "kv" -> register(dice);
            case "mostly-cas" -> register(7 + dice / 2);
            case "multi-register" -> transaction();
            case "set" -> set(dice);
            case "mutable-set" -> mutableSet(dice);
            case "queue" -> queue(dice);
            case "add-and-get", "get-and-add" -> increment(dice);
            case "mutex" ->
                dice == 0
                        ? new Call("acquire", null, false)
                        : new Call(count++ % 2 == 0 ? "acquire" : "release", null, null);
            default -> {
                long amount = dice < 10 || dice == 19 ? 0 : repeats && dice == 18 ? 1 : -2;
                if (name.equals("one-way-counter") && amount != 0) {
                    amount = (repeats ? -1L : 1L) * (1 + random.nextInt(alphabet));
                }
                count += amount;
                yield dice < 10
                        ? new Call("read", null, dice == 0 ? null : (Object) count)
                        : new Call("add", amount, null);
            }
        };
    }

    /** The counter rises, falls or does both. Some updates are lost, and some count twice. */
    private Call increment(int dice) {
        if (dice < 5) {
            return new Call("read", null, count == 0 ? null : (Object) count);
        }
        long sign = alphabet == 2 || (alphabet == 3 && random.nextBoolean()) ? -1 : 1;
        long amount = sign * (dice < 10 || repeats ? 1 : random.nextInt(5));
        long result = name.equals("add-and-get") ? count + amount : count;
        count += amount * (dice == 19 ? random.nextInt(3) : 1);
        return dice < 10 ? new Call(sign > 0 ? "inc" : "dec", null, result) : new Call("add", amount, result);
    }

    /** A refused cas returns false, or a list of the value that it saw. */
    private Call register(int dice) {
        Object seen = random.nextInt(8) == 0 ? earlier() : registers[0];
        if (dice < 9) {
            return new Call("read", null, seen);
        }
        if (dice < 11) {
            Object refusal = random.nextBoolean() ? false : Collections.singletonList(seen);
            return new Call("cas", Arrays.asList(earlier(), earlier()), refusal);
        }
        registers[0] = dice == 11 ? null : element();
        return dice > 11 && dice < 15
                ? new Call("cas", Arrays.asList(seen, registers[0]), null)
                : new Call(dice == 11 ? "delete" : "write", registers[0], null);
    }

    private @Nullable Object earlier() {
        long value = random.nextInt(repeats ? range : values + 2);
        return value == 0 ? null : (Object) value;
    }

    private Call transaction() {
        List<Object> steps = new ArrayList<>();
        for (int size = 1 + random.nextInt(3); steps.size() < size; ) {
            int register = random.nextInt(2);
            boolean writes = random.nextBoolean();
            registers[register] = writes ? element() : registers[register];
            Object value = !writes && random.nextInt(12) == 0 ? earlier() : registers[register];
            steps.add(Arrays.asList(writes ? "w" : "r", register, value));
        }
        return new Call("txn", steps, steps);
    }

    private Call text(int dice) {
        if (dice < 8) {
            List<String> letters = new ArrayList<>(List.of(text.split("", -1)));
            return new Call("read", null, text.isEmpty() ? null : String.join("", damaged(letters)));
        }
        String token = dice == 8 ? "" : token();
        text = dice < 12 ? token : text + token;
        return new Call(dice < 12 ? "write" : "append", token, null);
    }

    /** Some answers are wrong. */
    private Call mutableSet(int dice) {
        Object element = (long) random.nextInt(2);
        boolean has = elements.remove(element);
        if (dice < 8 ? has : dice < 14) {
            elements.add(element);
        }
        return dice < 8
                ? new Call("contains", element, has != (dice < 2))
                : new Call(dice < 14 ? "add" : "remove", element, null);
    }

    private Call set(int dice) {
        if (dice < 8) {
            return new Call("read", null, elements.isEmpty() ? null : damaged(new ArrayList<>(elements)));
        }
        Object element = element();
        boolean isNew = !elements.contains(element);
        elements.add(element);
        return new Call("add", element, dice < 13 ? (Object) (isNew != (dice == 8 && repeats)) : null);
    }

    private Call queue(int dice) {
        if (dice < 9) {
            Object element = element();
            elements.add(element);
            return new Call("enqueue", element, null);
        }
        if (dice == 9) {
            return repeats ? new Call("enqueue", 9L, false) : new Call("dequeue", null, (long) values);
        }
        if (dice < 17) {
            return new Call("dequeue", null, elements.isEmpty() ? null : elements.remove(0));
        }
        List<@Nullable Object> all = damaged(new ArrayList<>(elements));
        elements.clear();
        if (all.size() > 1 && random.nextBoolean()) {
            calls.add(new Call("dequeue", null, all.remove(random.nextInt(all.size()))));
        }
        return new Call("drain", null, dice == 17 ? new HashSet<>(all) : all);
    }

    private <T extends @Nullable Object> List<T> damaged(List<T> list) {
        if (!list.isEmpty() && random.nextInt(5) == 0) {
            T moved = list.get(random.nextInt(list.size()));
            if (random.nextInt(4) > 0) {
                list.remove(moved);
            }
            if (random.nextBoolean()) {
                list.add(random.nextInt(list.size() + 1), moved);
            }
        }
        return list;
    }
}
