package dev.minos.checker.internal.jepsen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Invariants;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.history.History;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

/** Verdicts and figures against brute force, and explanations against the history. */
class JepsenInvariantsProperties {
    @Property(tries = 4_000, seed = "1")
    void totalQueue(@ForAll long seed) {
        check("total-queue", seed, seed % 5 == 0 ? List.of(1L) : List.of());
    }

    @Property(tries = 4_000, seed = "2")
    void setFull(@ForAll long seed) {
        check("set-full", seed, seed % 5 == 0 ? List.of(1L) : List.of());
    }

    @Property(tries = 4_000, seed = "3")
    void counterFinal(@ForAll long seed) {
        check("counter-final", seed, seed % 5 == 0 ? List.of(2L) : List.of());
    }

    @Property(tries = 1_000, seed = "4")
    void uniqueIds(@ForAll long seed) {
        check("unique-ids", seed, List.of());
    }

    /** @param initial the elements, or the counter's one number */
    private static void check(String name, long seed, List<Long> initial) {
        History history = RandomHistories.of(seed, name);
        Object start = initial.isEmpty() ? null : name.equals("counter-final") ? initial.get(0) : initial;
        Model<?> model = Models.beginningWith(start, Models.named(name));
        CheckResult result = Invariants.check(
                history, CheckOptions.defaults().ignoringDoubts().withModel(model), keys -> {});
        Definitions truth = new Definitions(name, history, initial);
        assertEquals(truth.validity, result.validity(), result::toString);
        assertEquals(truth.figures, result.figures());
        Statistics.collect(result.validity());
        Statistics.coverage(seen -> {
            seen.check(Validity.VALID).percentage(share -> share > 2);
            seen.check(Validity.INVALID).percentage(share -> share > 10);
        });
        if (result.verdict() instanceof Verdict.Violated violated) {
            Counterexample example = violated.counterexample();
            new Statements(history, truth, initial, example).check();
            History shown = history.select(op -> example.indexes().contains(history.index(op)));
            List<Long> before = example.start() == null ? initial : List.of(Long.valueOf(example.start()));
            assertEquals(Validity.INVALID, new Definitions(name, shown, before).validity, example::sentence);
        }
    }

    @Property(tries = 300)
    void subsetSumsAreThoseOfAllSubsets(@ForAll long seed) {
        Random random = new Random(seed);
        int unit = 1 + random.nextInt(3);
        int spread = 1 + random.nextInt(30);
        List<BigInteger> deltas = new ArrayList<>();
        Set<Long> sums = new HashSet<>(Set.of(7L));
        for (int count = random.nextInt(14); count > 0; count--) {
            long delta = (long) unit * (random.nextInt(2 * spread) - spread);
            deltas.add(BigInteger.valueOf(delta));
            List.copyOf(sums).forEach(sum -> sums.add(sum + delta));
        }
        SubsetSums found = new SubsetSums(SearchBudget.unlimited(), BigInteger.valueOf(7), deltas);
        for (long value = -500; value < 500; value++) {
            assertEquals(
                    sums.contains(value) ? Validity.VALID : Validity.INVALID, found.allows(BigInteger.valueOf(value)));
        }
    }

    /** The subset sums of powers of three are the numbers without a 2 among their ternary digits. */
    @Example
    void manyLargeDeltasAreDecidedByTwoListsAndNeverWrongly() {
        SubsetSums thirty = powersOfThree(30);
        assertEquals(Validity.VALID, thirty.allows(new BigInteger("101100111000101010011101001011", 3)));
        assertEquals(Validity.INVALID, thirty.allows(new BigInteger("101100111000101012011101001011", 3)));
        assertEquals(Validity.INVALID, thirty.allows(new BigInteger("102100111000101010011101001011", 3)));
        SubsetSums sixty = powersOfThree(60);
        assertNotEquals(Validity.INVALID, sixty.allows(new BigInteger("10".repeat(30), 3)));
        assertNotEquals(Validity.VALID, sixty.allows(new BigInteger("10".repeat(29) + "2", 3)));
        assertEquals(Validity.INVALID, sixty.allows(BigInteger.valueOf(-1)));
    }

    private static SubsetSums powersOfThree(int count) {
        List<BigInteger> deltas = new ArrayList<>();
        for (int power = 0; power < count; power++) {
            deltas.add(BigInteger.valueOf(3).pow(power));
        }
        return new SubsetSums(SearchBudget.unlimited(), BigInteger.ZERO, deltas);
    }
}
