package dev.minos.kv.http.consul;

import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class AnswersProperties {
    private static final int QUOTES = 2;

    /** A listing is admitted by this estimate, so a low one could exhaust the heap. */
    @Property(tries = 300)
    void aKeyTakesNoMoreThanItsEstimate(@ForAll byte[] key) {
        assertTrue(Answers.json(200, Answers.name(key)).body().length() <= Answers.nameBytes(key) + QUOTES);
    }
}
