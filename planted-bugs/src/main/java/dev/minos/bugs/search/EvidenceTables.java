package dev.minos.bugs.search;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The generated part of docs/evidence/search.md. Of several results for one trial, the latest counts. */
final class EvidenceTables {
    /** Every fourth in the alphabet. The generator is not tuned on them. */
    static final Set<String> SET_ASIDE = Set.of(
            "AcknowledgedBeforeCommit",
            "ElectsTheForgetful",
            "LogTailDropped",
            "ResurrectedDelete",
            "TxnAbortedWrites",
            "UnknownCalledFailed");

    private static final String NOT_MEASURED = "not measured";

    private final Map<String, Trial> trials = new TreeMap<>();

    EvidenceTables(List<Trial> all) {
        all.forEach(trial -> trials.put(key(trial.part(), trial), trial));
    }

    private static String key(Trial.Part part, Trial trial) {
        return part.ordinal() + " " + trial.subject() + " " + trial.seed();
    }

    private List<Trial> of(Trial.Part part) {
        return trials.values().stream().filter(trial -> trial.part() == part).toList();
    }

    String markdown() {
        return "| | target | result |\n|---|---|---|\n"
                + row(
                        "planted bugs with plain clients",
                        "at least 21 of 23 within five minutes, most within one",
                        planted())
                + row("mean time to detection, against Jepsen's nemesis", "at most a third", ratio())
                + row(
                        "a published bug in a real release",
                        "found, and not in the fixed release",
                        outcomes(Trial.Part.REAL) + "; the next row has the fixed release")
                + row("false alarms in 20 minutes", "none", outcomes(Trial.Part.ALARMS))
                + "\n| system | seed | search | episodes | Jepsen's nemesis | first finding | load |\n"
                + "|---|---|---|---|---|---|---|\n"
                + trials.values().stream()
                        .filter(trial -> trial.part() != Trial.Part.BASELINE)
                        .map(this::row)
                        .collect(Collectors.joining());
    }

    private String planted() {
        List<Trial> planted = of(Trial.Part.PLANTED);
        List<Trial> aside = planted.stream()
                .filter(trial -> SET_ASIDE.contains(trial.subject()))
                .toList();
        return planted.isEmpty()
                ? NOT_MEASURED
                : found(planted, 300) + " of " + planted.size() + " searches, " + found(planted, 60)
                        + " within one minute; " + found(aside, 300) + " of " + aside.size()
                        + " for the bugs set aside";
    }

    private static long found(Collection<Trial> trials, long seconds) {
        return trials.stream().filter(trial -> trial.isFoundWithin(seconds)).count();
    }

    /** Both get the shorter limit of a pair, and a miss counts as that limit. */
    private String ratio() {
        double search = 0;
        double baseline = 0;
        int pairs = 0;
        int missedBySearch = 0;
        int missedByBaseline = 0;
        for (Trial theirs : of(Trial.Part.BASELINE)) {
            Trial ours = trials.get(key(Trial.Part.PLANTED, theirs));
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
                ? NOT_MEASURED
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

    private String outcomes(Trial.Part part) {
        return of(part).isEmpty()
                ? NOT_MEASURED
                : of(part).stream()
                        .map(trial ->
                                trial.subject() + ": " + outcome(trial) + " in " + Math.round(trial.seconds()) + " s")
                        .collect(Collectors.joining("; "));
    }

    private static String outcome(Trial trial) {
        if (trial.part() != Trial.Part.ALARMS) {
            return trial.found().isEmpty() ? "nothing" : "found";
        }
        String real = trial.found().isEmpty() ? "none" : "none, and a real bug,";
        return trial.alarms().isEmpty() ? real : String.join("; ", trial.alarms());
    }

    private String row(Trial trial) {
        Trial baseline = trial.part() == Trial.Part.PLANTED ? trials.get(key(Trial.Part.BASELINE, trial)) : null;
        return row(
                trial.subject() + (SET_ASIDE.contains(trial.subject()) ? " (set aside)" : ""),
                String.valueOf(trial.seed()),
                time(trial),
                trial.episodes() + " (" + trial.passed() + " passed)",
                baseline == null ? "" : time(baseline),
                trial.found(),
                String.format(Locale.ROOT, "%.0f", trial.load()));
    }

    private static String time(Trial trial) {
        if (trial.found().isEmpty()) {
            return "nothing in " + trial.limit() + " s";
        }
        return (trial.part() == Trial.Part.ALARMS ? "within " : "") + Math.round(trial.seconds()) + " s";
    }

    private static String row(String... cells) {
        StringBuilder row = new StringBuilder("|");
        for (String cell : cells) {
            row.append(' ').append(cell.replace("|", "\\|")).append(" |");
        }
        return row.append('\n').toString();
    }
}
