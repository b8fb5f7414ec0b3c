package dev.minos.checker.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Drafts;
import dev.minos.checker.Engine;
import dev.minos.checker.Generators.Draft;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.minimize.SubHistory;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.search.AllEngines;
import dev.minos.checker.internal.search.BruteForce;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The properties of the engines and of counterexamples in a plain loop over fixed histories, quick enough to be run for
 * each mutant: {@code -Dminos.rounds} says how many (checker/README.md).
 */
final class RoundsTest {
    private static final int ROUNDS = Integer.getInteger("minos.rounds", 80);
    private static final SearchBudget UNLIMITED = SearchBudget.unlimited();

    private static KeyHistory history(int round) {
        Draft draft = Drafts.any(new Random(round * 7919L));
        return draft.history();
    }

    @Test
    void enginesTellTheTruth() {
        AllEngines engines = new AllEngines();
        for (int round = 0; round < 4 * ROUNDS; round++) {
            KeyHistory history = history(round);
            boolean truth = engines.check(history);
            Finding decided = KeyDecider.decide(history, UNLIMITED);
            assertEquals(truth ? Answer.YES : Answer.NO, decided.answer(), history::toString);
        }
    }

    @Test
    void counterexamplesAreMinimal() {
        for (int round = 0; round < 2 * ROUNDS; round++) {
            KeyHistory history = history(round);
            KeyDecider decider = new KeyDecider(history, UNLIMITED);
            Finding finding = decider.decide(Engine.AUTO, KeyDecider.Effort.ALL).finding();
            if (finding.is(Answer.NO)) {
                SubHistory minimal = decider.minimize(finding, 0);
                assertFalse(BruteForce.linearizable(minimal.history(), UNLIMITED), history::toString);
                for (int op = 0; op < minimal.whole().size; op++) {
                    if (minimal.kept(op)) {
                        SubHistory without = minimal.copy();
                        without.relax(op);
                        assertTrue(BruteForce.linearizable(without.history(), UNLIMITED), history::toString);
                    }
                }
            }
        }
    }
}
