package dev.minos.cli.internal.model;

import dev.minos.checker.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks into the transactions of {@code multi-register}; the model reports those that are malformed. */
final class Transactions {
    private static final Set<String> READS = Set.of("r", ":r", "read", ":read");

    record Step(boolean reads, Object register, @Nullable Object value) {
        boolean readsNil() {
            return reads && value == null;
        }
    }

    private Transactions() {}

    static boolean areOf(Model<?> model) {
        return model.name().equals("multi-register");
    }

    static List<Step> steps(@Nullable Object transaction) {
        List<Step> steps = new ArrayList<>();
        for (Object one : transaction instanceof List<?> all ? all : List.of()) {
            if (one instanceof List<?> step && step.size() == 3 && step.get(1) != null) {
                steps.add(new Step(READS.contains(String.valueOf(step.get(0))), step.get(1), step.get(2)));
            }
        }
        return steps;
    }
}
