package dev.minos.checker.measure.internal.metric;

import dev.minos.checker.measure.Relaxation;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.Sequential.Answer;
import dev.minos.checker.measure.VersionBounds;
import dev.minos.checker.measure.internal.key.Evidence;
import org.jspecify.annotations.Nullable;

/** Common values of the measures, and the measure of two keys together. */
public final class Measures {
    public static final Losses NO_LOSSES = new Losses(0, null, 0, null, 0, null);
    public static final Sequential SEQUENTIAL = new Sequential(Answer.YES, "", null);

    private Measures() {}

    static Sequential notSequential(Evidence evidence) {
        return new Sequential(Answer.NO, "", evidence);
    }

    static Sequential sequentialUnknown(String reason) {
        return new Sequential(Answer.UNKNOWN, reason, null);
    }

    static Relaxation relaxationUnknown(String reason) {
        return new Relaxation(0, Relaxation.INFINITE, reason, null);
    }

    static Relaxation infiniteRelaxation(String reason, @Nullable Evidence evidence) {
        return new Relaxation(Relaxation.INFINITE, Relaxation.INFINITE, reason, evidence);
    }

    static Losses sum(Losses one, Losses other) {
        return new Losses(
                one.lost() + other.lost(),
                first(one.lostEvidence(), other.lostEvidence()),
                one.resurrected() + other.resurrected(),
                first(one.resurrectedEvidence(), other.resurrectedEvidence()),
                one.failedButSeen() + other.failedButSeen(),
                first(one.failedEvidence(), other.failedEvidence()));
    }

    private static @Nullable Evidence first(@Nullable Evidence one, @Nullable Evidence other) {
        return one != null ? one : other;
    }

    static Relaxation worst(Relaxation one, Relaxation other) {
        Relaxation worse = other.atLeast() > one.atLeast() ? other : one;
        Relaxation wider = other.atMost() > one.atMost() ? other : one;
        String why = worse.reason().isEmpty() ? wider.reason() : worse.reason();
        return new Relaxation(worse.atLeast(), wider.atMost(), why, worse.evidence());
    }

    static VersionBounds worst(VersionBounds one, VersionBounds other) {
        Evidence shown = other.atLeast() > one.atLeast() ? other.evidence() : one.evidence();
        return new VersionBounds(
                Math.max(one.atLeast(), other.atLeast()), Math.max(one.atMost(), other.atMost()), shown);
    }

    static Sequential worst(Sequential one, Sequential other) {
        if (one.answer() == Answer.NO || other.answer() == Answer.YES) {
            return one;
        }
        return one.answer() == Answer.YES || other.answer() == Answer.NO ? other : one;
    }
}
