package dev.minos.bugs.search;

import dev.minos.bugs.search.Trial.Part;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The generated part of docs/evidence/search.md. Of several results for one trial, the latest counts. */
final class EvidenceTables {
    private final Map<String, Trial> trials = new TreeMap<>();
    private final Set<String> setAside;

    EvidenceTables(List<Trial> all, Set<String> setAside) {
        this.setAside = setAside;
        all.forEach(trial -> trials.put(key(trial.part(), trial), trial));
    }

    private static String key(Part part, Trial trial) {
        return part.ordinal() + " " + trial.subject() + " " + trial.seed();
    }

    private List<Trial> of(Part part) {
        return trials.values().stream().filter(trial -> trial.part() == part).toList();
    }

    private List<Trial> aside(Part part) {
        return of(part).stream()
                .filter(trial -> setAside.contains(trial.subject()))
                .toList();
    }

    /** All trials of the part, or none if only those that are set aside have run. */
    private List<Trial> beyondAside(Part part) {
        return of(part).equals(aside(part)) ? List.of() : of(part);
    }

    String markdown() {
        List<Trial> correct = of(Part.ALARMS).stream()
                .filter(trial -> trial.subject().equals(Subject.Benchmark.RAFT.name()))
                .toList();
        List<Trial> searches = Stream.of(Part.BENCHMARK, Part.PLANTED, Part.REAL, Part.ALARMS)
                .flatMap(part -> of(part).stream())
                .toList();
        return "| | result |\n|---|---|\n"
                + summary("mistakes of the benchmarks that are set aside", aside(Part.BENCHMARK), EvidenceTables::found)
                + summary("all their mistakes", beyondAside(Part.BENCHMARK), EvidenceTables::found)
                + summary(
                        "mean time to detect a set-aside mistake, against Jepsen's nemesis",
                        of(Part.NEMESIS),
                        all -> ratio(all, Part.BENCHMARK))
                + summary("shrunk findings of set-aside mistakes", of(Part.SHRUNK), EvidenceTables::shrunk)
                + summary("leader changes of the correct Raft store", correct, EvidenceTables::leaderChanges)
                + summary("planted bugs that are set aside", aside(Part.PLANTED), EvidenceTables::found)
                + summary("all planted bugs with plain clients", beyondAside(Part.PLANTED), EvidenceTables::found)
                + summary(
                        "mean time to detect a planted bug, against Jepsen's nemesis",
                        of(Part.BASELINE),
                        all -> ratio(all, Part.PLANTED))
                + summary("a published bug in a real release", of(Part.REAL), EvidenceTables::found)
                + summary("episodes without a verdict", searches, EvidenceTables::undecided)
                + summary(
                        "false alarms",
                        of(Part.ALARMS),
                        all -> joined(all.stream().map(EvidenceTables::alarms), "; "))
                + summary("written scenarios that fail with their mistake", of(Part.SCENARIOS), EvidenceTables::written)
                + summary("written scenarios that the correct store passes", of(Part.CONTROLS), EvidenceTables::written)
                + "\n| system | seeds | search | episodes | Jepsen's nemesis | findings | load |\n"
                + "|---|---|---|---|---|---|---|\n"
                + joined(searches.stream().map(this::seedsOf).distinct().map(this::row), "");
    }

    /** A part that has not run has no row. */
    private static String summary(String title, List<Trial> all, Function<List<Trial>, String> result) {
        return all.isEmpty() ? "" : row(title, result.apply(all));
    }

    private static String found(List<Trial> all) {
        List<Trial> missed = all.stream()
                .filter(trial -> !trial.isFoundWithin(trial.limit()))
                .toList();
        return String.format(
                Locale.ROOT,
                "found in %d of %d searches of %s s, %d within one minute%s",
                all.size() - missed.size(),
                all.size(),
                joined(all.stream().map(Trial::limit).distinct(), " or "),
                all.stream()
                        .filter(trial -> trial.isFoundWithin(Math.min(60, trial.limit())))
                        .count(),
                misses(missed));
    }

    private static String written(List<Trial> all) {
        List<Trial> missed = all.stream().filter(Trial::fails).toList();
        return (all.size() - missed.size()) + " of " + all.size() + ", in "
                + episodes(all).all() + " runs" + misses(missed);
    }

    private static String misses(List<Trial> missed) {
        Map<String, Long> counts =
                missed.stream().collect(Collectors.groupingBy(Trial::subject, TreeMap::new, Collectors.counting()));
        return missed.isEmpty()
                ? ""
                : "; missed: "
                        + joined(
                                counts.entrySet().stream().map(each -> each.getKey() + " (" + each.getValue() + ")"),
                                ", ");
    }

