package dev.minos.scenario.internal.judge.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NotesJsonTest {
    @Test
    void storedNotesAreReadAsTheyWereWritten() {
        Note crash = Effect.STORE_FAILED
                .of(new Clause(Clause.Kind.EXIT, "n1 crashed", "n1", 2, "panic: nil"))
                .withSymptom("crashed/nil")
                .with(new Note.Details(List.of("at load"), "panic: nil", "crashed/old", 1, 2));
        Notes notes = Notes.of(
                crash,
                Effect.UNTESTED.of(Clause.Kind.TOO_FEW_READS.saying("few reads")),
                Effect.FACT.of(Clause.Kind.OUTSIDE_FILES.saying("n2 writes its log elsewhere")),
                Effect.INTERRUPTED.of(""),
                Effect.CHECK_NOT_MADE.of("it was interrupted").about("durability", "fast"),
                Effect.TESTBED_FAILED.of("the disk is full"),
                Effect.REMARK.of("A remark."));

        assertEquals(notes, NotesJson.read(NotesJson.write(notes)));
    }
}
