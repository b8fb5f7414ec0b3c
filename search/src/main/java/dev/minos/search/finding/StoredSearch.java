package dev.minos.search.finding;

import dev.minos.report.internal.server.ListedSearch;
import dev.minos.report.internal.server.RunsIndex;
import dev.minos.scenario.internal.judge.stored.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A search as {@code minos serve} shows it. */
public record StoredSearch(Path directory) implements ListedSearch {
    public static Optional<ListedSearch> at(Path directory) {
        return Journal.isSearch(directory) ? Optional.of(new StoredSearch(directory)) : Optional.empty();
    }

    @Override
    public RunsIndex.Entry entry(String path) throws IOException {
        SearchRecord all = read();
        Optional<Entry.Start> latest = all.starts().stream().reduce((earlier, later) -> later);
        return new RunsIndex.Entry(
                path,
                "search",
                latest.map(Entry.Start::system).orElse(""),
                latest.map(Entry.Start::started).orElse(""),
                all.conclusion(),
                all.standing().word(all.conclusion()),
                List.of(),
                all.sentence(),
                -1,
                -1);
    }

    @Override
    public Standing standing() throws IOException {
        return read().standing();
    }

    @Override
    public String html() throws IOException {
        return new SearchPage(read(), directory).html();
    }

    private SearchRecord read() throws IOException {
        return SearchRecord.read(List.of(directory));
    }
}
