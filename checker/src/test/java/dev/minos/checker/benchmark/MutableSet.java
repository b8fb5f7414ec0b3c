package dev.minos.checker.benchmark;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A set of a few elements that clients add, remove and ask for. */
final class MutableSet implements SimulatedObject {
    private static final List<String> FUNCTIONS = List.of("add", "remove", "contains");
    private static final long ELEMENTS = 5;

    private final Set<@Nullable Object> elements = new HashSet<>();

    @Override
    public Call request(int client, SplittableRandom random) {
        return new Call(FUNCTIONS.get(random.nextInt(FUNCTIONS.size())), random.nextLong(ELEMENTS));
    }

    @Override
    public Object apply(Call call) {
        return switch (call.f) {
            case "add" -> elements.add(call.argument);
            case "remove" -> elements.remove(call.argument);
            default -> elements.contains(call.argument);
        };
    }

    @Override
    public List<Call> violation() {
        return List.of(new Call("add", -1L).returning(true), new Call("contains", -1L).returning(false));
    }
}
