package dev.minos.fault.ssh;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The implementations of the standard tools that a host may have. */
enum Toolset {
    /** The machine's own tools, which are GNU's on Debian. */
    GNU,
    /** The variable {@code MINOS_TEST_UUTILS} names their directory, if it is not that of Debian's package. */
    RUST,
    BUSYBOX;

    /** Links the tools into a directory, or skips the test if they are missing. */
    void linkInto(Path directory) throws IOException {
        Files.createDirectories(directory);
        if (this == RUST) {
            Path home = Path.of(System.getenv().getOrDefault("MINOS_TEST_UUTILS", "/usr/lib/cargo/bin/coreutils"));
            assumeTrue(Files.isDirectory(home), home + " is missing: apt-get install rust-coreutils");
            try (Stream<Path> tools = Files.list(home)) {
                for (Path tool : tools.toList()) {
                    Files.createSymbolicLink(directory.resolve(home.relativize(tool)), tool);
                }
            }
            // Hosts need an env that executes its command in place, and that of version 0.0.17 forks.
            if (forks(directory.resolve("env"))) {
                Files.delete(directory.resolve("env"));
            }
        } else if (this == BUSYBOX) {
            Optional<Path> busybox = Tools.find("busybox");
            assumeTrue(busybox.isPresent(), "busybox is missing: apt-get install busybox");
            for (String tool : Tools.run(List.of("busybox", "--list")).lines().toList()) {
                // Hosts need iproute2 itself.
                if (!List.of("ip", "tc").contains(tool)) {
                    Files.createSymbolicLink(directory.resolve(tool), busybox.orElseThrow());
                }
            }
        }
    }

    private static boolean forks(Path env) throws IOException {
        String pids = Tools.run(List.of("sh", "-c", "echo $$; exec \"$0\" sh -c 'echo $$'", env.toString()));
        return pids.lines().distinct().count() > 1;
    }
}
