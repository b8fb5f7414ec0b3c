package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.Cause;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import java.util.ArrayList;
import java.util.List;

/** What a run found beside its read modes: warnings, lost writes, and responses that the system file does not explain. */
record FindingsSection(RunVerdict judgement, List<String> warnings) {
    private static final int MAX_KEYS = 10;

    Markup markup() {
        return Markup.of("{}{}{}", notes(), lostWrites(), unexplained());
    }

    /** Returns the end of the verdict's sentence, which the page omits for a pass and may cut off after an anomaly. */
    private List<Markup> notes() {
        Notes seen = judgement.notes();
        List<Markup> notes = new ArrayList<>();
        if (judgement.cause() == Cause.ANOMALY) {
            seen.sentences(Effect.STORE_FAILED).forEach(text -> notes.add(warning("The store also failed: " + text)));
        } else if (judgement.cause() == Cause.NONE && !seen.remarks().isEmpty()) {
            notes.add(Markup.of("<p>{}</p>", Formats.visible(seen.remarks(), 2000)));
        }
        warnings.forEach(text -> notes.add(warning(text)));
        return notes;
    }

    private static Markup warning(String text) {
        return Markup.of("<p class=\"warning\">{}</p>", Formats.visible(text, 900));
    }

    private Markup lostWrites() {
        List<LostWrites.Key> keys = judgement.recorded().lostWrites().keys();
        List<Markup> rows = keys.stream()
                .limit(MAX_KEYS)
                .map(key -> Markup.of(
                        "<tr><th scope=\"row\"><code>{}</code></th><td class=\"n\">{}</td><td>{}</td></tr>",
                        Formats.visible(key.key(), 60),
                        Formats.count(key.operations().size()),
                        Formats.visible(key.sentence(), 400)))
                .toList();
        return Markup.when(
                !keys.isEmpty(),
                Markup.of(
                        """
                        <section class="lost-writes"><h3>{}</h3>
                        <p class="hint">After all faults were healed, every node returned a state older than these
                        writes. The count is a lower bound: a later write to the same key hides a loss.{}</p>
                        <div class="scroll" tabindex="0" role="group" aria-label="Lost writes"><table>
                        <thead><tr><th scope="col">key</th><th scope="col" class="n">lost</th>
                        <th scope="col">last lost write</th></tr></thead><tbody>{}</tbody></table></div></section>
                        """,
                        VerdictMarkup.lost(judgement.lostWrites()),
                        keys.size() > MAX_KEYS ? " verdict.json lists all " + keys.size() + " keys." : "",
                        rows));
    }

    private Markup unexplained() {
        List<Markup> rows = judgement.recorded().unexplained().stream()
                .map(one -> Markup.of(
                        "<tr><th scope=\"row\">{}</th><td class=\"n\">{}</td><td class=\"n\">{}</td>"
                                + "<td><code>{}</code></td></tr>",
                        Formats.visible(one.request(), 40),
                        one.status() < 0 ? "none" : Integer.toString(one.status()),
                        Formats.count(one.count()),
                        Formats.visible(one.example(), 300)))
                .toList();
        return Markup.when(!rows.isEmpty(), Markup.of("""
                <section class="unexplained"><h3>Unexplained responses</h3>
                <p class="hint">No rule in the system file matches these responses. Such a write counts as indeterminate and such
                a read as failed, which weakens the verdict. Add a rule for each.</p>
                <div class="scroll" tabindex="0" role="group" aria-label="Unexplained responses"><table>
                <thead><tr><th scope="col">request</th><th scope="col" class="n">status</th>
                <th scope="col" class="n">count</th><th scope="col">first response</th></tr></thead>
                <tbody>{}</tbody></table></div></section>
                """, rows));
    }
}
