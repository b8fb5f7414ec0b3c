package dev.minos.checker.measure.internal.metric;

import static dev.minos.checker.internal.normal.KeyHistory.ANY;
import static dev.minos.checker.internal.normal.KeyHistory.DIFFERS;
import static dev.minos.checker.internal.normal.KeyHistory.KEEP;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.checker.measure.Relaxation;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.VersionBounds;
import dev.minos.checker.measure.internal.key.Evidence;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.key.PeakMemory;
import dev.minos.checker.measure.internal.key.Times;
import dev.minos.history.internal.column.Partition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What is measured of one key: a linearizable one is perfect, another takes the trouble. One thread. */
final class KeyMeasurement {
    /** More versions than this are not looked for: each of them makes the search larger. */
    private static final int MOST_SEARCHED = 16;

    private static final long LEAST_STEPS = 100_000;
    private static final long STEPS_OF_EACH = 50;

    private final Key key;
    private final SearchBudget budget;

    final StalenessRows staleness;
    final SessionCounter sessions = new SessionCounter();
    Answer answer = Answer.YES;
    Relaxation delta = Relaxation.NONE;
    Relaxation gamma = Relaxation.NONE;
    VersionBounds versions = VersionBounds.ONE;
    Sequential sequential = Measures.SEQUENTIAL;
    Losses losses = Measures.NO_LOSSES;

    KeyMeasurement(@Nullable String mode, Key key, SearchBudget budget) {
        this.key = key;
        this.budget = budget;
        this.staleness = new StalenessRows(mode);
    }

    int operations() {
        return key.h.size;
    }

    /** Measures everything of the key, which is part {@code part} of {@code partition}. */
    void measure(Finding verdict, Partition partition, int part) {
        new KeyStaleness(key).measure(staleness);
        sessions.addTested(SessionCoverage.tested(key));
        answer = verdict.answer();
        if (answer == Answer.YES) {
            return;
        }
        relax(verdict);
        versions = versions();
        sequential = SequentialCheck.decide(key, PeakMemory.forOneSearch(budget));
        SessionCheck.count(key, sessions, answer == Answer.NO);
        losses = LossCheck.find(key, partition, part);
    }

    /** {@code refusal}, an operation of the history, contradicts itself: nothing explains that. */
    void contradicted(int refusal) {
        String why = "a cas was refused, and yet it reported the value that it expected";
        Evidence evidence = new Evidence(key.name(refusal), List.of(key.history.index(refusal)), why);
        answer = Answer.NO;
        delta = Measures.infiniteRelaxation(why, evidence);
        gamma = Measures.infiniteRelaxation(why, evidence);
        versions = new VersionBounds(VersionBounds.UNBOUNDED, VersionBounds.UNBOUNDED, evidence);
        sequential = Measures.notSequential(evidence);
    }

    /** What goes wrong within a key costs that key its measures and no other. */
    void failed(String reason) {
        answer = Answer.UNKNOWN;
        delta = Measures.relaxationUnknown(reason);
        gamma = Measures.relaxationUnknown(reason);
        versions = new VersionBounds(1, VersionBounds.UNBOUNDED, null);
        sequential = Measures.sequentialUnknown(reason);
    }

    private void relax(Finding verdict) {
        if (answer == Answer.NO) {
            Times times = Times.of(key.history, key.h);
            delta = Relaxer.of(key, times, budget, Relaxer.Kind.DELTA);
            gamma = Relaxer.of(key, times, budget, Relaxer.Kind.GAMMA);
        } else {
            delta = Measures.relaxationUnknown(verdict.reason());
            gamma = Measures.relaxationUnknown(verdict.reason());
        }
    }

    private VersionBounds versions() {
        int impossible = RecentVersionSearch.impossible(key);
        if (impossible != Key.NONE) {
            String why = key.words(impossible) + " returned a value whose write had not begun";
            return new VersionBounds(VersionBounds.UNBOUNDED, VersionBounds.UNBOUNDED, key.evidence(why, impossible));
        }
        // Here a compare-and-set is not asked for what it expected, so it proves nothing about when that was written.
        StalenessRows reads = new StalenessRows(null);
        new KeyStaleness(key.withCasAsWrites()).measure(reads);
        int worst = reads.mostMissed();
        int missed = worst == Key.NONE ? 0 : reads.missedBy(worst);
        int known = Math.max(1 + missed, answer == Answer.NO && plain() ? 2 : 1);
        int atMost = Math.max(known, Math.min(LatestVersions.bound(key), 1 + mutators()));
        int atLeast = known;
        while (atLeast < atMost && atLeast <= MOST_SEARCHED) {
            Answer enough = RecentVersionSearch.decide(key.h, atLeast, steps());
            if (enough == Answer.UNKNOWN) {
                break;
            }
            atMost = enough == Answer.YES ? atLeast : atMost;
            atLeast += enough == Answer.YES ? 0 : 1;
        }
        return new VersionBounds(atLeast, atMost, evidence(reads, worst, missed, atLeast));
    }

    private SearchBudget steps() {
        return budget.withSteps(LEAST_STEPS + STEPS_OF_EACH * key.h.size);
    }

    private @Nullable Evidence evidence(StalenessRows reads, int worst, int missed, int atLeast) {
        if (atLeast == 1) {
            return null;
        }
        if (missed > 0) {
            String more = atLeast > 1 + missed
                    ? ", and no order explains the others with " + (atLeast - 1) + " versions"
                    : "";
            return new Evidence(
                    key.name(),
                    reads.operationsOf(worst),
                    "the read at index " + reads.indexOf(worst) + " missed " + Phrases.count(missed, "version") + more);
        }
        String few = atLeast == 2 ? "the latest version alone" : "the " + (atLeast - 1) + " latest versions";
        return key.evidence("no order explains what was read with " + few);
    }

    private int mutators() {
        int count = 0;
        for (int effect : key.h.effect) {
            count += effect == KEEP ? 0 : 1;
        }
        return count;
    }

    /** Reads and writes only: then a key that is not linearizable needs two versions at least. */
    private boolean plain() {
        KeyHistory h = key.h;
        for (int op = 0; op < h.size; op++) {
            if (h.guard[op] == DIFFERS || (!h.readOnly(op) && h.guard[op] != ANY)) {
                return false;
            }
        }
        return true;
    }
}
