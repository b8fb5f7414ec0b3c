package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.internal.model.MultiRegisterModel.Step;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Looks into the transactions of {@code multi-register}; the model reports those that are malformed. */
final class Transactions {
    private Transactions() {}

    static boolean areOf(Model<?> model) {
        return model.name().equals("multi-register");
    }

    static List<Step> steps(@Nullable Object transaction) {
        List<?> all = transaction instanceof List<?> list ? list : List.of();
        return all.stream().map(Step::of).filter(Objects::nonNull).toList();
    }
}
