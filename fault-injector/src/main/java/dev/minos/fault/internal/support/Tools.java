package dev.minos.fault.internal.support;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds executables on this machine and runs them to completion. */
public final class Tools {
    private static final String SYSTEM_DIRECTORIES = "/usr/sbin:/sbin:/usr/bin:/bin";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Tools() {}

    /** Returns the path of the program of the running JVM. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Where a program is; the system's own directories are searched after {@code PATH}. */
    public static Optional<Path> find(String program) {
        String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + SYSTEM_DIRECTORIES;
        for (String directory : path.split(File.pathSeparator, -1)) {
            Path candidate = Path.of(directory.isEmpty() ? "." : directory, program);
            if (Files.isRegularFile(candidate) && Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /** Runs a command for at most 30 s; anything but exit code 0 is an {@link IOException} that quotes its output. */
    public static String run(List<String> command) throws IOException {
        Commands.Result result = Commands.runPiped(command, PATIENCE);
        if (result.code() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed: " + result.out());
        }
        return result.out();
    }
}
