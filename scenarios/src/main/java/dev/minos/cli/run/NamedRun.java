package dev.minos.cli.run;

import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A mixin for commands that repeat a recorded run. It chooses the system on which the run is repeated. */
final class NamedRun {
    private static final Pattern SYSTEM_FILE = Pattern.compile("--system[= ]((?:(?! --).)+?\\.(?i:ya?ml))(?=\\s|$)");

    private static final Pattern BELOW_HERE = Pattern.compile("\\{here}/([^\\s'\",:;\\]{}*]+)(?![^\\s'\",:;\\]}])");

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            description = "System file, class or name, such as that of a fixed build. Default: the copy in RUN.")
    private @Nullable String system;

    @Nullable
    String system() {
        return system;
    }

    Place place(RunDirectory run, ComposeOptions compose, PrintWriter terminal) throws IOException {
        if (system == null) {
            String here = directoryOfFiles(run, terminal);
            if (here == null) {
                return Places.ofRun(run, compose.choice());
            }
            String text = Files.readString(run.system()).replace("{here}", here);
            return Places.ofRun(run, Places.of(SystemFile.parse(run.system().toString(), text)), compose.choice());
        }
        Place place = Places.ofRun(run, Places.of(system), compose.choice());
        place.read(run.scenario()); // Reports a read mode that this system lacks.
        return place;
    }

    /**
     * Prints a notice if the system file that the run's command named differs from the run's copy, which is about to be
     * used.
     */
    void noteChange(RecordedFailure failure, Place place, PrintWriter terminal) throws IOException {
        RunDirectory run = failure.run().files();
        Matcher named = SYSTEM_FILE.matcher(failure.commands());
        if (system == null && named.find() && new File(named.group(1)).isFile() && Files.exists(run.system())) {
            Path file = Path.of(named.group(1));
            SystemDescription used = place.store().description();
            boolean isMasked = used != null && !used.copy().equals(used.text());
            if (!isMasked && Files.isReadable(file) && Files.mismatch(file, run.system()) >= 0) {
                terminal.println("system   " + file
                        + " differs from the run's copy, which is used. To use it instead, add --system "
                        + ReplayLine.word(file));
            }
        }
    }

    /**
     * Returns the directory in which the run was made, if only that has the files which its system file names below
     * {@code {here}}, and otherwise null.
     */
    private static @Nullable String directoryOfFiles(RunDirectory run, PrintWriter terminal) throws IOException {
        String then = RunInfo.read(run.path()).directory();
        if (!Files.exists(run.system()) || then.equals(System.getProperty("user.dir"))) {
            return null;
        }
        for (String path : BELOW_HERE
                .matcher(Files.readString(run.system()))
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList()) {
            if (new File(path).exists()) {
                continue;
            }
            if (!then.isEmpty() && new File(then, path).exists()) {
                return then;
            }
            // This is only a notice, because the store may be meant to create the file.
            terminal.println(
                    "warning: the run's system file names {here}/" + path + ", which is not in the working directory");
        }
        return null;
    }
}
