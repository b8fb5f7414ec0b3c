package dev.minos.report.internal.section;

import dev.minos.checker.measure.ReadStaleness;
import dev.minos.history.History;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.judge.mode.Judge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** How stale the reads of each mode were: how many, by how long, by how many versions. */
public final class StalenessSection {
    private static final long[] NANOS = {1_000_000L, 10_000_000L, 100_000_000L, 1_000_000_000L, 10_000_000_000L};
    private static final List<String> NANOS_NAMES =
            List.of("< 1 ms", "1–10 ms", "10–100 ms", "0.1–1 s", "1–10 s", "> 10 s");
    private static final long[] VERSIONS = {2, 3, 6, 21};
    private static final List<String> VERSIONS_NAMES = List.of("1", "2", "3–5", "6–20", "> 20");

    private final List<ReadStaleness> modes;

    StalenessSection(List<ReadStaleness> modes) {
        this.modes = List.copyOf(modes);
    }

    /**
     * Returns the staleness of each mode's reads. The result is empty where the history is of another model than keys
     * and values.
     */
    static List<ReadStaleness> measure(Run run) {
        History history = run.history();
        // Another workload may call its operations read and write, too.
        boolean comparable = run.info().isOfRegisters()
                && history.functions().stream()
                        .allMatch(f -> List.of("read", "write", "delete", "cas").contains(f));
        if (!comparable || history.size() == 0) {
            return List.of();
        }
        List<String> order = run.info().ordered(history.modes());
        return Judge.staleness(history).modes().stream()
                .sorted(Comparator.comparingInt(reads -> order.indexOf(Objects.requireNonNullElse(reads.mode(), ""))))
                .toList();
    }

    Markup markup() {
        if (modes.isEmpty()) {
            return Markup.NONE;
        }
        return Markup.of("""
                <section class="staleness"><h3>Stale reads</h3>
                <div class="scroll" tabindex="0" role="group" aria-label="Staleness by read mode"><table>
                <thead><tr><th scope="col">mode</th><th scope="col" class="n">reads</th><th scope="col" class="n">stale</th>
                <th scope="col" class="n">p99 age (all reads)</th><th scope="col" class="n">max age</th><th scope="col" class="n">max versions missed</th>
                <th scope="col">stale reads by age</th><th scope="col">by versions missed</th></tr></thead>
                <tbody>{}</tbody></table></div>
                <p class="hint">A read is stale if a newer value had been acknowledged or read before it began. Its age is how long
                that value had existed. Ages and versions are lower bounds.</p></section>
                """, modes.stream().map(StalenessSection::row).toList());
    }

    private static Markup row(ReadStaleness reads) {
        int[] byAge = new int[NANOS_NAMES.size()];
        int[] byVersions = new int[VERSIONS_NAMES.size()];
        for (int read = 0; read < reads.size(); read++) {
            if (reads.versionsMissed(read) > 0) {
                byAge[bucket(reads.staleNanos(read), NANOS)]++;
                byVersions[bucket(reads.versionsMissed(read), VERSIONS)]++;
            }
        }
        boolean none = reads.stale() == 0;
        return Markup.of(
                "<tr><th scope=\"row\">{}</th><td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td>"
                        + "<td class=\"n\">{}</td><td class=\"n\">{}</td><td>{}</td><td>{}</td></tr>",
                Formats.visible(Objects.requireNonNullElse(reads.mode(), "reads"), 40),
                Formats.count(reads.size()),
                none
                        ? "none"
                        : Formats.count(reads.stale()) + " (" + Formats.percent(reads.stale(), reads.size()) + ")",
                none ? "–" : Formats.duration(Math.max(0, reads.quantileNanos(0.99))),
                none ? "–" : Formats.duration(Math.max(0, reads.maxNanos())),
                none ? "–" : Formats.count(reads.maxVersions()),
                none ? Markup.of("–") : bars(byAge, NANOS_NAMES),
                none ? Markup.of("–") : bars(byVersions, VERSIONS_NAMES));
    }

    private static int bucket(long value, long[] bounds) {
        int bucket = 0;
        while (bucket < bounds.length && value >= bounds[bucket]) {
            bucket++;
        }
        return bucket;
    }

    /** Returns a distribution as rows of bars, each with its number: readable without seeing the bars. */
    private static Markup bars(int[] counts, List<String> names) {
        int most = Arrays.stream(counts).reduce(1, Math::max);
        List<Markup> rows = new ArrayList<>();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                rows.add(Markup.of(
                        "<li><span>{}</span><i style=\"width:{}rem\"></i><b>{}</b></li>",
                        names.get(i),
                        Formats.number(Math.max(0.2, 5.0 * counts[i] / most)),
                        Formats.count(counts[i])));
            }
        }
        return Markup.of("<ul class=\"bars\">{}</ul>", rows);
    }
}
