package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Generators.Draft;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.Intervals;
import dev.minos.checker.internal.normal.Intervals.Update;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.Certificate;
import dev.minos.checker.internal.order.OrderCheck;
import dev.minos.checker.internal.search.AllEngines;
import dev.minos.checker.internal.search.BruteForce;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;

/** What must be true of every history and every engine. */
@Domain(Drafts.class)
@Domain(DomainContext.Global.class)
final class EngineProperties {
    private static final SearchBudget UNLIMITED = SearchBudget.unlimited();
    private final AllEngines engines = new AllEngines();

    private static boolean linearizable(KeyHistory history) {
        Finding finding = KeyDecider.decide(history, UNLIMITED);
        assertTrue(!finding.is(Answer.UNKNOWN), finding::reason);
        return finding.is(Answer.YES);
    }

    @Property(tries = 15_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void enginesTellTheTruth(@ForAll Draft draft) {
        engines.check(draft.history());
    }

    @Property(tries = 3_000, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void versionsThatLieChangeNoVerdict(@ForAll Draft draft, @ForAll long seed) {
        Random random = new Random(seed);
        List<Update> versioned = new ArrayList<>();
        long fresh = 0;
        for (Update op : draft.ops) {
            long version = random.nextInt(8) == 0 ? random.nextInt(5) : random.nextInt(6) == 0 ? -1 : fresh++;
            versioned.add(new Update(
                    op.guard(), op.guarded(), op.effect(), op.invoked(), op.completed(), op.source(), version));
        }
        KeyHistory history = Intervals.history(draft.initial, versioned);
        boolean truth = BruteForce.linearizable(history, UNLIMITED);
        assertEquals(truth, linearizable(history), history::toString);
        Finding byVersion = new KeyDecider(history, UNLIMITED)
                .decide(Engine.VERSIONS, KeyDecider.Effort.ALL)
                .finding();
        assertTrue(!byVersion.is(Answer.NO), "versions convict nobody");
        assertTrue(truth || byVersion.is(Answer.UNKNOWN), history::toString);
    }

    /** Some order of the mutators passes if, and only if, the history is linearizable. */
    @Property(tries = 500, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aGivenOrderIsCheckedExactly(@ForAll Draft draft) {
        KeyHistory history = draft.history();
        List<Integer> required = new ArrayList<>();
        List<Integer> optional = new ArrayList<>();
        for (int op = 0; op < history.size; op++) {
            if (history.effect[op] != KeyHistory.KEEP) {
                (history.required(op) ? required : optional).add(op);
            }
        }
        if (required.size() + optional.size() <= 6) {
            boolean truth = BruteForce.linearizable(history, UNLIMITED);
            assertEquals(truth, someOrderPasses(history, required, optional), history::toString);
        }
    }

    private static boolean someOrderPasses(KeyHistory history, List<Integer> required, List<Integer> optional) {
        for (int subset = 0; subset < 1 << optional.size(); subset++) {
            List<Integer> mutators = new ArrayList<>(required);
            for (int i = 0; i < optional.size(); i++) {
                if ((subset >> i & 1) != 0) {
                    mutators.add(optional.get(i));
                }
            }
            if (somePermutationPasses(history, mutators, 0)) {
                return true;
            }
        }
        return false;
    }

    private static boolean somePermutationPasses(KeyHistory history, List<Integer> mutators, int from) {
        if (from == mutators.size()) {
            int[] order = mutators.stream().mapToInt(op -> op).toArray();
            Finding finding = OrderCheck.check(history, order);
            assertTrue(!finding.is(Answer.YES) || Certificate.holds(history, finding.order()), history::toString);
            return finding.is(Answer.YES);
        }
        for (int i = from; i < mutators.size(); i++) {
            Collections.swap(mutators, from, i);
            boolean found = somePermutationPasses(history, mutators, from + 1);
            Collections.swap(mutators, from, i);
            if (found) {
                return true;
            }
        }
        return false;
    }
}