    /** Both get the shorter limit of a pair, and a miss counts as that limit. */
    private String ratio(List<Trial> baselines, Part searches) {
        double search = 0;
        double baseline = 0;
        int pairs = 0;
        int missedBySearch = 0;
        int missedByBaseline = 0;
        for (Trial theirs : baselines) {
            Trial ours = trials.get(key(searches, theirs));
            if (ours != null) {
                long limit = Math.min(ours.limit(), theirs.limit());
                search += ours.isFoundWithin(limit) ? ours.seconds() : limit;
                baseline += theirs.isFoundWithin(limit) ? theirs.seconds() : limit;
                missedBySearch += ours.isFoundWithin(limit) ? 0 : 1;
                missedByBaseline += theirs.isFoundWithin(limit) ? 0 : 1;
                pairs++;
            }
        }
        return pairs == 0
                ? "no search to compare with"
                : String.format(
                        Locale.ROOT,
                        "%.2f: %.0f s against %.0f s in %d pairs, with %d misses against %d",
                        search / baseline,
                        search / pairs,
                        baseline / pairs,
                        pairs,
                        missedBySearch,
                        missedByBaseline);
    }

    private static String shrunk(List<Trial> all) {
        List<Trial.Finding> findings =
                all.stream().flatMap(trial -> trial.found().stream()).toList();
        int[] sizes = findings.stream().mapToInt(Trial.Finding::faults).sorted().toArray();
        return findings.isEmpty()
                ? "none"
                : String.format(
                        Locale.ROOT,
                        "%d in %d searches, with a median of %.1f faults and at most %d; they failed in %d of %d replays, and %d in at least half of theirs",
                        sizes.length,
                        all.size(),
                        (sizes[(sizes.length - 1) / 2] + sizes[sizes.length / 2]) / 2.0,
                        sizes[sizes.length - 1],
                        findings.stream().mapToInt(Trial.Finding::failed).sum(),
                        findings.stream().mapToInt(Trial.Finding::replays).sum(),
                        findings.stream()
                                .filter(each -> each.failed() > 0 && 2 * each.failed() >= each.replays())
                                .count());
    }

    private static String leaderChanges(List<Trial> all) {
        Trial.Episodes sum = episodes(all);
        return Math.round(60_000.0 * sum.leaderChanges() / Math.max(1, sum.millis())) + " a minute, over all episodes";
    }

    private static String undecided(List<Trial> all) {
        Trial.Episodes sum = episodes(all);
        return String.format(
                Locale.ROOT,
                "%.1f %%: %d of %d",
                100.0 * sum.undecided() / Math.max(1, sum.all()),
                sum.undecided(),
                sum.all());
    }

    private static Trial.Episodes episodes(List<Trial> all) {
        return all.stream().map(Trial::episodes).reduce(Trial.Episodes.NONE, Trial.Episodes::plus);
    }

    private static String alarms(Trial trial) {
        String real = trial.found().isEmpty() ? "" : ", and a real bug,";
        return title(trial) + ": "
                + (trial.alarms().isEmpty() ? "none" + real : trial.alarms().size()) + " in "
                + Math.round(trial.seconds()) + " s";
    }

    private List<Trial> seedsOf(Trial trial) {
        return of(trial.part()).stream()
                .filter(other -> other.subject().equals(trial.subject()))
                .toList();
    }

    private String row(List<Trial> seeds) {
        Trial first = seeds.get(0);
        Part nemesis = first.part() == Part.BENCHMARK ? Part.NEMESIS : Part.BASELINE;
        return row(
                title(first) + (setAside.contains(first.subject()) ? " (set aside)" : ""),
                joined(seeds.stream().map(Trial::seed), ", "),
                joined(seeds.stream().map(EvidenceTables::time), ", "),
                episodes(seeds).all() + " (" + episodes(seeds).passed() + " passed)",
                joined(
                        of(nemesis).stream()
                                .filter(trial -> trial.subject().equals(first.subject()))
                                .map(EvidenceTables::time),
                        ", "),
                findings(seeds),
                String.format(
                        Locale.ROOT,
                        "%.0f",
                        seeds.stream().mapToDouble(Trial::load).max().orElse(0)));
    }

    private static String title(Trial trial) {
        return trial.subject()
                .replaceFirst("^none$", "Raft store")
                .replaceFirst("^paxos-none$", "Paxos store")
                .replaceFirst("^lease-none$", "Raft store with leases");
    }

    static String findings(List<Trial> all) {
        Stream<String> counted =
                all.stream().flatMap(trial -> trial.found().stream()).map(Trial.Finding::description);
        Stream<String> others = all.stream()
                .flatMap(trial -> trial.unrelated().stream())
                .map(each -> "not counted: " + each.description());
        String text = joined(Stream.concat(counted, others).distinct(), "; ");
        return text.isEmpty() ? "nothing" : text;
    }

    private static String time(Trial trial) {
        if (trial.found().isEmpty()) {
            return "nothing in " + trial.limit() + " s";
        }
        return (trial.part() == Part.ALARMS ? "within " : "") + Math.round(trial.seconds()) + " s";
    }

    private static String joined(Stream<?> items, String separator) {
        return items.map(String::valueOf).collect(Collectors.joining(separator));
    }

    private static String row(String... cells) {
        return "| " + joined(Stream.of(cells).map(cell -> cell.replace("|", "\\|")), " | ") + " |\n";
    }
}
