package dev.minos.report.internal.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.report.internal.data.RunDirectories;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists all runs, suites and searches below a directory, newest first. The class is thread-safe. */
public final class RunsIndex {
    private final Path root;
    private final Function<Path, Optional<ListedSearch>> searches;

    /** The verdicts of killed runs, whose histories must be checked for them. */
    private final Map<Path, RunVerdict> ofKilledRuns = new ConcurrentHashMap<>();

    public RunsIndex(Path root, Function<Path, Optional<ListedSearch>> searches) {
        this.root = root;
        this.searches = searches;
    }

    /**
     * One run, suite or search.
     *
     * @param path relative to the root, with slashes
     * @param verdict the outcome in the words of the terminal
     * @param sentence the result of a search, or how far an unfinished suite has come
     * @param answersPerSecond -1 if the run has no page yet
     * @param silenceMillis the longest time without a served write; -1 if unknown
     */
    public record Entry(
            String path,
            String name,
            String system,
            String started,
            Conclusion outcome,
            String verdict,
            List<Mode> modes,
            String sentence,
            double answersPerSecond,
            double silenceMillis) {
        /** Creates the entry of a directory whose files are damaged. */
        static Entry damaged(String path, String name, String why) {
            return new Entry(
                    path,
                    name,
                    "",
                    "",
                    Conclusion.UNKNOWN,
                    RunVerdict.outcome(Conclusion.UNKNOWN),
                    List.of(),
                    why,
                    -1,
                    -1);
        }

        boolean matches(Filter filter) {
            return (filter.scenario().isEmpty() || filter.scenario().equals(name))
                    && (filter.system().isEmpty() || filter.system().equals(system))
                    && (filter.verdict().isEmpty() || filter.verdict().equals(verdict));
        }
    }

    /** One read mode of a run. */
    public record Mode(ModeResult verdict, ModeStatus finding) {}

    /** Selects the entries to show. An empty field matches every entry. */
    public record Filter(String scenario, String system, String verdict, String words) {
        /** Returns the query of the list that has this filter. */
        public String query() {
            return "scenario=%s&system=%s&verdict=%s&q=%s"
                    .formatted(Stream.of(scenario, system, verdict, words)
                            .map(value -> URLEncoder.encode(value, StandardCharsets.UTF_8))
                            .toArray());
        }
    }

    /**
     * Returns all entries. A run with damaged files is listed as unknown, so that the user can inspect and delete it.
     */
    public List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Path name : directories(root)) {
            if (searches.apply(name).isPresent() || RunDirectories.isSuite(name) || RunDirectories.isRun(name)) {
                add(entries, name);
            } else {
                for (Path run : directories(name)) {
                    add(entries, run);
                }
            }
        }
        entries.sort(
                Comparator.comparing(Entry::started).reversed().thenComparing(Entry::path, Comparator.naturalOrder()));
        return entries;
    }

    public @Nullable Entry entry(String path) throws IOException {
        return entries().stream().filter(e -> e.path().equals(path)).findFirst().orElse(null);
    }

    /** Adds a run, or a suite or search with its runs. */
    private void add(List<Entry> entries, Path directory) throws IOException {
        Optional<ListedSearch> search = searches.apply(directory);
        if (search.isEmpty() && !RunDirectories.isSuite(directory)) {
            addRun(entries, directory);
            return;
        }
        List<Entry> runs = new ArrayList<>();
        directories(directory).forEach(run -> addRun(runs, run));
        entries.add(search.isPresent() ? search(search.get(), relative(directory)) : suite(directory, runs));
        entries.addAll(runs);
    }

    private static Entry search(ListedSearch search, String path) {
        try {
            return search.entry(path);
        } catch (IOException e) {
            return Entry.damaged(path, "search", String.valueOf(e.getMessage()));
        }
    }

    private void addRun(List<Entry> entries, Path run) {
        if (RunDirectories.isRun(run)) {
            entries.add(run(run));
        }
    }

    private Entry run(Path run) {
        try {
            RecordedRun recorded = new RecordedRun(run);
            RunInfo info = recorded.info();
            RunVerdict judgement = verdict(recorded);
            JsonNode summary = RunFiles.object(run.resolve(RunDirectories.SUMMARY));
            return new Entry(
                    relative(run),
                    info.scenario(),
                    info.system(),
                    info.started(),
                    judgement.conclusion(),
                    recorded.isFinished()
                            ? judgement.outcome()
                            : recorded.standing().word(judgement.conclusion()),
                    info.inOrder(judgement).stream()
                            .map(mode -> new Mode(mode, judgement.status(mode)))
                            .toList(),
                    "",
                    summary.path("answersPerSecond").asDouble(-1),
                    summary.path("longestWriteSilenceMillis").asDouble(-1));
        } catch (IOException e) {
            return Entry.damaged(relative(run), String.valueOf(run.getFileName()), "");
        }
    }

    private RunVerdict verdict(RecordedRun run) throws IOException {
        if (run.standing().state() != Standing.State.KILLED) {
            return run.stored();
        }
        RunVerdict known = ofKilledRuns.get(run.files().path());
        RunVerdict verdict = known == null ? run.verdict() : known;
        ofKilledRuns.put(run.files().path(), verdict);
        return verdict;
    }

    private Entry suite(Path suite, List<Entry> runs) {
        String name = String.valueOf(suite.getFileName());
        try {
            Standing standing = Standing.of(suite);
            JsonNode json = RunFiles.object(suite.resolve("suite.json"));
            // The stored outcome also covers the runs that have been deleted.
            Conclusion stored = RunFiles.named(json.path("outcome"), Conclusion.UNKNOWN);
            Conclusion outcome = standing.outcome(
                    Stream.concat(Stream.of(stored), runs.stream().map(Entry::outcome))
                            .toList());
            return new Entry(
                    relative(suite),
                    "suite " + json.path("suite").asText(name),
                    "",
                    json.path("started").asText(""),
                    outcome,
                    standing.word(outcome),
                    List.of(),
                    standing.sentence(),
                    -1,
                    -1);
        } catch (IOException | IllegalArgumentException e) {
            return Entry.damaged(relative(suite), "suite " + name, "");
        }
    }

    private String relative(Path run) {
        return root.relativize(run).toString().replace('\\', '/');
    }

    /**
     * Returns the subdirectories without symbolic links, since {@code latest} would list its run twice, and without the
     * hidden remains of a failed deletion.
     */
    private static List<Path> directories(Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(child -> Files.isDirectory(child) && !Files.isSymbolicLink(child))
                    .filter(child -> !String.valueOf(child.getFileName()).startsWith("."))
                    .sorted()
                    .toList();
        }
    }
}
