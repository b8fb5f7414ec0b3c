package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import java.util.ArrayList;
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

    /** Whether the name is that of a class. */
    public boolean isOwn() {
        return name != null && ModelNames.isClass(name);
    }

    /** @throws IllegalArgumentException if the initial value is no state of the model, or two models fit */
    public Chosen forHistory(History history, Format format, ReadOptions.Keys keys) {
        String given = name == null && format == Format.PORCUPINE_KV ? APPENDING : name;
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
        List<String> notes = new ArrayList<>(recognized == null ? List.of() : List.of(recognized.note()));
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
