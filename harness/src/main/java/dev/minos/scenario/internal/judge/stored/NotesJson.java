package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.Check;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.RunFiles;
import java.util.ArrayList;
import java.util.List;

/** Writes the notes of a run as the {@code observations} of {@code verdict.json}, and reads those of any release. */
public final class NotesJson {
    /**
     * The stored form of the notes. It lists a reason twice: as a sentence under its effect, and as data in
     * {@code reasons}.
     */
    private record Observations(
            List<String> storeFailures,
            List<String> testbedFailures,
            List<String> untested,
            boolean interrupted,
            String remark,
            List<JsonNode> reasons,
            List<Check> checks) {}

    private NotesJson() {}

    public static JsonNode write(Notes notes) {
        return RunFiles.fields(new Observations(
                notes.sentences(Effect.STORE_FAILED),
                notes.sentences(Effect.TESTBED_FAILED),
                notes.sentences(Effect.UNTESTED),
                notes.has(Effect.INTERRUPTED),
                notes.remarks(),
                notes.reasons().stream().map(NotesJson::writeReason).toList(),
                notes.checks()));
    }

    private static JsonNode writeReason(Note reason) {
        ObjectNode json = ((ObjectNode) RunFiles.fields(reason.clause())).put("symptom", reason.symptom());
        return json.setAll((ObjectNode) RunFiles.fields(reason.details()));
    }

    static Notes read(JsonNode json) {
        Observations stored = RunFiles.record(json, Observations.class);
        List<Note> facts = new ArrayList<>();
        if (json.has("reasons")) {
            stored.reasons().forEach(reason -> facts.add(readReason(reason)));
        } else {
            stored.storeFailures().forEach(text -> facts.add(EarlierReleases.note(EarlierReleases.failure(text))));
        }
        List<Note> notes = new ArrayList<>();
        stored.storeFailures().forEach(sentence -> notes.add(take(facts, sentence, Effect.STORE_FAILED)));
        stored.untested().forEach(sentence -> notes.add(take(facts, sentence, Effect.UNTESTED)));
        notes.addAll(facts);
        if (stored.interrupted()) {
            notes.add(Effect.INTERRUPTED.of(""));
        }
        stored.checks().forEach(check -> notes.add(Checks.note(check)));
        return new Notes(notes)
                .and(Effect.TESTBED_FAILED.ofAll(stored.testbedFailures()))
                .and(Notes.remark(stored.remark()));
    }

    private static Note readReason(JsonNode json) {
        Clause clause = RunFiles.record(json, Clause.class);
        String symptom = json.path("symptom").asText("");
        Note note = symptom.isEmpty()
                ? EarlierReleases.note(clause)
                : Effect.FACT.of(clause).withSymptom(symptom);
        return note.with(RunFiles.record(json, Note.Details.class));
    }

    /**
     * Removes the stored reason with this sentence from the list, and returns it with the effect. The file links the
     * two only by the sentence.
     */
    private static Note take(List<Note> reasons, String sentence, Effect effect) {
        Note reason = reasons.stream()
                .filter(one -> one.sentence().equals(sentence))
                .findFirst()
                .orElse(effect.of(sentence));
        reasons.remove(reason);
        return reason.with(effect);
    }
}
