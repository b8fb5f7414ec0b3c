package dev.minos.cli.support;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** A mixin of the commands that write runs. */
public final class OutOption {
    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the runs. Default: runs.")
    private Path path = Path.of("runs");

    public Path path() {
        return path;
    }
}
