package dev.minos.cli.internal.run;

import dev.minos.cli.UsageException;
import dev.minos.scenario.Replay;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.result.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The run that somebody named on the command line, to be done again. */
final class NamedRun {
    private NamedRun() {}

    static Replay of(Path run) throws IOException {
        if (!Files.isDirectory(run)) {
            throw new UsageException("There is no run " + run + ".");
        }
        if (!Replay.isRun(run)) {
            throw new UsageException(run + " is not the directory of a single run." + inside(run));
        }
        RunFiles.lines(new RunDirectory(run).faults()); // Reports a damaged line as unreadable input, with its number.
        return Replay.of(new RunDirectory(run));
    }

    /** The runs of a suite, for those who named the suite. */
    private static String inside(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> runs = entries.filter(Replay::isRun)
                    .map(path -> path.getFileName().toString())
                    .sorted()
                    .toList();
            return runs.isEmpty() ? "" : " It contains " + String.join(", ", runs) + ".";
        }
    }
}
