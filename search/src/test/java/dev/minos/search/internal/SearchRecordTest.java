package dev.minos.search.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SearchRecordTest {
    private static SearchRecord withoutVerdicts(String... reasons) {
        SearchRecord search = new SearchRecord();
        for (String reason : reasons) {
            Entry.Episode episode = new Entry.Episode(
                    1, "registers", 3, List.of(), List.of(), "unknown", reason, 0, 0, 0, List.of(), List.of(), "", 0);
            search.add(Entry.of(episode), Path.of(""));
        }
        return search;
    }

    @Test
    void reasonsOfOneKindAreCountedTogetherAndKeepTheirNumbers() {
        String healing = "'kill n2' failed: healing could not be verified. Writes by mode: w1: 0 of 27 lost.";
        String few = "Only 3 writes succeeded in the whole run.";
        SearchRecord search = withoutVerdicts(
                healing, few, "Only 0 writes succeeded in the whole run; no write succeeded while faults were active.");
        assertEquals(List.of(Map.entry(few, 2L), Map.entry(healing, 1L)), search.reasons());
    }
}
