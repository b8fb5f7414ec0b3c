package dev.minos.cli.bench;

import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A directory for the nodes of one measurement. It is removed when that is closed, or ended with Ctrl-C or SIGTERM. */
final class BenchDirectory implements AutoCloseable {
    /** For nodes that still write while they are killed. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Path path;
    private final Thread hook = new Thread(this::removePatiently, "minos-bench-directory");

    private BenchDirectory(Path path) {
        this.path = path;
    }

    static BenchDirectory below(Path parent) throws IOException {
        BenchDirectory directory = new BenchDirectory(Files.createTempDirectory(parent, "minos-bench-"));
        Runtime.getRuntime().addShutdownHook(directory.hook);
        return directory;
    }

    Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        if (Threads.removeHook(hook)) {
            Trees.remove(path);
        }
    }

    private void removePatiently() {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (Files.exists(path) && System.nanoTime() < end) {
            try {
                Trees.remove(path);
            } catch (IOException inUse) {
                Thread.onSpinWait();
            }
        }
    }
}
