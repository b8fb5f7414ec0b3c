package dev.minos.cli.internal.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

class FieldTrialsTest {
    @Test
    void aTrialThatRunsOutOfMemoryDoesNotBlameTheFile() {
        List<String> rules = List.of("order=time");
        FieldTrials trials = new FieldTrials();
        trials.run(rules, () -> {
            throw new OutOfMemoryError();
        });
        assertFalse(trials.isDecided(rules));
        assertEquals("The verdict with --field order=time was not determined", trials.doubt(rules));
    }
}
