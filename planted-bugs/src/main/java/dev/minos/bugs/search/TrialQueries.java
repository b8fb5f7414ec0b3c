package dev.minos.bugs.search;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.bugs.Bugs;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.client.Plain;
import dev.minos.cli.support.CommandLogging;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.testbed.builtin.Catalogue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Prints, as JSON, the facts that {@code evidence/planted.py} can learn only from Java classes. */
final class TrialQueries {
    private TrialQueries() {}

    record Bug(String name, String system, boolean baseline) {}

    record Symptom(String key, String description, boolean corrupts) {
        static Symptom of(FailureKind kind) {
            boolean corrupts = kind.isWrongData() || kind.category() == FailureKind.Category.DIVERGED;
            return new Symptom(kind.key(), kind.description(), corrupts);
        }
    }

    public static void main(String[] words) throws IOException {
        CommandLogging.install();
        Object answer = switch (words[0]) {
            case "command" -> Bugs.minosCommand();
            case "bugs" -> bugs();
            case "findings" -> symptoms(FailureKind.findings(new RecordedRun(Path.of(words[1]))));
            case "shown" -> symptoms(FailureKind.shownBy(new RecordedRun(Path.of(words[1]))));
            case "nemesis" -> ScenarioYaml.text(JepsenNemesis.test(Long.parseLong(words[1]), Long.parseLong(words[2])));
            default -> throw new IllegalArgumentException("There is no query '" + words[0] + "'.");
        };
        new ObjectMapper().writeValue(System.out, answer);
    }

    private static List<Symptom> symptoms(List<FailureKind> kinds) {
        return kinds.stream().map(Symptom::of).toList();
    }

    /** Returns the bugs that need no special client. */
    private static List<Bug> bugs() throws IOException {
        List<Bug> bugs = new ArrayList<>();
        for (PlantedBug bug : Bugs.all()) {
            if (bug.hunt().manner() instanceof Plain) {
                Class<?> type = bug.getClass();
                bugs.add(new Bug(
                        type.getSimpleName(),
                        type.getName(),
                        isForNemesis(bug.hunt().scenario())));
            }
        }
        return bugs;
    }

    /** Whether the scenario that catches a bug has registers and faults, none of them inside a node. */
    private static boolean isForNemesis(String name) throws IOException {
        Scenario scenario;
        try (InputStream file = Bugs.class.getResourceAsStream(name)) {
            scenario = file == null
                    ? Catalogue.scenario(name).orElseThrow()
                    : ScenarioFile.parse(name, new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
        return scenario.breaks()
                && scenario.workload().kind().word().equals(WorkloadSource.REGISTERS)
                && !scenario.nodeOptions().containsKey("failpoints");
    }
}
