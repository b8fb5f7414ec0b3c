package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.cli.check.SampleHistories;
import dev.minos.cli.support.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small files are checked ahead of their turn, on all cores. That must not show in the results. */
final class CheckManyFilesTest {
    @TempDir
    Path directory;

    private final Set<Integer> codes = new TreeSet<>();

    private List<String> check(List<String> files) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text);
        codes.add(Main.execute(
                both,
                both,
                Stream.concat(Stream.of("check", "--json"), files.stream()).toArray(String[]::new)));
        return text.toString()
                .replaceAll("(\"\\w*[mM]illis\"):[\\d.E-]+", "$1")
                .lines()
                .toList();
    }

    @Test
    void filesGetTheResultsThatTheyGetAloneInTheirOrder() throws IOException {
        List<String> files = new ArrayList<>();
        for (int copy = 0; copy < 4; copy++) {
            Path samples = SampleHistories.writeTo(directory.resolve("copy" + copy));
            String valid = Files.readString(samples.resolve("1.log"));
            Files.writeString(samples.resolve("2-damaged.log"), valid + "{\"type\":\n" + valid);
            if (copy == 2) {
                Files.writeString(samples.resolve("4-large.log"), valid.repeat(6000));
            }
            try (Stream<Path> written = Files.list(samples)) {
                written.sorted().map(Path::toString).forEach(files::add);
            }
        }
        List<String> alone = new ArrayList<>();
        files.forEach(file -> alone.addAll(check(List.of(file))));
        assertEquals(Set.of(0, 1, ExitCode.UNREADABLE_INPUT), codes);

        alone.add("note: each file was checked separately; files of one run need --join");
        assertEquals(alone, check(files));
    }
}
