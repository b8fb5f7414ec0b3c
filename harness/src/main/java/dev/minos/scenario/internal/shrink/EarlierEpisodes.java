package dev.minos.scenario.internal.shrink;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The scenarios of the last episodes before a finding on its cluster, as the finding's directory keeps them. */
public final class EarlierEpisodes {
    private static final int MOST = 10;

    private EarlierEpisodes() {}

    /** @param earlier in the order in which they ran */
    public static void write(Path run, List<Scenario> earlier) throws IOException {
        for (int back = 1; back <= Math.min(MOST, earlier.size()); back++) {
            Files.writeString(file(run, back), ScenarioYaml.text(earlier.get(earlier.size() - back)));
        }
    }

    /** Reads the scenarios in the order in which they ran. A run on a fresh cluster has none. */
    static List<Scenario> read(Path run) throws IOException {
        List<Scenario> earlier = new ArrayList<>();
        for (int back = 1; Files.exists(file(run, back)); back++) {
            earlier.add(0, ScenarioFile.readRecorded(file(run, back)));
        }
        return earlier;
    }

    private static Path file(Path run, int back) {
        return run.resolve("earlier-" + back + ".yaml");
    }
}
