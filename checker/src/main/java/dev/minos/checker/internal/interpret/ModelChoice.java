package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.MutableSetModel;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.ReadOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The options that choose and set up the model.
 *
 * @param name null for the model that fits the format and the operations
 */
public record ModelChoice(@Nullable String name, @Nullable InitialOption initial, NilRead nilRead) {
    /** No such option was given. */
    public static final ModelChoice DEFAULTS = new ModelChoice(null, null, NilRead.ABSENT);

    /** The model of Porcupine's logs, whose values grow by appending. */
    private static final String APPENDING = "kv-append";

    /**
     * The model for one history.
     *
     * @param plain the same without initial values
     * @param notes what the user should know about the model and the initial values
     * @param alike another model by its name, with the same options
     */
    public record Chosen(
            Model<?> model, Model<?> plain, Format format, List<String> notes, Function<String, Model<?>> alike) {}

    /**
     * Returns the history with the keys that the model can check separately. The elements of a set are independent (Herlihy
     * and Wing 1990 §3) unless a read returns them all, and the search for one element is far smaller than that for the set.
     */
    public History split(History history, Chosen chosen) {
        boolean isByElement =
                initial == null && ConfiguredModel.of(chosen.model()).base() instanceof MutableSetModel;
        if (!isByElement || Recognition.functions(history).contains(Operation.READ)) {
            return history;
        }
        return history.withKeys(op -> {
            Object element = history.values().get(history.argument(op));
            return history.key(op) == History.NONE
                    ? Arrays.asList(element)
                    : Arrays.asList(history.keys().get(history.key(op)), element);
        });
    }

    /** Whether the name is that of a class. */
    public boolean isOwn() {
        return name != null && ModelNames.isClass(name);
    }

    /** @throws IllegalArgumentException if the initial value is no state of the model, or two models fit */
    public Chosen forHistory(History history, Format format, ReadOptions.Keys keys) {
        String given = name == null && format == Format.PORCUPINE_KV ? APPENDING : name;
        if ("set".equals(given) && Recognition.isOfMutableSet(Recognition.functions(history))) {
            given = "mutable-set";
        }
        boolean hasSteps = Recognition.readsSteps(history);
        Recognition recognized =
                given != null ? null : hasSteps ? new Recognition("multi-register", "") : Recognition.of(history);
        Model<?> named = given != null
                ? ModelNames.resolve(given)
                : recognized != null ? Models.named(recognized.model()) : Models.KV;
        if (hasSteps && Models.register(named)) {
            throw new IllegalArgumentException(
                    "the reads and writes are of several registers; use --model multi-register");
        }
        List<String> notes = new ArrayList<>(recognized == null ? List.of() : recognized.notes());
        if (keys != ReadOptions.Keys.INDEPENDENT) {
            notes.addAll(Recognition.unreadKeys(history));
        }
        Model<?> plain = Models.withNilRead(
                nilRead, hasSteps || keys == ReadOptions.Keys.INDEPENDENT ? Models.independent(named) : named);
        Function<String, Model<?>> alike = other -> new ModelChoice(other, initial, nilRead)
                .forHistory(history, format, keys)
                .model();
        if (initial == null) {
            return new Chosen(plain, plain, format, notes, alike);
        }
        InitialOption.Applied applied = initial.apply(plain, history, format);
        notes.addAll(applied.notes());
        return new Chosen(applied.model(), plain, format, notes, alike);
    }
}
