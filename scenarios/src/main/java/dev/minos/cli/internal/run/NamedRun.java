package dev.minos.cli.internal.run;

import dev.minos.cli.UsageException;
import dev.minos.scenario.Replay;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.result.RunFiles;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.testbed.internal.Place;
import dev.minos.testbed.internal.Places;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The recorded run that a command repeats, and the system on which it does so; a mixin of commands. */
final class NamedRun {
    private static final Pattern SYSTEM_FILE = Pattern.compile("--system[= ]((?:(?! --).)+?\\.(?i:ya?ml))(?= |$)");

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            description = "System file, class or name, such as that of a fixed build. Default: the copy in RUN.")
    private @Nullable String system;

    @Nullable
    String system() {
        return system;
    }

    Place place(RunDirectory run, ComposeOptions compose) throws IOException {
        if (system == null) {
            return Places.ofRun(run, compose.files(), compose.nodes());
        }
        Place place = Places.ofRun(run, Places.of(system), compose.files(), compose.nodes());
        place.read(run.scenario()); // Reports a read mode that this system lacks.
        return place;
    }

    /** Says so if the file that the run's command named differs from the copy that is about to be used. */
    void noteChange(RunDirectory run, PrintWriter terminal) throws IOException {
        Matcher named =
                SYSTEM_FILE.matcher(RunFiles.object(run.run()).path("command").asText());
        if (system == null && named.find() && new File(named.group(1)).isFile() && Files.exists(run.system())) {
            Path file = Path.of(named.group(1));
            if (Files.isReadable(file) && Files.mismatch(file, run.system()) >= 0) {
                terminal.println("system   " + file
                        + " differs from the run's copy, which is used. To test your file, add --system "
                        + ReplayLine.word(file));
            }
        }
    }

    static Replay of(Path run) throws IOException {
        if (!Files.isDirectory(run)) {
            throw new UsageException("There is no run " + run + ".");
        }
        if (!Replay.isRun(run)) {
            throw new UsageException(run + " is not the directory of a single run." + inside(run));
        }
        RunFiles.lines(new RunDirectory(run).faults()); // Reports a damaged line as unreadable input, with its number.
        return Reproducer.aged(new RunDirectory(run));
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
