package dev.minos.cli.search;

import dev.minos.cli.Transcript;
import dev.minos.search.finding.SearchRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints the end of recorded searches. */
final class SearchTerminalTest {
    @ParameterizedTest
    @ValueSource(strings = {"search", "sweep"})
    void aSearch(String name, @TempDir Path directory) throws IOException {
        Transcript transcript = new Transcript(directory);
        Path home = transcript.runs().resolve(name);
        SearchRecord search = SearchRecord.read(List.of(home));
        SearchTerminal terminal = new SearchTerminal(transcript.narration(), Duration.ZERO);

        terminal.conclude(search, search, home.resolve("report.html"), Path.of("known-findings.yaml"));
        terminal.result(search);

        transcript.assertIs(name);
    }
}
