package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SearchPageTest {
    private static final String FINDING = """
            {"finding":{"key":"k","description":"d","sentence":"s","counterexample":["terminal <text>"],"run":"r",\
            "afterMillis":1,"reproduction":{"scenario":"r/finding.yaml","plan":[],"command":"c","replays":3,"failed":3}}}
            """;

    @TempDir
    private Path search = Path.of("");

    @Test
    void aFindingIsDrawnFromItsEpisode() throws IOException {
        Path run = Files.createDirectory(search.resolve("r"));
        Files.writeString(run.resolve("run.json"), "{}");
        Files.writeString(run.resolve("history.jsonl"), """
                {"process":0,"type":"invoke","f":"read","key":"k","time":1}
                {"process":0,"type":"ok","f":"read","key":"k","value":"x","time":2}
                """);
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome":"violated","modes":{
                "consistent":{"verdict":"violated","expectation":"linearizable","met":false,
                  "counterexamples":[{"key":"k","sentence":"It was never written.","operations":[0]}]},
                "stale":{"verdict":"violated","expectation":"any","met":true,
                  "counterexamples":[{"key":"k","sentence":"It is harmless.","operations":[0]}]}}}
                """);
        String page = page(FINDING);
        assertTrue(page.contains("<svg") && page.contains("It was never written."), page);
        assertFalse(page.contains("terminal &lt;text&gt;") || page.contains("It is harmless."), page);
        assertTrue(page.contains("reproduced in 3 of 3 replays"), page);
    }

    @Test
    void aFindingWithoutItsEpisodeShowsTheTextOfTheJournal() throws IOException {
        String page = page(FINDING);
        assertTrue(page.contains("terminal &lt;text&gt;") && page.contains("files are gone"), page);
        assertFalse(page.contains("r/report.html") || page.contains("Crash points"), page);
        assertFalse(page.contains("r/finding.yaml") || page.contains("command that runs it"), page);
    }

    @Test
    void theCommandOfAFindingFollowsItsDirectory() throws IOException {
        Path run = Files.createDirectory(search.resolve("r"));
        for (String file : List.of("run.json", "finding.yaml", "system.yaml")) {
            Files.writeString(run.resolve(file), "{}");
        }
        String command = "minos run " + run.resolve("finding.yaml") + " --system " + run.resolve("system.yaml");
        String page = page(FINDING.replace("\"c\"", "\"minos run /ci/r/finding.yaml --system /ci/r/system.yaml\""));
        assertTrue(page.contains(command), page);
        String junit = FindingText.junit(SearchRecord.read(List.of(search)));
        assertTrue(junit.contains(command), junit);
    }

    @Test
    void manyCrashPointsDoNotHideTheDiskThatAFindingNeeds() throws IOException {
        String sentence = ("Crash point: " + "x".repeat(500) + ". ").repeat(10) + "It may need a strict disk.";
        assertTrue(page(FINDING.replace("\"s\"", '"' + sentence + '"')).contains(sentence));
    }

    @Test
    void onlyEpisodesWithAVerdictCountAsTried() throws IOException {
        String scopes = """
                {"scope":{"workloads":[],"faults":["slow","slow-fsync","kill","disk-full"],"events":[],"omitted":[]}}
                {"scope":{"workloads":[],"faults":["slow","slow-fsync","kill"],"events":[],"omitted":[]}}
                """;
        String episode = """
                {"episode":{"workload":"registers","plan":[],"choices":[],"conclusion":"%1$s","reason":"","events":[],\
                "finding":"","situations":["%2$s restart"],"steps":["%3$s"],"struck":["%2$s at %3$s"]}}
                """;
        String page = page(scopes
                + episode.formatted("expected", "slow-fsync", "fsync at start").repeat(2)
                + episode.formatted("unknown", "kill", "create <a>"));
        String text = page.replaceAll("(<[^>]*>|\\s)+", " ");
        assertTrue(text.contains("never ran to a verdict: slow, kill, disk-full."), text);
        assertTrue(text.contains("1 of 2 steps struck"), text);
        assertTrue(text.contains("step slow-fsync fsync at start 2"), text);
        assertTrue(page.contains("<details><summary>1 step not struck</summary><ul><li>create &lt;a&gt;<"), page);
    }

    private static final String PAIRS = """
            {"scope":{"workloads":["registers","bank"],"faults":["pause","kill"],"events":[],"omitted":[]}}
            """;

    private static String episode(int nodes, String conclusion, String fault, String companions) {
        return """
                {"episode":{"workload":"registers","nodes":%d,"plan":[],"choices":[],"conclusion":"%s","reason":"",\
                "events":[],"finding":"","millis":20000,"situations":["%s"],"companions":%s}}
                """.formatted(nodes, conclusion, fault, companions);
    }

    @Test
    void aPairCountsOnlyWithAVerdictOnAFullCluster() throws IOException {
        String text = page(PAIRS
                        + episode(3, "expected", "pause", "[\"bank\"]")
                        + episode(3, "expected", "kill", "null")
                        + episode(3, "unknown", "kill", "[\"bank\"]")
                        + episode(1, "expected", "kill", "[\"bank\"]"))
                .replaceAll("(<[^>]*>|\\s)+", " ");
        assertTrue(text.contains("workload kill pause registers 1 1 bank never 1"), text);
        assertTrue(
                text.contains("1 of 4 pairs of a workload and a fault family never met, such as bank with kill."
                        + " They need about 1 more minute;"),
                text);
    }

    @Test
    void everyWorkloadThatMetNoFaultIsNamed() throws IOException {
        String text =
                page(PAIRS.replace("bank", "bank\",\"set\",\"lock\",\"pages") + episode(3, "expected", "kill", "null"));
        assertTrue(text.contains("These workloads met no fault: bank, set, lock, pages."), text);
    }

    @Test
    void aContinuedSearchNamesOnlyThePairsThatAreLeft() throws IOException {
        Path earlier = Files.createDirectory(search.resolve("search-store"));
        Files.writeString(Journal.create(earlier, "a").file(), PAIRS + episode(3, "expected", "kill", "[]"));
        try (SearchDirectory next = new SearchDirectory(
                search, new Entry.Start("store", "minos search", 1, "1/1", "", KnownFindings.NONE), Secrets.NONE)) {
            next.add(Entry.of(new Entry.Scope(
                    List.of("registers"),
                    List.of("kill", "pause"),
                    List.of(),
                    List.of(),
                    false,
                    false,
                    false,
                    List.of())));
            assertEquals(
                    Map.of("registers", List.of("pause")), next.own().coverage().neverMet());
        }
    }

    private String page(String journal) throws IOException {
        Files.writeString(Journal.create(search, "a").file(), journal);
        String html = Files.readString(SearchPage.write(SearchRecord.read(List.of(search)), search.resolve("a.html")));
        return html.substring(html.indexOf("<body>"));
    }
}
