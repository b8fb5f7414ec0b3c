package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.report.internal.overview.Change;
import dev.minos.report.internal.overview.Change.Kind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.shrink.Rate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {
    @TempDir
    Path directory;

    @Test
    void everyMixOfRunsIsAFixOnlyIfLuckIsUnlikely() throws IOException {
        RunVerdict bad = new RecordedRun(Fixtures.forbidden(directory.resolve("bad"))).stored();
        RunVerdict good = new RecordedRun(Fixtures.repaired(directory.resolve("good"))).stored();
        RunVerdict unknown = new RecordedRun(Fixtures.unknown(directory.resolve("unknown"))).stored();
        List<List<RunVerdict>> mixes = new ArrayList<>();
        for (int i = 1; i < 4 * 2 * 10; i++) {
            List<RunVerdict> mix = new ArrayList<>(Collections.nCopies(i / 8, good));
            mix.addAll(Collections.nCopies(i % 4, bad));
            mix.addAll(Collections.nCopies(i / 4 % 2, unknown));
            mixes.add(mix);
        }
        for (List<RunVerdict> before : mixes) {
            for (List<RunVerdict> after : mixes) {
                Rate rate = new Rate(Collections.frequency(before, bad), 0, before.size());
                Kind kind = Change.of(before, rate, after).kind();
                boolean isGone = before.contains(bad) && !after.contains(bad) && after.contains(good);
                boolean isEnough = isGone && Collections.frequency(after, good) >= rate.passesNeeded();
                assertEquals(isEnough, kind == Kind.FIXED);
                assertEquals(isGone && !isEnough, kind == Kind.UNCONFIRMED);
                assertNotEquals(
                        Kind.FIXED, Change.of(before, new Rate(0, 0, 0), after).kind(), "no replay has failed");
                assertEquals(after.contains(bad), kind.cssClass.equals("verdict-violated"));
                assertEquals(
                        after.contains(bad) && before.contains(good) && !before.contains(bad), kind == Kind.REGRESSED);
            }
        }
    }

    @Test
    void allowingTheViolationIsNoFix() throws IOException {
        RunFixture lenient = new RunFixture(directory.resolve("now"), "paused-leader").verdict("expected", "");
        lenient.mode("default", "violated", "any", true);
        assertTrue(page(Fixtures.forbidden(directory.resolve("then")), lenient.write())
                .contains("1 scenario undecided."));
    }

    @ParameterizedTest
    @CsvSource({"1000, holds, fixed", "500, holds, fixed", "2000, holds, undecided", "1000, unchecked, undecided"})
    void onlyTheSameOrATighterBoundIsAFix(int millis, String status, String result) throws IOException {
        assertTrue(page(asReplay(bounded("violated", 1000, "violated"), "-1"), bounded("expected", millis, status))
                .contains("1 scenario " + result));
    }

    private Path bounded(String outcome, int millis, String status) {
        RunFixture run = new RunFixture(directory.resolve(outcome), "lease").verdict(outcome, "");
        run.mode("default", "violated", "any", outcome.equals("expected"))
                .putObject("stalenessBound")
                .put("millis", millis)
                .put("status", status);
        return run.write();
    }

    @Test
    void theReplaysOfARunCountTogether() throws IOException {
        Path run = Fixtures.forbidden(directory.resolve("run"));
        Path replays = directory.resolve("replays");
        Path passed = asReplay(Fixtures.repaired(replays.resolve("a")), "-1");
        assertTrue(page(run, replays).contains("1 scenario undecided."));
        assertTrue(page(replays, run).contains("1 scenario regressed."));
        Path failed = asReplay(Fixtures.forbidden(replays.resolve("b")), "-2");
        assertTrue(page(run, replays).contains("failing. Failed runs: 1 of 1 before, 1 of 2 after."));
        assertTrue(page(replays, passed).contains("117 passing replays"));
        assertTrue(page(failed, asReplay(Fixtures.repaired(directory.resolve("again")), "-2-1"))
                .contains("1 scenario fixed, but"));
    }

    @Test
    void aReplayThatFailedInAnotherWayShowsNothingAboutTheFix() throws IOException {
        Path then = asReplay(Fixtures.forbidden(directory.resolve("then")), "-1", ",\"symptom\":\"diverged\"");
        assertTrue(page(then, Fixtures.repaired(directory.resolve("now")))
                .contains("undecided. Failed runs: 1 of 1 before (1 in another way"));
    }

    @Test
    void aPassOfAnotherFindingsScenarioIsNoFix() throws IOException {
        Path then = asReplay(Fixtures.forbidden(directory.resolve("then")), "-1", ",\"symptom\":\"diverged\"");
        Path now = asReplay(Fixtures.repaired(directory.resolve("now")), "-1", ",\"symptom\":\"lost-writes\"");
        assertTrue(page(then, now).contains("undecided. The faults differ"));
    }

    @Test
    void aPassWithFewerRoundsIsNoFix() throws IOException {
        Path then = asReplay(Fixtures.forbidden(directory.resolve("then")), "-1", ",\"rounds\":20");
        assertTrue(page(then, Fixtures.repaired(directory.resolve("now"))).contains("undecided. The faults differ"));
    }

    @ParameterizedTest
    @CsvSource({"2, 'fixed, but'", "8, undecided. The faults differ"})
    void aPassWhoseFaultStruckInOneOfManyRoundsIsNoFix(int rounds, String result) throws IOException {
        Path then = asReplay(Fixtures.forbidden(directory.resolve("then")), "-1", ",\"rounds\":" + rounds);
        Path now = asReplay(Fixtures.repaired(directory.resolve("now")), "-1", ",\"rounds\":" + rounds);
        Path verdict = now.resolve("verdict.json");
        Files.writeString(
                verdict,
                "{\"reached\":{\"counts\":{\"round\":" + rounds + "}},"
                        + Files.readString(verdict).substring(1));
        assertTrue(page(then, now).contains(result));
    }

    @Test
    void aPassWithOtherFaultsIsNoFix() throws IOException {
        Path now = Fixtures.repaired(directory.resolve("now"));
        Path faults = now.resolve("faults.jsonl");
        Files.writeString(faults, Files.readString(faults).replace("isolate leader", "isolate follower"));
        assertTrue(page(Fixtures.forbidden(directory.resolve("then")), now).contains("undecided. The faults differ"));
    }

    @Test
    void aPassWithAMuchShorterFaultIsNoFix() throws IOException {
        Path then = asReplay(Fixtures.forbidden(directory.resolve("then")), "-1");
        Path now = Fixtures.repaired(directory.resolve("now"));
        Path faults = now.resolve("faults.jsonl");
        String lines = Files.readString(faults);
        Files.writeString(faults, lines.replace("18000000000", "16000000000"));
        assertTrue(page(then, now).contains("1 scenario fixed, but"));
        // A slow healing does not make the fault longer.
        Files.writeString(faults, lines.replace("18000000000", "18000000000,\"begun\":13000000000"));
        assertTrue(page(then, now).contains("undecided. The faults differ"));
    }

    @Test
    void aPassWithOneOfTwoLikeFaultsIsNoFix() throws IOException {
        Path then = Fixtures.forbidden(directory.resolve("then"));
        String lines = Files.readString(then.resolve("faults.jsonl"));
        Files.writeString(then.resolve("faults.jsonl"), lines + lines.replace("\"id\":1", "\"id\":9"));
        assertTrue(page(then, Fixtures.repaired(directory.resolve("now"))).contains("undecided. The faults differ"));
    }

    @Test
    void aReplayThatNeverRanIsNotCounted() throws IOException {
        Path replays = directory.resolve("replays");
        asReplay(Fixtures.forbidden(replays.resolve("a")), "-1");
        asReplay(
                new RunFixture(replays.resolve("b"), "paused-leader")
                        .verdict("failed", "")
                        .write(),
                "-2");
        assertTrue(page(replays, replays).contains("1 of 1 before, 1 of 1 after."));
    }

    @Test
    void theFiguresAreThoseOfAllReplays() throws IOException {
        Path replays = directory.resolve("replays");
        Path first = asReplay(Fixtures.forbidden(replays.resolve("a")), "-1");
        asReplay(Fixtures.forbidden(replays.resolve("b")), "-2");
        asReplay(Fixtures.repaired(replays.resolve("c")), "-3");
        String html = page(first, replays);
        assertTrue(html.matches("(?s).*stale reads</th>(<td[^>]*>\\d+</td>){2}<td[^>]*>\\+100 %.*"));
        assertTrue(html.matches("(?s).*\\([\\d.]+–[\\d.]+\\)</td>.*"));
    }

    private static String page(Path before, Path after) throws IOException {
        return Files.readString(ComparisonPage.write(before, after));
    }

    private static Path asReplay(Path run, String suffix, String... fields) throws IOException {
        Path file = run.resolve("run.json");
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst(
                                "\"(paused-leader|lease)\"",
                                "\"$1" + suffix + "\",\"suite\":\"replay\"" + String.join("", fields)));
        return run;
    }
}
