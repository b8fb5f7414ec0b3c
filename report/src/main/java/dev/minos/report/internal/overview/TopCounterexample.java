package dev.minos.report.internal.overview;

import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The most important counterexample of a suite. An unexpected violation comes before an expected one, and that before an
 * allowed one; then lost writes first, then the stronger mode, the stalest read and the earlier scenario. Runs are
 * offered one at a time.
 */
public final class TopCounterexample {
    private static final Comparator<Rank> ORDER = Comparator.comparing(Rank::status)
            .thenComparing(rank -> rank.lostWrites() == 0)
            .thenComparingInt(Rank::mode)
            .thenComparingDouble(rank -> -rank.staleMillis());

    private @Nullable Rank best;
    private Markup markup = Markup.NONE;

    private record Rank(ModeStatus.Kind status, long lostWrites, int mode, double staleMillis) {}

    public void offer(Run run) {
        for (ModeResult mode : run.verdicts()) {
            if (!Violation.of(mode).isEmpty()) {
                ModeStatus.Kind status = WhySection.status(run, mode);
                Rank rank = new Rank(
                        status,
                        run.judgement().lostWrites(),
                        run.info().rank(mode.mode()),
                        mode.staleness() == null ? 0 : mode.staleness().maxMillis());
                if (best == null || ORDER.compare(rank, best) < 0) {
                    best = rank;
                    markup = section(run, mode, status);
                }
            }
        }
    }

    boolean exists() {
        return best != null;
    }

    /** Returns the counterexample, or nothing if no run has an anomaly. */
    public Markup markup() {
        return markup;
    }

    private static Markup section(Run run, ModeResult mode, ModeStatus.Kind status) {
        return Markup.of(
                """
                <section id="top_counterexample" class="{}" data-run="{}">
                <h2>Counterexample: {} violation in <code>{}</code>{} (<a href="#{}_anomalies">{}</a>)</h2>{}</section>
                """,
                status.isTolerated() ? "benign" : "",
                run.anchor(),
                status.note(),
                Formats.visible(mode.mode(), 40),
                mode.subject().linearizability() ? " reads" : "",
                run.anchor(),
                Formats.visible(run.info().scenario(), 60),
                new WhySection(run).mostTelling(mode));
    }
}
