package dev.minos.search.finding;

import static dev.minos.scenario.Conclusion.EXPECTED;
import static dev.minos.scenario.Conclusion.FAILED;
import static dev.minos.scenario.Conclusion.UNKNOWN;
import static dev.minos.scenario.Conclusion.VIOLATED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ShardsTest {
    private static final String PASSES = """
            {"episode":{"number":1,"workload":"registers","nodes":3,"plan":["0s +1s kill n1"],"choices":[],\
            "conclusion":"expected","reason":"","situations":["kill"],"events":[],"finding":""}}
            """.repeat(3);
    private static final String FINDING = """
            {"finding":{"key":"k","description":"a bug","sentence":"s","counterexample":[],"run":"r",\
            "reproduction":{"scenario":"f","plan":[],"command":"c"}}}
            """;

    private static final String STRIKES =
            """
            {"scope":{"workloads":[],"faults":[],"events":[],"omitted":[],"needsCrashPoint":true}}
            """ + PASSES.replace("\"finding\"", "\"struck\":[\"kill at write log\"],\"finding\"");
    private static final String PHASE = "{\"kind\":\"operation\",\"operation\":\"flush\"}";
    private static final String CALL = "{\"phase\":" + PHASE + ",\"trigger\":\"write log\"}";

    @TempDir
    private Path out = Path.of("");

    private String build = "";

    @Test
    void aMergeHasTheWorstOfTheLatestOutcomes() throws IOException {
        for (Conclusion before : Conclusion.values()) {
            for (Conclusion latest : Conclusion.values()) {
                String name = before + "-" + latest;
                search(name, "1/2", before);
                Path first = search(name, "1/2", latest);
                assertEquals(latest, read(first).conclusion(), name);
                for (Conclusion other : Conclusion.values()) {
                    Path second = search(name + other, "2/2", other);
                    Conclusion worst = Conclusion.worst(List.of(latest, other));
                    assertEquals(worst, read(first, second).conclusion(), name);
                    assertEquals(worst, read(second, first).conclusion(), name);
                }
            }
        }
    }

    @Test
    void theBannerAfterAFixIsGreenAndNamesTheEarlierFinding() throws IOException {
        search("a", "1/1", VIOLATED);
        String page = Files.readString(SearchPage.write(read(search("a", "1/1", EXPECTED)), out.resolve("page.html")));
        assertTrue(page.contains("class=\"verdict verdict-expected\""));
        assertTrue(page.contains("Not retried: a bug ("));
    }

    @Test
    void aJournalWithoutAValidEndIsUnfinishedAndKeepsItsFindings() throws IOException {
        try (SearchDirectory killed = begin("a", "1/1", PASSES)) {
            assertEquals(Standing.State.RUNNING, read(killed.path()).standing().state());
            Files.writeString(
                    Journal.in(killed.path()).get(0).file(),
                    "{\"end\":{\"sentence\":\"\"}}",
                    StandardOpenOption.APPEND);
            assertEquals(UNKNOWN, read(killed.path()).conclusion());
        }
        assertEquals(EXPECTED, read(search("a", "1/1", EXPECTED)).conclusion());
        try (SearchDirectory killed = begin("b", "1/1", FINDING)) {
            assertEquals(VIOLATED, read(killed.path()).conclusion());
            killed.fail(new IOException("No cluster."));
            assertEquals(VIOLATED, read(killed.path()).conclusion());
        }
    }

    @Test
    void aSearchDoesNotReplaceOneThatRunsBesideIt() throws IOException {
        try (SearchDirectory first = begin("a", "1/1", FINDING)) {
            search("a", "1/1", EXPECTED);
            first.end();
            assertEquals(VIOLATED, read(first.path()).conclusion());
        }
        assertEquals(EXPECTED, read(search("a", "1/1", EXPECTED)).conclusion());
    }

    @Test
    void shardsInOneDirectoryStayApartUntilTheSplitChanges() throws IOException {
        search("a", "1/2", FAILED);
        assertEquals(FAILED, read(search("a", "2/2", EXPECTED)).conclusion());
        assertEquals(EXPECTED, read(search("a", "1/1", EXPECTED)).conclusion());
    }

    @Test
    void oneShardPassesByItselfButNotAsAMerge() throws IOException {
        Path only = search("a", "1/2", EXPECTED);
        assertEquals(EXPECTED, read(only).conclusion());
        assertEquals(UNKNOWN, SearchRecord.merge(List.of(only)).conclusion());
    }

    @Test
    void aMergeNamesAMissingShard() throws IOException {
        SearchRecord merged = read(search("a", "1/3", EXPECTED), search("c", "3/3", EXPECTED));
        assertEquals(UNKNOWN, merged.conclusion());
        assertTrue(merged.remarks().contains("Shard 2/3 is missing."));
    }

    @Test
    void journalsOfReleasesThatStoredNoEndAreJudgedByTheirEpisodes() throws IOException {
        Path copy = old("copy", "1", FINDING);
        assertEquals(VIOLATED, read(old("a", "1", FINDING)).conclusion());
        Path fixed = old("a", "2", PASSES);
        assertEquals(EXPECTED, read(fixed, fixed).conclusion());
        assertEquals(EXPECTED, read(copy, fixed).conclusion());
        assertEquals(UNKNOWN, read(fixed, old("killed", "3", "")).conclusion());
        assertEquals(EXPECTED, read(search("copy", "1/1", EXPECTED)).conclusion());
    }

    private Path old(String name, String journal, String lines) throws IOException {
        Path directory = out.resolve(name).resolve("search-store");
        String start = """
                {"start":{"system":"store","command":"minos search","seed":1,"shard":"1/1"}}
                """;
        Files.writeString(Journal.create(directory, journal).file(), start + lines);
        return directory;
    }

    @Test
    void aSweepThatTestedTooLittleDoesNotPass() throws IOException {
        String tested = attempt("kill", "tested");
        String missed = attempt("tear", "did_not_recur")
                + attempt("power", "did_not_recur")
                + attempt("strict_power", "no_verdict");
        String rest = attempt("tear", "tested") + attempt("power", "tested") + attempt("strict_power", "tested");
        assertEquals(EXPECTED, sweep("finished", tour("") + tested + rest).conclusion());
        assertEquals(
                List.of(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN),
                List.of(
                        sweep("begun", tour("") + tested).conclusion(),
                        sweep("no-tour", "").conclusion(),
                        sweep("no-trial", tour("")).conclusion(),
                        sweep("unrecorded", tour(PHASE) + tested + rest).conclusion(),
                        sweep("given-up", tour("") + tested + missed.repeat(2)).conclusion()));
    }

    @Test
    void aMergeAddsUpTheTrialsOfASweepOnlyIfTheirBuildHasAName() throws IOException {
        for (String name : List.of("", "v1")) {
            build = name;
            List<Path> shards = new ArrayList<>();
            for (String fault : List.of("kill", "tear")) {
                String shard = (shards.size() + 1) + "/2";
                String givenUp = attempt(fault.equals("kill") ? "tear" : "kill", "no_verdict")
                        .repeat(2);
                String trials =
                        tour("").replace(",\"power\",\"strict_power\"", "") + attempt(fault, "tested") + givenUp;
                try (SearchDirectory directory = begin(name + fault, shard, STRIKES + trials)) {
                    directory.end();
                    shards.add(directory.path());
                }
            }
            SearchRecord merged = SearchRecord.merge(shards);
            assertEquals(
                    name.isEmpty() ? 1 : 2,
                    merged.sweep().orElseThrow().counts().testedTrials());
            assertEquals(EXPECTED, merged.conclusion());
        }
    }

    @Test
    void aContinuedSweepSaysHowManyOfItsTrialsAreOld() throws IOException {
        build = "v1";
        String first =
                sweep("a", tour("") + attempt("kill", "tested")).remarks().toString();
        assertFalse(first.contains("Earlier searches"), first);
        String second =
                sweep("a", tour("") + attempt("tear", "tested")).remarks().toString();
        assertTrue(second.contains("Earlier searches judged 1 of these trials"), second);
    }

    private static String tour(String unrecorded) {
        return """
                {"tour":{"setup":"s","stops":[{"call":%s,"faults":["kill","tear","power","strict_power"]}],"unrecorded":[%s]}}
                """.formatted(CALL, unrecorded);
    }

    private static String attempt(String fault, String result) {
        return """
                {"attempt":{"trial":{"call":%s,"fault":"%s"},"result":"%s"}}
                """.formatted(CALL, fault, result);
    }

    private SearchRecord sweep(String name, String lines) throws IOException {
        try (SearchDirectory directory = begin(name, "1/1", STRIKES + lines)) {
            directory.end();
            return directory.all();
        }
    }

    private static SearchRecord read(Path... directories) throws IOException {
        return SearchRecord.read(List.of(directories));
    }

    private Path search(String name, String shard, Conclusion outcome) throws IOException {
        try (SearchDirectory directory =
                begin(name, shard, outcome == VIOLATED ? FINDING : outcome == UNKNOWN ? "" : PASSES)) {
            if (outcome == FAILED) {
                directory.fail(new IOException("No cluster."));
            } else {
                directory.end();
            }
            assertEquals(outcome, directory.own().conclusion());
            return directory.path();
        }
    }

    private SearchDirectory begin(String name, String shard, String lines) throws IOException {
        List<Entry> entries = new ArrayList<>();
        new Journal(Files.writeString(out.resolve("lines"), lines)).read(entries::add);
        SearchDirectory directory = new SearchDirectory(
                out.resolve(name),
                new Entry.Start("store", "minos search", 1, shard, build, KnownFindings.NONE),
                Secrets.NONE);
        for (Entry entry : entries) {
            directory.add(entry);
        }
        return directory;
    }
}
