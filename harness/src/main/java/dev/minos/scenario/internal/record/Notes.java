package dev.minos.scenario.internal.record;

import dev.minos.scenario.Check;
import dev.minos.scenario.internal.record.Note.Effect;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A list of notes, in the order in which the verdict's sentence names them. */
public record Notes(List<Note> all) {
    public static final Notes NONE = new Notes(List.of());

    private static final Set<Effect> REASONS = EnumSet.of(Effect.STORE_FAILED, Effect.UNTESTED, Effect.FACT);

    public Notes {
        all = List.copyOf(all);
    }

    public static Notes of(Note... notes) {
        return new Notes(List.of(notes));
    }

    /** Returns a remark with these sentences, or no note if they are blank. */
    public static Notes remark(String sentences) {
        return sentences.isBlank() ? NONE : of(Effect.REMARK.of(sentences.strip()));
    }

    public Notes and(Notes more) {
        return new Notes(Stream.concat(all.stream(), more.all.stream()).toList());
    }

    public Notes and(Note more) {
        return and(of(more));
    }

    public List<Note> with(Effect effect) {
        return all.stream().filter(note -> note.effect() == effect).toList();
    }

    public List<String> sentences(Effect effect) {
        return with(effect).stream().map(Note::sentence).toList();
    }

    public List<Clause> clauses(Effect effect) {
        return with(effect).stream().map(Note::clause).toList();
    }

    public boolean has(Effect effect) {
        return !with(effect).isEmpty();
    }

    public boolean has(Clause.Kind kind) {
        return all.stream().anyMatch(note -> note.kind() == kind);
    }

    /**
     * Returns these notes as the complete result of a check of the whole run.
     *
     * @param obstacle why the check proves nothing if it has found nothing; null if it was made
     */
    public Notes asCheck(String check, @Nullable String obstacle) {
        Note end = obstacle == null ? Effect.CHECK_PASSED.of("") : Effect.CHECK_NOT_MADE.of(obstacle);
        return new Notes(
                and(end).all.stream().map(note -> note.about(check, "")).toList());
    }

    /** Returns the notes that {@code verdict.json} lists as data. */
    public List<Note> reasons() {
        return all.stream().filter(note -> REASONS.contains(note.effect())).toList();
    }

    /** Returns the sentences that follow the verdict, which may be none. */
    public String remarks() {
        return String.join(" ", sentences(Effect.REMARK));
    }

    /**
     * Returns the result of each check. A failure counts even if the check was incomplete, and a check passes only if
     * it was complete.
     */
    public List<Check> checks() {
        Map<List<String>, List<Note>> byCheck = all.stream()
                .filter(note -> !note.check().isEmpty())
                .collect(Collectors.groupingBy(
                        note -> List.of(note.check(), note.mode()), LinkedHashMap::new, Collectors.toList()));
        List<Check> checks = new ArrayList<>();
        byCheck.forEach((name, own) -> checks.add(Checks.of(
                name.get(0),
                name.get(1),
                new Notes(own).first(Effect.CHECK_FAILED, Effect.STORE_FAILED),
                new Notes(own).first(Effect.UNTESTED, Effect.CHECK_NOT_MADE))));
        return checks;
    }

    private @Nullable String first(Effect... effects) {
        return Stream.of(effects)
                .flatMap(effect -> sentences(effect).stream())
                .findFirst()
                .orElse(null);
    }
}
