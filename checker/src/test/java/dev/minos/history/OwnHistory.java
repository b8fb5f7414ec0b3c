package dev.minos.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One line of {@code src/test/resources/histories/INDEX.tsv}: a read mode of a history that Minos recorded. */
public record OwnHistory(Path file, String mode, String verdict, int operations, int indeterminate) {
    public static final Path DIRECTORY = Path.of("src", "test", "resources", "histories");

    public static List<OwnHistory> all() throws IOException {
        return Files.readAllLines(DIRECTORY.resolve("INDEX.tsv")).stream()
                .skip(1)
                .map(line -> line.split("\t"))
                .map(cells -> new OwnHistory(
                        DIRECTORY.resolve(cells[0]),
                        cells[1],
                        cells[2],
                        Integer.parseInt(cells[3]),
                        Integer.parseInt(cells[4])))
                .toList();
    }

    public boolean linearizable() {
        return verdict.equals("linearizable");
    }

    /** The writes, and the reads of this mode. */
    public History read() throws IOException {
        return Histories.read(file).withReadsOf(mode);
    }

    @Override
    public String toString() {
        return file.getFileName() + ", " + mode + " reads";
    }
}
