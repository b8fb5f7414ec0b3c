package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.cli.support.Narration;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Compares the whole output of a command with its file, which {@code -Dminos.regenerate=true} rewrites. */
public final class Transcript {
    private static final Path FILES = Path.of("src/test/resources/terminal");

    private final Path directory;
    private final StringWriter printed = new StringWriter();
    private final Narration narration;

    /** Unpacks the runs that a release has recorded into the directory. */
    public Transcript(Path directory) throws IOException {
        this.directory = directory;
        try (FileSystem zip = FileSystems.newFileSystem(StoredFilesIT.RECORDS.resolve("0.9.0/stored.zip"));
                Stream<Path> files = Files.walk(zip.getPath("runs"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.toString()));
            }
        }
        CommandLine command =
                new CommandLine(CommandLine.Model.CommandSpec.create()).setOut(new PrintWriter(printed, true));
        narration = new Narration(command, Secrets.NONE, false);
    }

    public Narration narration() {
        return narration;
    }

    public Path runs() {
        return directory.resolve("runs");
    }

    public void assertIs(String name) throws IOException {
        assertIs(name, printed.toString().replace(directory + "/", ""));
    }

    static void assertIs(String name, String output) throws IOException {
        Path file = FILES.resolve(name + ".txt");
        if (Boolean.getBoolean("minos.regenerate")) {
            Files.writeString(file, output);
        }
        assertEquals(
                Files.readString(file), output, "If the change is intended, run the test with -Dminos.regenerate=true");
    }
}
