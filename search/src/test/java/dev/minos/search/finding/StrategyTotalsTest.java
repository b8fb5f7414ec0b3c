package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StrategyTotalsTest {
    private static Entry episode(String strategy, String conclusion, long millis, String... findings) {
        List<String> none = List.of();
        Entry.Results results = new Entry.Results(List.of(), "", none, none, List.of(findings), List.of(), none);
        String finding = findings.length == 0 ? "" : findings[0];
        return Entry.of(new Entry.Episode(
                1,
                "registers",
                3,
                Collections.nCopies(6, "0s +1s kill n1"),
                none,
                conclusion,
                "",
                0,
                millis,
                0,
                none,
                none,
                finding,
                2,
                false,
                false,
                none,
                none,
                none,
                new Entry.Time(5, Map.of(), 0),
                null,
                results,
                strategy,
                none));
    }

    @Test
    void aFindingCountsForTheStrategyThatShowedItFirstAndFaultsOnlyWithAVerdict() {
        SearchRecord search = new SearchRecord();
        Stream.of(
                        episode("lag", "violated", 1_000, "stall"),
                        episode("chains", "violated", 2_000, "stall", "lost-writes"),
                        episode("chains", "unknown", 4_000))
                .forEach(entry -> search.add(entry, Path.of("")));

        assertEquals(
                List.of(
                        Map.entry("chains", new StrategyTotals.Totals(2, 1, 6_000, 12, 5, 2, 1)),
                        Map.entry("lag", new StrategyTotals.Totals(1, 1, 1_000, 6, 5, 2, 1))),
                List.copyOf(search.strategies().entrySet()));
    }

    @Test
    void theJournalOfAnEarlierReleaseOpensAndCountsForNoStrategy(@TempDir Path directory) throws IOException {
        Journal journal = Journal.create(directory, "a");
        journal.append(episode("lag", "expected", 1_000), new MaskedText(Secrets.NONE));
        String line = Files.readString(journal.file());
        Files.writeString(journal.file(), line.replace(",\"strategy\":\"lag\"", "") + line);

        SearchRecord search = SearchRecord.read(List.of(directory));

        assertEquals(2, search.episodes());
        assertEquals(Map.of("lag", new StrategyTotals.Totals(1, 1, 1_000, 6, 5, 2, 0)), search.strategies());
        String page = Files.readString(SearchPage.write(search, directory.resolve("report.html")));
        assertTrue(page.contains("<th scope=\"row\">lag</th>"), page);
    }
}
