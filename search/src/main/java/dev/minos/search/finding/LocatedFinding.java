package dev.minos.search.finding;

import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** A finding, and the directory of the search that has its files. */
public record LocatedFinding(Entry.Finding finding, Path directory) {
    Path run() {
        return directory.resolve(finding.run());
    }

    /** Returns the run that its evidence comes from: its latest failed replay, or else its episode. */
    Path evidence() {
        return directory.resolve(evidenceName());
    }

    String evidenceName() {
        return finding.details().replay().isEmpty()
                ? finding.run()
                : finding.details().replay();
    }

    public Path summary() {
        return BugReport.fileOf(scenario());
    }

    public Path scenario() {
        return directory.resolve(finding.reproduction().scenario());
    }

    /** Returns whether the search still has this file. A name from a journal need not be a valid path here. */
    boolean has(String file) {
        return new File(directory.toFile(), file).exists();
    }

    /** Returns the command that runs the finding's scenario from where the files are now, as after a download. */
    String command() {
        String recorded = finding.reproduction().command();
        try {
            boolean isCurrent = recorded.contains(ReplayLine.command("run", scenario()));
            return isCurrent || !Files.exists(scenario()) ? recorded : ReplayLine.of(scenario(), run());
        } catch (IOException | InvalidPathException unreadable) {
            return recorded;
        }
    }
}
