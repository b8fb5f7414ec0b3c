package dev.minos.bugs.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.bugs.Bugs;
import dev.minos.fault.Trees;
import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.search.internal.SearchRecord;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs trials as commands of their own.
 *
 * @param results a file to which each trial is added. One that it already has is not run again
 * @param replays how often the scenario of a finding is run, if the bug is in the handling of the disk
 */
record Trials(Path directory, @Nullable Path results, int replays) {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Jepsen's default time limit of a test. */
    private static final Duration TEST = Duration.ofSeconds(60);

    private static final long GRACE_SECONDS = 300;
    /** Which node wins an election is chance, so a written scenario may need several runs. */
    private static final int SCENARIO_RUNS = 5;
    /** Between the seeds of the commands of one trial, so that trials share none. */
    private static final long SEED_STEP = 1000;

    private @Nullable Trial recorded(Trial.Part part, String name, long seed) throws IOException {
        for (String line : results != null && Files.exists(results) ? Files.readAllLines(results) : List.<String>of()) {
            Trial trial = JSON.readValue(line, Trial.class);
            if (trial.part() == part && trial.subject().equals(name) && trial.seed() == seed) {
                return trial;
            }
        }
        return null;
    }

    Trial run(Trial.Part part, Subject subject, long seed, long limit) throws IOException, InterruptedException {
        String name = part == Trial.Part.CONTROLS
                ? subject.name() + " in " + ((Subject.Benchmark) subject).scenario()
                : subject.name();
        Trial recorded = recorded(part, name, seed);
        if (recorded != null) {
            return recorded;
        }
        Path home = directory.resolve(
                part.name().toLowerCase(Locale.ROOT) + "-" + name.replaceAll("\\W+", "-") + "-" + seed);
        Trees.remove(home);
        Attempt attempt = new Attempt(subject, Files.createDirectories(home), limit);
        switch (part) {
            case BASELINE, NEMESIS -> attempt.baseline(seed);
            case SCENARIOS, CONTROLS -> attempt.written(part, seed);
            default -> attempt.search(part, seed, replays);
        }
        SearchRecord searched = SearchRecord.read(attempt.searches);
        Trial trial = new Trial(
                part,
                name,
                subject.tags(),
                seed,
                limit,
                attempt.seconds(),
                attempt.found,
                attempt.unrelated,
                attempt.episodes,
                searched.steps().size(),
                searched.struck(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        if (results != null) {
            Files.writeString(
                    results,
                    JSON.writeValueAsString(trial) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        return trial;
    }

    /** The commands of one trial. */
    private static final class Attempt {
        private final Subject subject;
        private final Path home;
        private final long limit;
        private final long began = System.nanoTime();
        private final List<Trial.Finding> found = new ArrayList<>();
        private final List<Trial.Finding> unrelated = new ArrayList<>();
        private final List<Path> searches = new ArrayList<>();
        private Trial.Episodes episodes = Trial.Episodes.NONE;

        Attempt(Subject subject, Path home, long limit) {
            this.subject = subject;
            this.home = home;
            this.limit = limit;
        }

        double seconds() {
            return (System.nanoTime() - began) / 1e9;
        }

        private long left() {
            return Math.max(1, limit - (long) seconds());
        }

        private boolean goesOn() {
            return found.isEmpty() && seconds() < limit;
        }

        /** If an unrelated finding ends a search, another gets the rest of the time. */
        void search(Trial.Part part, long seed, int replays) throws IOException, InterruptedException {
            for (boolean stopped = true; stopped && goesOn(); seed += SEED_STEP) {
                List<String> words = new ArrayList<>(List.of("search", "--seed=" + seed, "--time=" + left() + "s"));
                if (part != Trial.Part.ALARMS) {
                    words.addAll(List.of("--stop-at-violation", "--replays=0"));
                }
                if (subject instanceof Subject.Benchmark store && store.survivesStrictDisk()) {
                    words.add("--with=strict-disk");
                }
                Path out = home.resolve("seed-" + seed);
                double before = seconds();
                JsonNode result = minos(words, out, left() + GRACE_SECONDS);
                if (result.isMissingNode()) {
                    // It counts as a miss, so that no trial is repeated until it goes well.
                    unrelated.add(new Trial.Finding("the search failed", seconds(), 0, 0));
                    return;
                }
                Path search = Path.of(result.path("report").asText()).resolveSibling("");
                for (JsonNode finding : result.path("findings")) {
                    Path scenario =
                            search.resolve(finding.at("/reproduction/scenario").asText());
                    Path run = search.resolve(finding.path("run").asText());
                    int times = subject.tags().contains(Subject.DISK) && subject.explains(run, home) ? replays : 0;
                    add(
                            run,
                            new Trial.Finding(
                                    finding.path("description").asText(),
                                    before + finding.path("afterMillis").asLong() / 1e3,
                                    times,
                                    reproduced(scenario, finding.path("key").asText(), times)));
                }
                searches.add(search);
                SearchRecord searched = SearchRecord.read(List.of(search));
                episodes = episodes.plus(searched.episodes(), searched.passed(), searched.violated());
                stopped = !result.path("findings").isEmpty();
            }
        }

        /** In how many of so many runs on fresh clusters the scenario fails with this key. */
        private int reproduced(Path scenario, String key, int times) throws IOException, InterruptedException {
            int count = 0;
            for (int i = 0; i < times; i++) {
                JsonNode run = minos(List.of("run", scenario.toString(), "--network=namespace"), home, GRACE_SECONDS);
                String directory = run.at("/scenarios/0/directory").asText();
                if (!directory.isEmpty()
                        && FailureKind.shownBy(Path.of(directory)).stream()
                                .anyMatch(kind -> kind.key().equals(key))) {
                    count++;
                }
            }
            return count;
        }

        /** Tests of a minute each on five fresh nodes, with the search's clients of registers, until one fails. */
        void baseline(long seed) throws IOException, InterruptedException {
            Repertoire repertoire = Repertoire.complete(Catalogue::scenario).withFaults(List.of());
            Generator generator = new Generator(repertoire, seed);
            ClusterSettings cluster = new ClusterSettings(JepsenNemesis.NODES, Map.of(), Set.of());
            long tests = 0;
            while (goesOn()) {
                Generator.Episode drawn =
                        generator.episode(++tests, cluster, Generator.USUAL_FAILOVER, Duration.ZERO, 1);
                if (!drawn.workload().equals(repertoire.mainWorkload())) {
                    // The store may lack what the others need.
                    continue;
                }
                Scenario clients = drawn.scenario();
                Scenario test = ScenarioBuilder.of(clients, draft -> {
                    draft.plan = JepsenNemesis.plan(clients.seedOr(seed), TEST);
                    draft.timing = new Timing(Duration.ZERO, TEST, Duration.ofSeconds(1));
                });
                Path file = Files.writeString(home.resolve("test-" + tests + ".yaml"), ScenarioYaml.text(test));
                run(file, List.of());
            }
        }

        /** Until the mistake shows, or the correct store has a verdict. */
        void written(Trial.Part part, long seed) throws IOException, InterruptedException {
            while (goesOn()
                    && episodes.all() < SCENARIO_RUNS
                    && (part == Trial.Part.SCENARIOS || episodes.passed() == 0)) {
                run(
                        ((Subject.Benchmark) subject).scenarioFile(),
                        List.of("--seed=" + (seed + SEED_STEP * episodes.all())));
            }
        }

        private void run(Path file, List<String> options) throws IOException, InterruptedException {
            List<String> words = new ArrayList<>(List.of("run", file.toString(), "--stop-at-violation"));
            words.addAll(options);
            JsonNode run = minos(words, home, left()).path("scenarios").path(0);
            String outcome = run.path("outcome").asText();
            boolean isViolated = outcome.equals(Conclusion.VIOLATED.text());
            episodes = episodes.plus(1, outcome.equals(Conclusion.EXPECTED.text()) ? 1 : 0, isViolated ? 1 : 0);
            if (isViolated) {
                Path directory = Path.of(run.path("directory").asText());
                FailureKind kind = FailureKind.of(directory);
                add(directory, new Trial.Finding(kind == null ? "violation" : kind.description(), seconds(), 0, 0));
            }
        }

        private void add(Path run, Trial.Finding finding) throws IOException {
            (subject.explains(run, home) ? found : unrelated).add(finding);
        }

        /** The command's JSON document. At the time limit it is interrupted, and reports what it has seen. */
        private JsonNode minos(List<String> words, Path out, long seconds) throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(Bugs.minosCommand());
            command.addAll(words);
            command.addAll(List.of("--system=" + subject.system(home), "--json", "--out=" + out));
            Path document = home.resolve("result.json");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectOutput(document.toFile())
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            home.resolve("output.log").toFile()));
            if (subject instanceof Subject.Store store && store.programs() != null) {
                builder.environment().put("PATH", store.programs() + File.pathSeparator + System.getenv("PATH"));
            }
            boolean ignored = Commands.awaitOrStop(
                    builder.start(), Duration.ofSeconds(seconds), Duration.ofSeconds(GRACE_SECONDS));
            return JSON.readTree(Files.readString(document));
        }
    }
}
