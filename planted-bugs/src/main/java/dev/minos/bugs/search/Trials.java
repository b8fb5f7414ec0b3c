package dev.minos.bugs.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.bugs.Bugs;
import dev.minos.fault.Trees;
import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Repertoire;
import dev.minos.scenario.internal.shrink.FailureKind;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Runs trials as commands of their own, and keeps their results in a directory. */
record Trials(Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RESULTS = "results.jsonl";
    /** Jepsen's default time limit of a test. */
    private static final Duration TEST = Duration.ofSeconds(60);

    private static final long GRACE_SECONDS = 300;
    /** Which node wins an election is chance, so a written scenario may need several runs. */
    private static final int SCENARIO_RUNS = 5;
    /** Between the seeds of the commands of one trial, so that trials share none. */
    private static final long SEED_STEP = 1000;

    List<Trial> recorded() throws IOException {
        List<Trial> trials = new ArrayList<>();
        Path file = directory.resolve(RESULTS);
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            trials.add(JSON.readValue(line, Trial.class));
        }
        return trials;
    }

    Trial run(Trial.Part part, Subject subject, long seed, long limit) throws IOException, InterruptedException {
        String name = part == Trial.Part.CONTROLS
                ? subject.name() + " in " + ((Subject.Benchmark) subject).scenario()
                : subject.name();
        Path home = directory.resolve(
                part.name().toLowerCase(Locale.ROOT) + "-" + name.replaceAll("\\W+", "-") + "-" + seed);
        Trees.remove(home);
        Attempt attempt = new Attempt(subject, Files.createDirectories(home), limit);
        switch (part) {
            case BASELINE, NEMESIS -> attempt.baseline(seed);
            case SCENARIOS, CONTROLS -> attempt.written(part, seed);
            default -> attempt.search(part, seed);
        }
        Trial trial = new Trial(
                part,
                name,
                seed,
                limit,
                attempt.seconds(),
                attempt.found,
                attempt.unrelated,
                attempt.episodes.plus(new Trial.Episodes(0, 0, 0, 0, Subject.Benchmark.leaderChanges(home))),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        Files.writeString(
                directory.resolve(RESULTS),
                JSON.writeValueAsString(trial) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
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
        void search(Trial.Part part, long seed) throws IOException, InterruptedException {
            for (boolean stopped = true; stopped && goesOn(); seed += SEED_STEP) {
                List<String> words = new ArrayList<>(List.of("search", "--seed=" + seed, "--time=" + left() + "s"));
                words.addAll(
                        switch (part) {
                            case ALARMS -> List.<String>of();
                            case SHRUNK -> List.of("--stop-at-violation");
                            default -> List.of("--stop-at-violation", "--replays=0");
                        });
                if (subject instanceof Subject.Benchmark store
                        && store.control().name().equals(Subject.Benchmark.PAXOS.name())) {
                    // That store promises to survive it.
                    words.add("--with=strict-disk");
                }
                Path out = home.resolve("seed-" + seed);
                JsonNode result = minos(words, out, left() + GRACE_SECONDS);
                if (result.isMissingNode()) {
                    throw new IOException("The search of " + subject.name() + " has no result; see " + home + ".");
                }
                Path search = Path.of(result.path("report").asText()).resolveSibling("");
                for (JsonNode finding : result.path("findings")) {
                    JsonNode again = finding.path("reproduction");
                    add(
                            search.resolve(finding.path("run").asText()),
                            new Trial.Finding(
                                    finding.path("description").asText(),
                                    again.path("plan").size(),
                                    again.path("replays").asInt(),
                                    again.path("failed").asInt()));
                }
                countEpisodes(search.resolve("journals"));
                stopped = !result.path("findings").isEmpty();
            }
        }

        private void countEpisodes(Path journals) throws IOException {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(journals, "*.jsonl")) {
                for (Path file : files) {
                    for (String line : Files.readAllLines(file)) {
                        JsonNode episode = JSON.readTree(line).path("episode");
                        if (episode.isObject()) {
                            count(episode, "conclusion");
                        }
                    }
                }
            }
        }

        /** Tests of a minute each on five fresh nodes, with the search's clients of registers, until one fails. */
        void baseline(long seed) throws IOException, InterruptedException {
            Generator generator =
                    new Generator(Repertoire.complete(Catalogue::scenario).withFaults(List.of()), seed);
            ClusterSettings cluster = new ClusterSettings(JepsenNemesis.NODES, Map.of(), Set.of());
            long tests = 0;
            while (goesOn()) {
                Generator.Episode drawn =
                        generator.episode(++tests, cluster, Generator.USUAL_FAILOVER, Duration.ZERO, 1);
                if (!drawn.workload().equals(generator.mainWorkload())) {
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
            count(run, "outcome");
            if (run.path("outcome").asText().equals("violated")) {
                Path directory = Path.of(run.path("directory").asText());
                FailureKind kind = FailureKind.of(directory);
                add(directory, new Trial.Finding(kind == null ? "violation" : kind.description(), 0, 0, 0));
            }
        }

        private void count(JsonNode episode, String outcome) {
            episodes = episodes.plus(Trial.Episodes.one(
                    episode.path(outcome).asText(), episode.path("millis").asLong()));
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
