package dev.minos.checker.measure.internal.metric;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.KeyResult;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider;
import dev.minos.checker.internal.dispatch.KeyHistories;
import dev.minos.checker.internal.dispatch.Workers;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.checker.measure.Relaxation;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.VersionBounds;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.PeakMemory;
import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Measures one mode, each key by itself, on as many threads as the options say. */
public final class ModeMeasurement {
    private final @Nullable String mode;
    private final History history;
    private final CheckOptions options;
    private final Partition partition;
    private final long deadline;
    private final byte[] reads;
    private final @Nullable KeyMeasurement[] measured;

    /** {@code deadline} is a moment of {@link System#nanoTime}. */
    public ModeMeasurement(@Nullable String mode, History history, CheckOptions options, long deadline) {
        this.mode = mode;
        this.history = history;
        this.options = options;
        this.partition = history.byKey();
        this.deadline = deadline;
        this.reads = Key.reads(history);
        this.measured = new @Nullable KeyMeasurement[partition.size()];
        normalForms(); // Refuses operations that are not of a register.
    }

    private KeyHistories normalForms() {
        return new KeyHistories(history, partition, options.failedCas(), options.model());
    }

    /**
     * @param decided the verdicts of the keys, null if they are to be decided here
     * @param finish the constructor of {@link ReadStaleness}, which is not public
     */
    public ModeConsistency measure(@Nullable List<KeyResult> decided, Function<StalenessRows, ReadStaleness> finish) {
        Workers.run(options.threads(), partition.size(), () -> {
            KeyHistories own = normalForms();
            return part -> measured[part] = measure(part, own, decided == null ? null : decided.get(part));
        });
        Total total = new Total(mode);
        for (KeyMeasurement one : measured) {
            if (one == null) {
                throw new IllegalStateException("the thread that was measuring a key died");
            }
            total.add(one);
        }
        return total.of(partition.size(), finish.apply(total.staleness));
    }

    private KeyMeasurement measure(int part, KeyHistories normalForms, @Nullable KeyResult decided) {
        SearchBudget budget = SearchBudget.until(System::nanoTime, deadline, options.memoryBytes() / options.threads());
        Key key = new Key(history, normalForms.credible(part), reads);
        KeyMeasurement one = new KeyMeasurement(mode, key, budget);
        int refusal = normalForms.contradictoryRefusal(part);
        try {
            one.measure(refusal < 0 && decided != null ? finding(decided) : decide(key.h, budget), partition, part);
        } catch (OutOfMemoryError | StackOverflowError full) {
            one.failed("the memory of the JVM was used up");
        } catch (RuntimeException wrong) {
            one.failed("the checker is wrong (please report this history): " + wrong);
        }
        if (refusal >= 0) {
            one.contradicted(refusal);
        }
        return one;
    }

    private static Finding finding(KeyResult decided) {
        return switch (decided.decision()) {
            case LINEARIZABLE -> Finding.yes(new int[0]);
            case VIOLATED -> Finding.no(decided.reason());
            case UNKNOWN -> Finding.unknown(decided.reason());
        };
    }

    private static Finding decide(KeyHistory h, SearchBudget budget) {
        try {
            return KeyDecider.decide(h, PeakMemory.forOneSearch(budget));
        } catch (SearchBudget.Exceeded spent) {
            return spent.finding();
        }
    }

    /** All keys together: the worst of each measure, the sum of what is counted. */
    private static final class Total {
        private final @Nullable String mode;
        private final StalenessRows staleness;
        private final SessionCounter sessions = new SessionCounter();
        private Relaxation delta = Relaxation.NONE;
        private Relaxation gamma = Relaxation.NONE;
        private VersionBounds versions = VersionBounds.ONE;
        private Sequential sequential = Measures.SEQUENTIAL;
        private Losses losses = Measures.NO_LOSSES;
        private int operations;
        private int violated;
        private int undecided;

        Total(@Nullable String mode) {
            this.mode = mode;
            this.staleness = new StalenessRows(mode);
        }

        void add(KeyMeasurement key) {
            operations += key.operations();
            violated += key.answer == Answer.NO ? 1 : 0;
            undecided += key.answer == Answer.UNKNOWN ? 1 : 0;
            staleness.addAll(key.staleness);
            sessions.add(key.sessions);
            delta = Measures.worst(delta, key.delta);
            gamma = Measures.worst(gamma, key.gamma);
            versions = Measures.worst(versions, key.versions);
            sequential = Measures.worst(sequential, key.sequential);
            losses = Measures.sum(losses, key.losses);
        }

        ModeConsistency of(int keys, ReadStaleness reads) {
            return new ModeConsistency(
                    mode,
                    keys,
                    operations,
                    violated,
                    undecided,
                    reads,
                    delta,
                    gamma,
                    versions,
                    sequential,
                    sessions.sessions(),
                    losses);
        }
    }
}
