package dev.minos.checker.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckResult;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.internal.normal.Finding.Answer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every combination of our decision and Knossos' answer. */
final class KnossosCheckTest {
    /** A group of initials for each of our decisions, and in it one for Knossos' yes, no, unknown and timeout. */
    @ParameterizedTest
    @CsvSource({
        "false, false, LULL UVVV UUUU, 2, 2",
        "true,  false, LULL VVVV UUUU, 3, 1",
        "false, true,  LUUU UVUU LUUU, 2, 2",
        "true,  true,  LUUU VVUU UUUU, 3, 1"
    })
    void onlyEqualVerdictsCountAsAgreement(
            boolean refusals, boolean alone, String expected, int incomparable, int disagreed) {
        List<KeyResult> keys = new ArrayList<>();
        for (Decision decision : Decision.values()) {
            KeyResult ours = new KeyResult("x", decision, 1, "zones", 0, 0, "", () -> List.of(7), null);
            for (Answer answer : List.of(Answer.YES, Answer.NO, Answer.UNKNOWN)) {
                keys.add(KnossosCheck.judged(ours, answer, refusals, alone));
            }
            keys.add(KnossosCheck.judged(ours, null, refusals, alone));
        }
        StringBuilder initials = new StringBuilder();
        keys.forEach(key -> initials.append(key.decision().name().charAt(0)));
        assertEquals(expected.replace(" ", ""), initials.toString());
        assertEquals(List.of(7), keys.get(0).witness().operations());
        assertEquals(
                List.of(
                        "agreed on 2 of 12 keys",
                        "ran out of time on 3",
                        "ran out of memory or crashed on 3",
                        "could not be compared on " + incomparable,
                        "disagreed on " + disagreed),
                CheckResult.of(Verdicts.of(keys, 0, "linearizable")).details().get("Knossos"));
    }
}
