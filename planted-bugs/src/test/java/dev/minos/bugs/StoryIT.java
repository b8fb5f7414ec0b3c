package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.testing.Browser;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.WebElement;

/** Runs the Raft store with planted bugs, and checks what Minos tells of their failures. */
final class StoryIT {

    /** Elections are random, so a bug may escape a run. */
    private static final int ATTEMPTS = 4;

    @TempDir
    private Path directory = Path.of("");

    private RaftStore store = new RaftStore(directory);

    @BeforeEach
    void requirePython() {
        store = new RaftStore(directory);
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "the store needs /usr/bin/python3");
    }

    @ParameterizedTest
    @CsvSource({
        "lease-until-step-down, clock-back, reaches no majority",
        "vote-ignores-length, laggard, acknowledges ",
        "restart-applies-whole-log, deposed-restart, acknowledges k|rejects k|is sent k",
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

        assertTrue(lines.stream().anyMatch(line -> line.text().matches(".*(" + clue + ").*")), store.output());
        for (Story.Line line : lines) {
            assertAll(line + " in\n" + store.output(), () -> facts.check(line.nanos(), line.text()));

            assertTrue(page.contains("<time>" + line.time() + "</time>"), line::toString);
        }
        Story.Line first = lines.get(0);
        assertTrue(Printed.unwrapped(store.output()).contains(first.time() + "  " + first.text()), store.output());
        assertThrows(
                AssertionError.class,
                () -> facts.check(first.nanos(), first.text().replaceFirst("n\\d", "n9")));
    }

    @Test
    @TakesLong
    void shrinkingWritesTheSummaryOfItsLastReproduction() throws Exception {
        Path run = failedRun("lease-until-step-down", "clock-back");
        store.minos("shrink", run.toString(), "--trials", "2", "--times", "1");

        String written = Files.readString(Path.of(store.output().replaceFirst("(?s).*\nsummary +(\\S+).*", "$1")));
        assertTrue(written.contains("reaches no majority") && written.contains("minos replay . "), written);
    }

    @Test
    @TakesLong
    void thePageOfASearchTellsTheStoryOfItsFindingAndOpensTheLogs() throws Exception {
        Path system = store.systemFile("none");
        Files.writeString(system, Files.readString(system).replace("post: /read", "post: /stale-read"));
        try (Browser browser = Browser.start()) {
            assertEquals(
                    1,
                    store.minos(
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
                    store.output());
            Path search = directory.resolve("runs/latest").toRealPath();

            browser.open(search.resolve("report.html"));

            browser.find("#finding-1 .story li:last-child > details > summary").click();

            assertTrue(
                    Printed.unwrapped(store.output())
                            .contains(browser.find("#finding-1 .story details[open] bdi")
                                    .getText()),
                    store.output());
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

    private Path failedRun(String mistake, String scenario) throws IOException, InterruptedException {
        Path system = store.systemFile(mistake);
        int exit = 0;
        for (int seed = 1; seed <= ATTEMPTS && exit != 1; seed++) {
            exit = store.minos(
                    "run",
                    RaftStore.HOME.resolve("scenarios/" + scenario + ".yaml").toString(),
                    "--system",
                    system.toString(),
                    "--seed",
                    String.valueOf(seed));
            assumeFalse(store.output().contains("cannot be injected"), store.output());
        }
        assertEquals(1, exit, store.output());
        return directory.resolve("runs/latest").toRealPath();
    }
}
