package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How a store treats its clients must not change its verdict. {@code -Dminos.manners.seed} draws the combinations of
 * {@link Manners}, and {@code -Dminos.manners.count} is their number.
 */
final class MannersIT {
    private static final List<Manners> DRAWN =
            Manners.drawn(Long.getLong("minos.manners.seed", 1), Integer.getInteger("minos.manners.count", 3));
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Elections are random, so a bug may escape a run. */
    private static final int ATTEMPTS = 4;

    /** Its load suits the slowest store, and its faults need no reported leader. */
    private static final String HUNT = """
            name: hunt
            description: A fault that shows one planted bug.
            nodes: 3
            workload:
              keys: 40
              timeout: 2s
              clients:
                - {count: 9, rate: 3, mix: {write: 1, delete: 1}}
                - {count: 3, rate: 2, mix: {consistent-read: 1}}
            warm-up: 4s
            plan: [%s]
            quiet: 1s
            expect: {consistent: linearizable}
            """;

    private static final List<Bug> BUGS = List.of(
            new Bug("snapshot-merged", "'0s +2s until 40 writes within 30s: kill n1'", "differ|violation"),
            new Bug("snapshot-not-synced", "0s +1s unsync-drop all", "crashed"),
            new Bug("vote-ignores-length", "0s +7s isolate n1, then 3s +7s isolate n2", "lost|violation"));

    @TempDir
    private Path directory = Path.of("");

    private String output = "";

    /** @param symptom a regular expression for the verdict */
    record Bug(String name, String steps, String symptom) {
        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeEach
    void requirePython() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "the store needs /usr/bin/python3");
    }

    static List<Manners> combinations() {
        return DRAWN;
    }

    static Stream<Arguments> bugs() {
        return IntStream.range(0, DRAWN.size()).mapToObj(i -> Arguments.of(DRAWN.get(i), BUGS.get(i % BUGS.size())));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    @TakesLong
    void theCorrectStorePassesAFailover(Manners manners) throws Exception {
        assertEquals(0, minos(manners, "none", "run", "kill-leader", "--time", "4s"), output);
    }

    @ParameterizedTest
    @MethodSource("combinations")
    @TakesLong
    void aSearchOfTheCorrectStoreJudgesFaultsAndFindsNothing(Manners manners) throws Exception {
        assertEquals(0, minos(manners, "none", "search", "--time", "3m", "--jobs", "1"), output);
        assertTrue(output.matches("(?s).*covered +[1-9]\\d* of .*"), output);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @TakesLong
    void aPlantedBugIsStillFound(Manners manners, Bug bug) throws Exception {
        Path scenario = Files.writeString(directory.resolve("hunt.yaml"), HUNT.formatted(bug.steps()));
        int exit = 0;
        for (int seed = 1; seed <= ATTEMPTS && exit != 1; seed++) {
            exit = minos(manners, bug.name(), "run", scenario.toString(), "--seed", String.valueOf(seed));
            assumeFalse(output.contains("cannot be injected"), output);
        }
        assertEquals(1, exit, output);
        String verdict =
                new RecordedRun(directory.resolve("runs/latest")).verdict().sentence();
        assertTrue(verdict.matches("(?si).*(" + bug.symptom() + ").*"), verdict + "\n" + output);
    }

    private int minos(Manners manners, String mistake, String... words) throws IOException, InterruptedException {
        Path system = Files.writeString(directory.resolve("manners.yaml"), manners.systemFile(mistake));
        Path log = directory.resolve("output.txt");
        List<String> command = new ArrayList<>(Bugs.minosCommand());
        command.addAll(List.of(words));
        command.addAll(List.of(
                "--system",
                system.toString(),
                "--out",
                directory.resolve("runs").toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasEnded = Commands.awaitOrStop(process, PATIENCE, Commands.PATIENCE);
        output = manners + "\n" + Files.readString(log);
        assertTrue(hasEnded, output);
        return process.exitValue();
    }
}
