package dev.minos.checker.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import org.jspecify.annotations.Nullable;

/**
 * Every statement of every explanation is true of the history, together they prove the anomaly, and the transactions
 * that they name violate the level on their own. The checks read the text and share no code with the checker.
 */
@StatisticsReport(StatisticsReport.StatisticsReportMode.OFF)
class ExplanationProperties {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<IsolationLevel> ALL = List.of(IsolationLevel.values());

    @Property(tries = 600, seed = "1", shrinking = ShrinkingMode.OFF)
    void tinyHistoriesWithFailuresAndArbitraryReadsAtEveryLevel(@ForAll long seed, @ForAll TransactionModel model) {
        Random random = new Random(seed);
        TinyHistory tiny =
                TinyHistory.of(model == TransactionModel.LIST_APPEND, 2 + random.nextInt(5), 4, random::nextInt);
        for (int left = random.nextInt(6) - 2; left > 0; left--) {
            tiny.damage(random::nextInt);
        }
        List<TinyHistory.Txn> failed = random.nextInt(4) == 0 ? tiny.all().subList(0, 1) : List.of();
        Set<String> seen = explained(tiny.history(failed), model, ALL);
        covers(
                seen,
                "G0 G1a G1b G1c G-single-item G-single-item-process G-single-item-realtime G2-item internal lost-update"
                        + " dirty-update duplicate-elements reordered-appends incompatible-order future-read"
                        + " unwritten-value fractured-read causality-violation-process indeterminate updates opposite");
    }

    @Property(tries = 60, seed = "2", shrinking = ShrinkingMode.OFF)
    void simulatedStoresAtTheLevelsThatTheyLack(@ForAll long seed, @ForAll TransactionModel model) {
        Random random = new Random(seed);
        List<IsolationLevel> decided = IsolationLevel.decided();
        IsolationLevel kept = decided.get(random.nextInt(decided.size()));
        History history = SimulatedStore.run(model, kept, 20 + random.nextInt(200), 32, seed);
        covers(explained(history, model, decided), "G-nonadjacent-item causality-violation ... opposite");
    }

    /** Each key has two blind writers with a reader each, and further keys tie these together, so little is forced. */
    @Property(tries = 150, seed = "3", shrinking = ShrinkingMode.OFF)
    void ordersOfWritesThatNeedADistinctionOfCases(@ForAll long seed) {
        Random random = new Random(seed);
        int keys = 2 + random.nextInt(3);
        List<List<List<@Nullable Object>>> all = new ArrayList<>();
        for (int i = 0; i < 2 * keys; i++) {
            all.add(new ArrayList<>(List.of(Arrays.asList("w", i / 2, i + 1), Arrays.asList("w", 100 + i, 1))));
        }
        for (int i = 0; i < 2 * keys; i++) {
            List<List<@Nullable Object>> reader = new ArrayList<>(List.of(Arrays.asList("r", i / 2, i + 1)));
            for (int other = 0; other < 2 * keys; other++) {
                if (other / 2 != i / 2 && random.nextInt(4) > 0) {
                    reader.add(Arrays.asList("r", 100 + other, 1));
                }
            }
            all.add(reader);
        }
        HistoryBuilder history = History.builder();
        for (int i = 0; i < 2 * all.size(); i++) {
            if (i < all.size()) {
                history.invoke(i, "txn", null, all.get(i));
            } else {
                history.ok(i - all.size(), all.get(i - all.size()));
            }
        }
        List<IsolationLevel> levels = List.of(IsolationLevel.SERIALIZABLE, IsolationLevel.SNAPSHOT_ISOLATION);
        covers(explained(history.build(), TransactionModel.RW_REGISTER, levels), "then");
    }

    /** Returns the names of the anomalies and the words of their evidence. */
    private static Set<String> explained(History history, TransactionModel model, List<IsolationLevel> levels) {
        Transcript transcript = new Transcript(history, model);
        IsolationResult overview = Isolation.check(history, model, levels, TIMEOUT);
        Set<String> seen = new HashSet<>();
        for (IsolationLevel level : levels) {
            if (overview.validity(level) != Validity.INVALID) {
                continue;
            }
            List<Anomaly> anomalies = check(history, model, level).result().anomalies();
            assertNotEquals(List.of(), anomalies, level.text());
            for (Anomaly anomaly : anomalies) {
                String text =
                        anomaly.evidence().stream().map(Anomaly.Evidence::text).collect(Collectors.joining("\n"));
                try {
                    proves(transcript, model, level, anomaly);
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(
                            level + ", " + anomaly.name() + ": " + anomaly.description() + "\n" + text, e);
                }
                seen.add(anomaly.name());
                seen.addAll(List.of(text.replace("and then", "")
                        .replace('\n', ' ')
                        .replace('[', ' ')
                        .split(" ")));
            }
        }
        return seen;
    }

    private static void proves(Transcript transcript, TransactionModel model, IsolationLevel level, Anomaly anomaly) {
        if (anomaly.evidence().get(0).edge() == null) {
            new DirectCheck(transcript).check(anomaly);
        } else {
            new CycleCheck(transcript, level).check(anomaly);
        }
        History alone = transcript.only(anomaly.operations());
        Validity validity = check(alone, model, level).validity(level);
        // Reads that disagree leave read uncommitted open.
        boolean open = validity == Validity.UNKNOWN
                && !level.implies(IsolationLevel.READ_COMMITTED)
                && check(alone, model, IsolationLevel.READ_COMMITTED)
                        .anomalyTypes()
                        .contains("incompatible-order");
        assertEquals(open ? Validity.UNKNOWN : Validity.INVALID, validity, "on their own");
    }

    private static IsolationResult check(History history, TransactionModel model, IsolationLevel level) {
        return Isolation.check(history, model, List.of(level), TIMEOUT);
    }

    /** Fails unless each of the words is seen in some try. */
    private static void covers(Set<String> seen, String words) {
        for (String word : words.split(" ", -1)) {
            Statistics.label(word)
                    .collect(seen.contains(word))
                    .coverage(coverage -> coverage.check(true).count(count -> count > 0));
        }
    }
}
