package dev.minos.bugs.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.Main;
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
import dev.minos.system.Build;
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
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Runs trials as commands of their own, and keeps their results in a directory. */
record Trials(Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String RESULTS = "results.jsonl";
    /** Jepsen's default time limit of a test. */
    private static final Duration TEST = Duration.ofSeconds(60);

    private static final long GRACE_SECONDS = 300;

    /** @param programs searched before {@code PATH}; null for none */
    record Subject(String name, String system, @Nullable Path programs) {}

    List<Trial> recorded() throws IOException {
        List<Trial> trials = new ArrayList<>();
        Path file = directory.resolve(RESULTS);
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            trials.add(JSON.readValue(line, Trial.class));
        }
        return trials;
    }

    Trial search(Trial.Part part, Subject subject, long seed, long limit) throws IOException, InterruptedException {
        Path home = home(part, subject, seed);
        List<String> words = new ArrayList<>(List.of("search", "--seed=" + seed, "--time=" + limit + "s"));
        if (part != Trial.Part.ALARMS) {
            words.addAll(List.of("--stop-at-violation", "--replays=0"));
        }
        long began = System.nanoTime();
        JsonNode result = minos(words, subject, home, limit + GRACE_SECONDS);
        if (result.isMissingNode()) {
            throw new IOException("The search of " + subject.name() + " did not end with a result; see " + home + ".");
        }
        String found = StreamSupport.stream(result.path("findings").spliterator(), false)
                .map(finding -> finding.path("description").asText())
                .collect(Collectors.joining("; "));
        return keep(new Trial(
                part,
                subject.name(),
                seed,
                limit,
                since(began),
                found,
                result.path("episodes").asLong(),
                result.path("passed").asLong(),
                load()));
    }

    /** Tests of a minute each on five fresh nodes, with the search's clients, until one fails. */
    Trial baseline(Subject subject, long seed, long limit) throws IOException, InterruptedException {
        Path home = home(Trial.Part.BASELINE, subject, seed);
        Generator generator =
                new Generator(Repertoire.complete(Catalogue::scenario).withFaults(List.of()), seed);
        ClusterSettings cluster = new ClusterSettings(JepsenNemesis.NODES, Map.of(), Set.of());
        long began = System.nanoTime();
        String found = "";
        long tests = 0;
        while (found.isEmpty() && since(began) < limit) {
            Scenario clients = generator
                    .episode(++tests, cluster, Generator.USUAL_FAILOVER, Duration.ZERO, 1)
                    .scenario();
            Scenario test = ScenarioBuilder.of(clients, draft -> {
                draft.plan = JepsenNemesis.plan(clients.seedOr(seed), TEST);
                draft.timing = new Timing(Duration.ZERO, TEST, Duration.ofSeconds(1));
            });
            Path file = Files.writeString(home.resolve("test-" + tests + ".yaml"), ScenarioYaml.text(test));
            List<String> words = List.of("run", file.toString(), "--stop-at-violation");
            JsonNode result = minos(words, subject, home, Math.max(1, limit - (long) since(began)));
            found = result.path("outcome").asText().equals("violated") ? "violation" : "";
        }
        return keep(new Trial(Trial.Part.BASELINE, subject.name(), seed, limit, since(began), found, tests, 0, load()));
    }

    private Path home(Trial.Part part, Subject subject, long seed) throws IOException {
        Path home = directory.resolve(
                part.name().toLowerCase(Locale.ROOT) + "-" + subject.name().replaceAll("\\W+", "-") + "-" + seed);
        Trees.remove(home);
        return Files.createDirectories(home);
    }

    /** The command's JSON document. At the time limit it is interrupted, and reports what it has seen. */
    private static JsonNode minos(List<String> words, Subject subject, Path home, long seconds)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dminos.node.archive=" + Build.own().archive(),
                "-cp",
                Build.own().classPath(),
                Main.class.getName()));
        command.addAll(words);
        command.addAll(List.of("--system=" + subject.system(), "--json", "--out=" + home));
        Path document = home.resolve("result.json");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(document.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        home.resolve("output.log").toFile()));
        if (subject.programs() != null) {
            builder.environment().put("PATH", subject.programs() + File.pathSeparator + System.getenv("PATH"));
        }
        boolean ignored =
                Commands.awaitOrStop(builder.start(), Duration.ofSeconds(seconds), Duration.ofSeconds(GRACE_SECONDS));
        return JSON.readTree(Files.readString(document));
    }

    private Trial keep(Trial trial) throws IOException {
        Files.writeString(
                directory.resolve(RESULTS),
                JSON.writeValueAsString(trial) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return trial;
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
