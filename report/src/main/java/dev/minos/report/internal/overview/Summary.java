package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.StoredText;
import dev.minos.report.internal.section.ModeComparison;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.stored.Standing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The top of the page: the outcome, the system under test and the comparison of its read modes. */
public final class Summary {
    private static final int MAX_NAMED = 5;
    /** A verdict longer than this has only its first sentence in the headline. */
    private static final int MAX_HEADLINE = 160;

    private final List<RunOverview> runs;
    private final Standing standing;

    private record Headline(String title, String detail) {
        static Headline of(String text) {
            int stop = text.length() > MAX_HEADLINE ? text.indexOf(". ") : -1;
            return stop < 0
                    ? new Headline(text, "")
                    : new Headline(
                            text.substring(0, stop + 1),
                            text.substring(stop + 1).strip());
        }
    }

    /** @param runs at least one */
    public Summary(List<RunOverview> runs, Standing standing) {
        this.standing = standing;
        this.runs = List.copyOf(runs);
    }

    public Conclusion outcome() {
        return standing.outcome(
                runs.stream().map(run -> run.judgement().conclusion()).toList());
    }

    public Markup markup(int skipped, Markup nodes) {
        Conclusion outcome = outcome();
        Headline headline = losses().isEmpty() ? Headline.of(heading()) : new Headline(lossHeading(), lossDetail());
        return Markup.of(
                """
                <section id="verdict" class="verdict verdict-{}" aria-labelledby="verdict-heading">
                <p class="badge"><span aria-hidden="true">{}</span> {}</p>
                <h1 id="verdict-heading">{}</h1>{}{}{}
                <ul class="sentences">{}</ul>{}
                </section>
                {}{}{}{}
                """,
                outcome.text(),
                Formats.mark(outcome),
                Formats.outcome(standing, outcome),
                headline.title(),
                Markup.when(runs.size() == 1, runs.get(0).basis()),
                Markup.when(!headline.detail().isEmpty(), Markup.of("<p>{}</p>", headline.detail())),
                Markup.when(
                        skipped > 0,
                        Markup.of(
                                "<p><a href=\"#skipped_scenarios\">{} skipped</a></p>",
                                Formats.count(skipped, "scenario"))),
                runs.size() == 1
                        ? VerdictMarkup.sentences(
                                runs.get(0).info(), runs.get(0).judgement())
                        : reasons(),
                warnings(),
                nodes,
                new SystemSection(runs).markup(),
                comparison(),
                new WriteModeComparison(runs).markup());
    }

    private List<Markup> warnings() {
        return runs.stream()
                .filter(run -> !run.warning().isEmpty())
                .map(run -> (runs.size() > 1 ? run.name() + ": " : "") + run.warning())
                .limit(MAX_NAMED)
                .map(text -> Markup.of("<p><strong>{}</strong></p>", Formats.visible(text, 400)))
                .toList();
    }

    /**
     * Returns the comparison of the modes. As in the terminal, registers are not mixed with workloads whose modes also
     * name scans and transactions.
     */
    private Markup comparison() {
        List<RunOverview> judged =
                runs.stream().filter(run -> !run.judgement().modes().isEmpty()).toList();
        List<RunOverview> registers =
                judged.stream().filter(run -> run.info().isOfRegisters()).toList();
        List<RunOverview> compared = registers.isEmpty() ? judged : registers;
        if (compared.isEmpty()) {
            return Markup.NONE;
        }
        boolean areLevels = compared.stream()
                .flatMap(run -> run.judgement().modes().stream())
                .allMatch(mode -> mode.subject().level() != null);
        return Markup.of(
                "<section id=\"read_modes\"><h2>{} compared{}{}</h2>{}{}</section>",
                areLevels ? "Isolation levels" : "Read modes",
                runs.size() == 1 ? "" : " across " + Formats.count(compared.size(), "scenario"),
                compared.size() < judged.size() ? " of registers" : "",
                new ModeComparison(compared).markup(),
                new AgeChart(compared).markup());
    }

    private List<RunOverview> losses() {
        return runs.stream().filter(run -> run.judgement().lostWrites() > 0).toList();
    }

    private String lossHeading() {
        long writes =
                losses().stream().mapToLong(run -> run.judgement().lostWrites()).sum();
        return VerdictMarkup.lost(writes) + " in "
                + Formats.list(losses().stream().map(RunOverview::name).toList()) + ".";
    }

    private String lossDetail() {
        return runs.size() > 1
                ? heading()
                : StoredText.sentence(
                        runs.get(0)
                                .judgement()
                                .recorded()
                                .lostWrites()
                                .keys()
                                .get(0)
                                .sentence(),
                        400);
    }

    private List<RunOverview> unmet() {
        return runs.stream().filter(run -> !run.isAsExpected()).toList();
    }

    private String heading() {
        if (!standing.hasEnded() && outcome() == Conclusion.UNKNOWN) {
            return standing.sentence();
        }
        if (runs.size() == 1) {
            RunOverview only = runs.get(0);
            String sentence = only.judgement().sentence();
            if (only.isAsExpected() || sentence.isEmpty()) {
                return only.name() + (only.isAsExpected() ? " ended" : " did not end") + " as expected.";
            }
            return StoredText.sentence(sentence, 2000);
        }
        return unmet().isEmpty()
                ? "All " + runs.size() + " scenarios ended as expected."
                : unmet().size() + " of " + runs.size() + " scenarios did not end as expected.";
    }

    /** Returns why scenarios did not end as expected, the worst outcomes first. */
    private List<Markup> reasons() {
        List<Markup> reasons = new ArrayList<>();
        unmet().stream()
                .sorted(Comparator.comparing(run -> run.judgement().conclusion(), Comparator.reverseOrder()))
                .limit(MAX_NAMED)
                .forEach(run -> reasons.add(Markup.of(
                        "<li><a href=\"#{}\">{}</a>: {}</li>",
                        run.anchor(),
                        run.name(),
                        StoredText.sentence(run.judgement().sentence(), 400))));
        if (unmet().size() > MAX_NAMED) {
            reasons.add(Markup.of("<li><a href=\"#matrix\">{} more</a></li>", unmet().size() - MAX_NAMED));
        }
        return reasons;
    }
}
