package dev.minos.cli.check;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.checker.measure.ReadStaleness;
import dev.minos.checker.measure.Relaxation;
import dev.minos.checker.measure.Sequential;
import dev.minos.checker.measure.VersionBounds;
import dev.minos.checker.measure.internal.key.Evidence;
import dev.minos.checker.measure.internal.metric.Losses;
import dev.minos.checker.measure.internal.metric.Sessions;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The measures of {@code minos check --measure} of one mode, as a person reads them (docs/design/measures.md). */
record MeasuresText(PrintWriter out) {
    void print(ModeConsistency measured) {
        ReadStaleness reads = measured.staleness();
        line("stale reads", staleness(reads), null);
        line("delta", relaxation(measured.delta()), measured.delta().evidence());
        line("gamma", relaxation(measured.gamma()), measured.gamma().evidence());
        line("k versions", versions(measured.versions()), measured.versions().evidence());
        line(
                "sequential",
                sequential(measured.sequential()),
                measured.sequential().evidence());

        for (Sessions.Tally tally : measured.sessions().guarantees()) {
            String broken = tally.operations() == 0
                    ? tally.tested() ? "no violation seen" : "not tested"
                    : "violated by " + CheckText.count(tally.operations(), "operation") + " in "
                            + CheckText.count(tally.sessions(), "session");
            line(tally.guarantee().words(), broken, tally.evidence());
        }
        Losses losses = measured.losses();
        line("writes never seen", number(losses.lost()), losses.lostEvidence());
        line("deleted, yet seen", number(losses.resurrected()), losses.resurrectedEvidence());
        line("failed, yet seen", number(losses.failedButSeen()), losses.failedEvidence());
    }

    /** Returns the indexes of the operations that the measures name. */
    static Stream<Integer> cited(@Nullable ModeConsistency measured) {
        if (measured == null) {
            return Stream.empty();
        }
        Losses losses = measured.losses();
        Stream<@Nullable Evidence> others = Stream.of(
                measured.delta().evidence(),
                measured.gamma().evidence(),
                measured.versions().evidence(),
                measured.sequential().evidence(),
                losses.lostEvidence(),
                losses.resurrectedEvidence(),
                losses.failedEvidence());
        return Stream.concat(others, measured.sessions().guarantees().stream().map(Sessions.Tally::evidence))
                .flatMap(evidence -> evidence == null ? Stream.empty() : evidence.operations().stream());
    }

    private void line(String name, String value, @Nullable Evidence evidence) {
        out.printf(Locale.ROOT, "    %-20s %s%n", name, value);
        if (evidence != null) {
            String operations = evidence.operations().isEmpty()
                    ? ""
                    : " [" + AnomalyText.first(evidence.operations().stream(), 8) + "]";
            String key = evidence.key() == null ? "" : "key " + evidence.key() + ": ";
            out.printf(Locale.ROOT, "    %-20s   %s%s%s%n", "", key, evidence.sentence(), operations);
        }
    }

    private static String staleness(ReadStaleness reads) {
        String times = reads.maxNanos() < 0
                ? "times unknown"
                : "p50 " + time(reads.quantileNanos(0.5)) + ", p99 " + time(reads.quantileNanos(0.99)) + ", max "
                        + time(reads.maxNanos());
        return String.format(
                Locale.ROOT,
                "%,d of %,d (%s), %,d versions missed at most",
                reads.stale(),
                reads.size(),
                times,
                reads.maxVersions());
    }

    private static String relaxation(Relaxation relaxation) {
        String why = relaxation.reason().isEmpty() ? "" : " (" + relaxation.reason() + ")";
        if (relaxation.exact()) {
            return time(relaxation.atLeast()) + why;
        }
        if (relaxation.atLeast() <= 1 && relaxation.atMost() == Relaxation.INFINITE) {
            return "unknown" + why;
        }
        return "at least " + time(relaxation.atLeast()) + ", at most " + time(relaxation.atMost()) + why;
    }

    private static String versions(VersionBounds bounds) {
        if (bounds.impossible()) {
            return "no number of versions explains it";
        }
        if (bounds.exact()) {
            return number(bounds.atLeast());
        }
        return bounds.atMost() == VersionBounds.UNBOUNDED
                ? "unknown, at least " + number(bounds.atLeast())
                : "at least " + number(bounds.atLeast()) + ", at most " + number(bounds.atMost());
    }

    private static String sequential(Sequential sequential) {
        return switch (sequential.answer()) {
            case YES -> "yes, for each key separately";
            case NO -> "no";
            case UNKNOWN -> "unknown: " + sequential.reason();
        };
    }

    /** Returns a time as text, which is {@code infinite} if no time is enough. */
    private static String time(long nanos) {
        return nanos == Relaxation.INFINITE ? "infinite" : Phrases.duration(nanos);
    }

    private static String number(int n) {
        return String.format(Locale.ROOT, "%,d", n);
    }
}
