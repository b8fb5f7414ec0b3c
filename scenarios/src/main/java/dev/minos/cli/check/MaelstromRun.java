package dev.minos.cli.check;

import dev.minos.checker.CheckResult;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.testbed.maelstrom.Availability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run in Maelstrom's {@code store}, and the check that Maelstrom made of it. The options are in the test map at the start
 * of {@code jepsen.log}. Many repositories ignore logs, so the directory's name and {@code results.edn} are used too.
 *
 * @param log empty if it is missing, like {@code results}
 */
record MaelstromRun(Path directory, String log, String results) {
    /**
     * The model of each workload. The operations of {@code echo} name their check, which {@code --model} does not
     * offer.
     */
    private static final Map<String, String> MODELS = Map.of(
            "unique-ids", "unique-ids",
            "broadcast", "set-full",
            "g-set", "set-full",
            "g-counter", "counter-final",
            "pn-counter", "counter-final",
            "kafka", "kafka",
            "lin-kv", "kv",
            "txn-list-append", "list-append",
            "txn-rw-register", "rw-register");

    /** The models that would take the last reads of a run that was cut short for its final reads. */
    private static final List<String> EVENTUAL = List.of("set-full", "counter-final", "kafka");

    /** Returns the Maelstrom run whose history the file is, or null if it is the history of no such run. */
    static @Nullable MaelstromRun of(Path file) throws IOException {
        if (!String.valueOf(file.getFileName()).matches("history\\.(edn|txt)(\\.gz)?|jepsen\\.log")
                || Files.exists(file.resolveSibling("run.json"))) {
            return null;
        }
        // store/latest is a link to store/WORKLOAD/TIME.
        Path directory = file.resolveSibling(".").toRealPath();
        String log = HistoryFiles.start(directory.resolve("jepsen.log"), 256 << 10);
        String results = HistoryFiles.start(directory.resolve("results.edn"), 8 << 20);
        MaelstromRun run = new MaelstromRun(directory, log, results);
        boolean isMaelstroms = log.isEmpty() && results.isEmpty()
                ? run.model() != null && String.valueOf(directory.getFileName()).matches("\\d{8}T.*|latest")
                : log.contains("[maelstrom.") || results.contains(":recv-count");
        return isMaelstroms ? run : null;
    }

    /** Returns the name of the run's model, or null if it must be found from the operations. */
    private @Nullable String model() {
        String logged = entry(log, "workload", ":([\\w-]+)");
        Path parent = directory.getParent();
        String named = MODELS.get(logged.isEmpty() && parent != null ? String.valueOf(parent.getFileName()) : logged);
        if (named != null || !logged.isEmpty()) {
            return named;
        }
        return results.contains(":stable-count")
                ? "set-full"
                : results.contains(":final-reads") ? "counter-final" : null;
    }

    /**
     * Returns the first group of a value at the top level of a pretty-printed map. The result is empty if there is
     * none.
     */
    private static String entry(String text, String key, String value) {
        Matcher entry = Pattern.compile("(?m)^[{ ]:" + key + "\\s+" + value).matcher(text);
        return entry.find() ? entry.group(1) : "";
    }

    /** Checks the history as Maelstrom did. Options that choose another check take precedence. */
    JudgedHistory judge(HistoryJudge usual, Path file) throws IOException {
        String model = model();
        ReadOptions reading = "kv".equals(model) && usual.reading().keys() == ReadOptions.Keys.NONE
                ? usual.reading().independent()
                : usual.reading();
        ModelChoice given = usual.models();
        TransactionChoice levels = usual.transactions();
        if (given.name() != null || usual.maxStaleness() != null || usual.mode() != null) {
            return usual.asking(reading, given, levels).judge(file, file, List.of());
        }
        String asked = entry(log, "consistency-models", "[(\\[]:([^)\\]]+)");
        if (model != null
                && TransactionChoice.MODELS.contains(model)
                && levels.levels().isEmpty()
                && !asked.isEmpty()) {
            try {
                levels = new TransactionChoice(
                        Stream.of(asked.split("[\\s,:]+"))
                                .map(IsolationLevel::named)
                                .toList(),
                        levels.bank());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "jepsen.log names a level that Minos lacks; use --consistency. " + e.getMessage(), e);
            }
        }
        ModelChoice models = new ModelChoice(model, given.initial(), given.nilRead());
        return completed(usual.asking(reading, models, levels).judge(file, file, List.of()), levels);
    }

    private JudgedHistory completed(JudgedHistory judged, TransactionChoice levels) {
        List<JudgedMode> modes = new ArrayList<>(judged.modes());
        // Maelstrom saves the history when the test has ended.
        if (results.isEmpty()
                && judged.file().endsWith("jepsen.log")
                && !Files.exists(directory.resolve("history.edn"))) {
            modes.replaceAll(mode -> mode.violated() && !EVENTUAL.contains(judged.model())
                    ? mode
                    : mode.unknown("Maelstrom did not finish this run; the end of jepsen.log may say why"));
        } else {
            served(judged.history()).forEach(check -> modes.add(JudgedMode.of(Availability.NAME, "is met", check)));
        }
        // A history that satisfies the default, the strongest level, satisfies whatever was asked.
        if (TransactionChoice.MODELS.contains(judged.model())
                && levels.levels().isEmpty()
                && !results.contains(":workload {:valid? false")
                && modes.get(0).violated()) {
            String why = "the history is not strict-serializable, but the run may have asked for less, and there is no"
                    + " jepsen.log with its --consistency-models; name the level with --consistency";
            modes.set(0, modes.get(0).unknown(why));
        }
        RunVerdict verdict = Verdicts.of(modes.stream().map(JudgedMode::result).toList(), RunRecord.NONE);
        List<String> notes = new ArrayList<>(judged.notes());
        String valid = entry(results, "valid\\?", "(true|false|:unknown)");
        notes.add("a run of Maelstrom, checked as its workload asks (" + judged.model() + ")"
                + (valid.isEmpty() ? "" : "; its results.edn has :valid? " + valid));
        return new JudgedHistory(
                judged.file(),
                judged.format(),
                judged.model(),
                judged.history(),
                judged.keys(),
                modes,
                verdict,
                false,
                notes);
    }

    /**
     * Returns the results of Maelstrom's checkers {@code availability} and {@code stats}. The result is empty if they
     * have nothing to report.
     */
    private Stream<CheckResult> served(History history) {
        String target = entry(log, "availability", "(:total|\\d+(?:\\.\\d+)?)[\\s,}]");
        // The results do not have the target, but a run that missed any target has missed total availability.
        boolean isTotal = target.isEmpty() ? results.contains(":availability {:valid? false") : target.equals(":total");
        double share = isTotal ? 1 : target.isEmpty() ? 0 : Double.parseDouble(target);
        CheckResult available = new Availability(history).check(share);
        Set<String> never = new TreeSet<>();
        IntStream.range(0, history.size()).forEach(op -> never.add(history.f(op)));
        IntStream.range(0, history.size())
                .filter(op -> history.outcome(op) == Outcome.OK || history.f(op).equals("crash"))
                .forEach(op -> never.remove(history.f(op)));
        // Maelstrom fails such a run, but a few cas can all find another value by chance.
        if (!never.isEmpty() && available.anomalies().isEmpty()) {
            return Stream.of(CheckResult.unknown("no " + String.join(" or ", never)
                    + " succeeded, and Maelstrom requires a success of every kind of operation"));
        }
        return share > 0 ? Stream.of(available) : Stream.empty();
    }
}
