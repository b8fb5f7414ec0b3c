package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Commands;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testing.Browser;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.WebElement;

/** Runs the Raft store with planted bugs, and checks what Minos tells of their failures. */
final class StoryIT {
    private static final Path RAFT = Path.of("raft").toAbsolutePath();

    /** Elections are random, so a bug may escape a run. */
    private static final int ATTEMPTS = 4;

    @TempDir
    private Path directory = Path.of("");

    private String output = "";

    @BeforeEach
    void requirePython() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "the store needs /usr/bin/python3");
    }

    @ParameterizedTest
    @CsvSource({
        "lease-until-step-down, clock-back, reaches no majority",
        "vote-ignores-length, laggard, acknowledges k",
        "restart-applies-whole-log, deposed-restart, acknowledges k|rejects k|gets k",
        "snapshot-not-synced, follower-power, exits with code 1|logs a crash"
    })
    @TakesLong
    void eachLineIsTrueOfTheFilesOfItsRun(String mistake, String scenario, String clue) throws Exception {
        Path run = failedRun(mistake, scenario);
        StoryFacts facts = new StoryFacts(run);
        String page = Files.readString(run.resolve("report.html"));

        List<Story.Line> lines = Story.of(new RecordedRun(run)).stream()
                .flatMap(story -> story.lines().stream())
                .toList();

        assertTrue(lines.stream().anyMatch(line -> line.text().matches(".*(" + clue + ").*")), output);
        for (Story.Line line : lines) {
            assertAll(line + " in\n" + output, () -> facts.check(line.nanos(), line.text()));

            assertTrue(page.contains("<time>" + line.time() + "</time>"), line::toString);
        }
        Story.Line first = lines.get(0);
        assertTrue(Printed.unwrapped(output).contains(first.time() + "  " + first.text()), output);
        assertThrows(
                AssertionError.class,
                () -> facts.check(first.nanos(), first.text().replaceFirst("n\\d", "n9")));
    }

    @Test
    @TakesLong
    void shrinkingWritesTheSummaryOfItsLastReproduction() throws Exception {
        Path run = failedRun("lease-until-step-down", "clock-back");
        minos("shrink", run.toString(), "--trials", "2", "--times", "1");

        String written = Files.readString(Path.of(output.replaceFirst("(?s).*\nsummary +(\\S+).*", "$1")));
        assertTrue(written.contains("reaches no majority") && written.contains("minos replay . "), written);
    }

    @Test
    @TakesLong
    void thePageOfASearchTellsTheStoryOfItsFindingAndOpensTheLogs() throws Exception {
        Path system = systemFile("none");
        Files.writeString(system, Files.readString(system).replace("post: /read", "post: /stale-read"));
        try (Browser browser = Browser.start()) {
            assertEquals(
                    1,
                    minos(
                            "search",
                            "--system",
                            system.toString(),
                            "--stop-at-violation",
                            "--replays",
                            "1",
                            "--time",
                            "80s",
                            "--jobs",
                            "1"),
                    output);
            Path search = directory.resolve("runs/latest").toRealPath();

            browser.open(search.resolve("report.html"));

            browser.find("#finding-1 .story li:last-child > details > summary").click();

            assertTrue(
                    Printed.unwrapped(output)
                            .contains(browser.find("#finding-1 .story details[open] bdi")
                                    .getText()),
                    output);
            assertTrue(browser.find("#finding-1 .story details[open] > :last-child")
                    .isDisplayed());
            for (WebElement link : browser.all("#finding-1 a:not([href^='#'])")) {
                assertTrue(
                        Files.exists(Path.of(URI.create(String.valueOf(link.getDomProperty("href"))))), link::getText);
            }
            assertEquals(List.of(), browser.complaints());
            browser.picture("search");
        }
    }

    private Path systemFile(String mistake) throws IOException {
        return Files.writeString(
                directory.resolve("system.yaml"),
                Files.readString(RAFT.resolve("system.yaml"))
                        .replace("--mistake=none", "--mistake=" + mistake)
                        .replace("{here}/planted-bugs/raft", RAFT.toString()));
    }

    private Path failedRun(String mistake, String scenario) throws IOException, InterruptedException {
        Path system = systemFile(mistake);
        int exit = 0;
        for (int seed = 1; seed <= ATTEMPTS && exit != 1; seed++) {
            exit = minos(
                    "run",
                    RAFT.resolve("scenarios/" + scenario + ".yaml").toString(),
                    "--system",
                    system.toString(),
                    "--seed",
                    String.valueOf(seed));
            assumeFalse(output.contains("cannot be injected"), output);
        }
        assertEquals(1, exit, output);
        return directory.resolve("runs/latest").toRealPath();
    }

    private int minos(String... words) throws IOException, InterruptedException {
        Path log = directory.resolve("output.txt");
        List<String> command = new ArrayList<>(Bugs.minosCommand());
        command.addAll(List.of(words));
        command.addAll(List.of("--out", directory.resolve("runs").toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean hasEnded = Commands.awaitOrStop(process, Duration.ofMinutes(10), Commands.PATIENCE);
        output = Files.readString(log);
        assertTrue(hasEnded, output);
        return process.exitValue();
    }
}
