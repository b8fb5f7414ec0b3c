package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Generators.Draft;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.minimize.AllOldWrites;
import dev.minos.checker.internal.minimize.ShrinkSteps;
import dev.minos.checker.internal.minimize.SubHistory;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.search.BruteForce;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;

/** Counterexamples convict, and nothing in them is idle. */
@Domain(Drafts.class)
@Domain(DomainContext.Global.class)
final class CounterexampleProperties {
    private static final SearchBudget UNLIMITED = SearchBudget.unlimited();

    private static boolean violated(KeyHistory history) {
        return !BruteForce.linearizable(history, UNLIMITED);
    }

    @Property(tries = 4_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theMinimalPartIsViolatedAndLosesThatWhenAnyOperationIsTakenOut(@ForAll Draft draft) {
        KeyHistory history = draft.history();
        KeyDecider decider = new KeyDecider(history, UNLIMITED);
        Finding finding = decider.decide(Engine.AUTO, KeyDecider.Effort.ALL).finding();
        if (finding.is(Finding.Answer.NO)) {
            SubHistory minimal = decider.minimize(finding, 0);
            assertTrue(violated(minimal.history()), history::toString);
            for (int op = 0; op < minimal.whole().size; op++) {
                if (minimal.kept(op)) {
                    SubHistory without = minimal.copy();
                    without.relax(op);
                    assertFalse(violated(without.history()), history::toString);
                }
            }
        }
    }

    /** The moves themselves: what is violated afterwards was violated before. */
    @Property(tries = 6_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void noMoveConvictsTheInnocent(@ForAll Draft draft, @ForAll long seed) {
        KeyHistory history = draft.history();
        if (history.size == 0 || violated(history)) {
            return;
        }
        Random random = new Random(seed);
        SubHistory fates = SubHistory.all(history);
        for (int step = 0; step < 4; step++) {
            switch (random.nextInt(4)) {
                case 0 -> ShrinkSteps.cut(fates, random.nextInt(history.events.length));
                case 1 -> fates.relax(random.nextInt(history.size));
                case 2 -> ShrinkSteps.tidy(fates);
                default -> AllOldWrites.drop(fates);
            }
            assertFalse(violated(fates.history()), history::toString);
        }
    }
}
