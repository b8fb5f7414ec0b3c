package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.judge.stored.RunInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonPageTest {
    @TempDir
    Path directory;

    @Test
    void aChangedVerdictStandsFirst() throws IOException {
        Path page = ComparisonPage.write(
                Fixtures.forbidden(directory.resolve("then")), Fixtures.repaired(directory.resolve("now")));
        String html = Files.readString(page);
        assertEquals(directory.resolve("now").toRealPath().resolve("comparison.html"), page);
        assertTrue(html.contains("1 scenario undecided."));
        assertTrue(html.contains("the verdict of default changed from “stale reads” to “linearizable”."));
    }

    @Test
    void aRunThatWentWrongWithoutAnyReadBeingWrongIsNotTheSame() throws IOException {
        Path then = Fixtures.repaired(directory.resolve("then"));
        Path now = Fixtures.repaired(directory.resolve("now"));
        Path verdict = now.resolve("verdict.json");
        Files.writeString(
                verdict,
                Files.readString(verdict).replaceFirst("\"outcome\"\\s*:\\s*\"\\w+\"", "\"outcome\":\"failed\""));
        String html = Files.readString(ComparisonPage.write(then, now));
        assertTrue(html.contains("the outcome changed from “as expected” to “testbed failed”."));
    }

    @Test
    void theSameRunTwiceIsTheSame() throws IOException {
        Path run = Fixtures.violated(directory.resolve("run"));
        String html = Files.readString(ComparisonPage.write(run, run));
        assertTrue(html.contains("Both runs have the same verdicts."));
    }

    @Test
    void aSkippedScenarioIsNotSaidToHaveTheSameVerdict() throws IOException {
        Path then = directory.resolve("then");
        Path now = directory.resolve("now");
        Fixtures.ok(then.resolve("ok"));
        Fixtures.ok(now.resolve("ok"));
        String failed = RunInfo.read(Fixtures.forbidden(then.resolve("failed"))).scenario();
        Files.writeString(now.resolve("suite.json"), "{\"skipped\": {\"" + failed + "\": \"no FUSE\"}}");

        for (List<Path> pair : List.of(List.of(then, now), List.of(now, then), List.of(now, now))) {
            List<String> told = new ArrayList<>();
            ComparisonPage.write(pair.get(0), pair.get(1), told::add);
            assertEquals(
                    List.of(
                            "The scenarios that ran both times have the same verdicts.",
                            "  Not compared: " + failed
                                    + (pair.get(0).equals(then)
                                            ? " (only before)."
                                            : pair.contains(then) ? " (only after)." : " (skipped).")),
                    told);
        }
    }

    @Test
    void runsOfDifferentScenariosAreRefused() {
        Path ok = Fixtures.ok(directory.resolve("ok"));
        Path other = Fixtures.unknown(directory.resolve("other"));
        IOException refused = assertThrows(IOException.class, () -> ComparisonPage.write(ok, other));
        assertTrue(String.valueOf(refused.getMessage()).contains("no scenario in common"));
    }

    @Test
    void changesAreSaidAsPeopleSayThem() {
        assertEquals("same", ComparisonPage.change(5, 5));
        assertEquals("-50 %", ComparisonPage.change(10, 5));
        assertEquals("+100 %", ComparisonPage.change(5, 10));
        assertEquals("×20.0", ComparisonPage.change(5, 100));
        assertEquals("new", ComparisonPage.change(0, 7));
    }
}
