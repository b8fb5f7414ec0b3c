package dev.minos.checker.benchmark;

import dev.minos.checker.benchmark.Simulation.Shape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Registers under separate keys. Functions are chosen evenly from a list. */
final class Registers implements SimulatedObject {
    /** The writes keep the texts short. */
    static final List<String> APPENDS =
            List.of("write", "append", "append", "append", "append", "append", "read", "read", "read", "read");

    private final Map<@Nullable String, @Nullable Object> values = new HashMap<>();
    private final int keys;
    private final List<String> functions;
    /** The first of the two values of the violation, which no indeterminate write may explain. */
    private final long planted;

    private long written;

    private Registers(int keys, List<String> functions, long planted) {
        this.keys = keys;
        this.functions = functions;
        this.planted = planted;
    }

    static Registers unique(int keys, List<String> functions) {
        return new Registers(keys, functions, -2);
    }

    /** Jepsen's register test. */
    static Registers ofFiveValues(Shape shape) {
        return new Registers(1, List.of("read", "write", "read", "cas"), shape.indeterminatePercent() > 0 ? -2 : 0);
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        String f = functions.get(random.nextInt(functions.size()));
        String key = "k" + random.nextInt(keys);
        return switch (f) {
            case "read" -> new Call(f, key, null);
            case "cas" -> new Call(f, key, List.of(random.nextLong(5), random.nextLong(5)));
            default -> new Call(f, key, value(functions.contains("cas") ? random.nextLong(5) : ++written));
        };
    }

    private Object value(long number) {
        return functions.contains("append") ? "x " + number + " y" : (Object) number;
    }

    @Override
    public @Nullable Object apply(Call call) {
        Object held = values.getOrDefault(call.key, functions.contains("append") ? "" : null);
        if (call.argument instanceof List<?> cas) {
            return values.replace(call.key, cas.get(0), cas.get(1));
        }
        if (call.f.equals("read")) {
            return held;
        }
        values.put(call.key, call.f.equals("append") ? held + "" + call.argument : call.argument);
        return null;
    }

    @Override
    public List<Call> violation() {
        values.put("k0", value(planted + 1));
        return List.of(
                new Call("write", "k0", value(planted)),
                new Call("write", "k0", value(planted + 1)),
                new Call("read", "k0", null).returning(value(planted)));
    }
}
