package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.bugs.planted.LogTailDropped;
import dev.minos.bugs.planted.StaleRead;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TableTest {
    private static final Hunter.Trial MISSED = new Hunter.Trial(4, 0, "As expected.", "", Map.of());
    private static final Hunter.Trial SEEN =
            new Hunter.Trial(5, 1, "The consistent reads …", "The read of k1 | was old", Map.of());

    @TempDir
    private Path directory = Path.of("");

    @Test
    void rowsOfWhatWasHuntedAreReplacedAndNothingElse() throws IOException {
        Path file = directory.resolve("page.md");
        Files.writeString(file, "before\n" + Table.BEGIN + "\nold\n" + Table.END + "\nafter\n");
        Hunted stale = new Hunted(new StaleRead(), List.of(MISSED, SEEN));
        Table.write(file, List.of(stale, new Hunted(new LogTailDropped(), List.of())));
        Hunted escaped = new Hunted(new LogTailDropped(), List.of(MISSED));
        Table.write(file, List.of(escaped));
        Table.write(file, List.of(new Hunted(new StaleRead(), List.of())));
        List<String> lines = Files.readAllLines(file);
        assertEquals(List.of("before", Table.BEGIN), lines.subList(0, 2));
        assertEquals(List.of(Table.row(escaped), Table.row(stale), Table.END, "after"), lines.subList(4, lines.size()));
    }

    @Test
    void aPageWithoutMarksIsLeftAlone() throws IOException {
        Path file = directory.resolve("page.md");
        Files.writeString(file, "prose");
        assertThrows(IOException.class, () -> Table.write(file, List.of()));
        assertEquals("prose", Files.readString(file));
    }

    @Test
    void aLineSaysInWhichRunWithWhichSeed() {
        String table = Table.row(new Hunted(new StaleRead(), List.of(MISSED, SEEN)));
        assertTrue(table.endsWith("| 2 (seed 5; 3 allowed) |"), table);
    }

    @Test
    void aBugThatEscapedIsSaidToHaveEscaped() {
        Hunted escaped = new Hunted(new LogTailDropped(), List.of(MISSED));
        assertTrue(Table.row(escaped).contains("**not caught** in 1"));
    }

    @Test
    void aBugThatNobodyHasHuntedIsNotSaidToBeCaught() {
        String table = Table.row(new Hunted(new LogTailDropped(), List.of()));
        assertTrue(table.endsWith("| not hunted yet |"), table);
    }

    @Test
    void whatEarlierRunsLeftIsReadUpToTheOneThatCaught() throws IOException {
        Path home = Files.createDirectories(directory.resolve("StaleRead"));
        Files.writeString(home.resolve("seed-9.json"), said(0, ""));
        Files.writeString(home.resolve("seed-10.json"), said(1, "{\"sentence\":\"The read was old\"}"));
        Files.writeString(home.resolve("seed-11.json"), said(1, "{\"sentence\":\"Another\"}"));
        Hunted hunted = Hunted.recorded(new StaleRead(), new Hunter(directory));
        assertTrue(hunted.caught());
        assertEquals(2, hunted.trials().size());
        assertEquals("The read was old", hunted.last().violation());
        assertTrue(!Hunted.recorded(new LogTailDropped(), new Hunter(directory)).caught());
    }

    private static String said(int exit, String counterexample) {
        return "{\"exit\":" + exit + ",\"scenarios\":[{\"sentence\":\"So it went.\",\"modes\":{\"consistent\":"
                + "{\"counterexamples\":[" + counterexample + "]}}}]}";
    }

    @Test
    void aHuntThatNamesAnAnomalyAcceptsNoOther() {
        Hunter.Trial trial = new Hunter.Trial(1, 1, "Guarantee violated.", "", Map.of("G1a", "An aborted read."));
        assertTrue(trial.caught(Hunt.by("list-append").showing("G1a").within(1)));
        assertTrue(!trial.caught(Hunt.by("list-append").showing("G0").orAnyFailure()));
    }

    @Test
    void aFailureWithoutCounterexampleCountsOnlyWhereTheHuntTakesIt() {
        Hunter.Trial other = new Hunter.Trial(1, 1, "The replicas differ.", "", Map.of());
        assertTrue(other.caught(Hunt.Catch.ANY_FAILURE));
        assertTrue(!other.caught(Hunt.Catch.VIOLATION));
        Hunter.Trial unknown = new Hunter.Trial(1, 2, "Too little.", "The read …", Map.of());
        assertTrue(!unknown.caught(Hunt.Catch.ANY_FAILURE));
    }
}
