package dev.minos.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.scenario.internal.record.MaskedFiles;
import dev.minos.system.internal.host.LocalHosts;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testbed.minos.Build;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Masks what a killed Minos has left. A shell keeps the secrets in its memory, and waits on a pipe that only Minos holds. If
 * the pipe ends before the shell is dismissed, the shell passes the secrets to a JVM that runs {@link #main}.
 */
public final class SecretGuard {
    private static final String SCRIPT = """
            trap '' HUP INT QUIT TERM
            IFS= read -r secrets && ! read -r dismissed && printf '%s\\n' "$secrets" | "$@"
            """;
    /** A directory of runs lies at most so deep below {@code --out}. */
    private static final int DEPTH = 2;
    /** The time for the killed processes to end. A lock that outlasts it belongs to another command. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final ObjectMapper JSON = new ObjectMapper();

    private SecretGuard() {}

    /**
     * Guards every directory of a {@link Masking} in or below {@code root}. Closing the result dismisses the guard. Inside
     * namespaces, a guard would be killed with Minos, so the command that has entered them keeps it.
     */
    public static Closeable start(Secrets secrets, Path root) throws IOException {
        if (secrets.isEmpty() || NamespaceTestbed.inside()) {
            return () -> {};
        }
        List<String> shell = List.of("/bin/sh", "-c", SCRIPT, "minos-guard");
        List<String> masker = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                Build.own().classPath(),
                SecretGuard.class.getName(),
                root.toAbsolutePath().toString());
        OutputStream pipe = new ProcessBuilder(Commands.detached(Commands.concat(shell, masker)))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .getOutputStream();
        pipe.write((JSON.writeValueAsString(secrets.contents()) + "\n").getBytes(UTF_8));
        pipe.flush();
        return () -> {
            try (pipe) {
                pipe.write('\n');
            } catch (IOException alreadyGone) {
                // A guard that was killed needs no dismissal.
            }
        };
    }

    /** Takes the root as its argument, and the secrets on standard input. */
    public static void main(String[] arguments) throws IOException {
        MaskedFiles masked = new MaskedFiles(new Secrets(JSON.readValue(System.in, Secrets.Contents.class)));
        List<Path> left = new ArrayList<>();
        collect(Path.of(arguments[0]).toRealPath().toFile(), DEPTH, left);
        Waiting.until(
                () -> {
                    left.removeIf(directory -> !hasProcesses(directory) && maskIfAbandoned(directory, masked));
                    return left.isEmpty();
                },
                PATIENCE);
        // A process that is still there is no node, but for example a user's shell.
        left.forEach(directory -> maskIfAbandoned(directory, masked));
    }

    private static void collect(File directory, int depth, List<Path> marked) {
        if (new File(directory, Masking.LOCK).exists()) {
            marked.add(directory.toPath());
        } else if (depth > 0) {
            Stream.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]))
                    .filter(child -> !Files.isSymbolicLink(child.toPath()))
                    .forEach(child -> collect(child, depth - 1, marked));
        }
    }

    /** Nodes work in their own directories, and may write a secret until they have been killed. */
    private static boolean hasProcesses(Path directory) {
        return ProcessHandle.allProcesses().anyMatch(process -> {
            try {
                return Files.readSymbolicLink(Path.of("/proc/" + process.pid(), "cwd"))
                        .startsWith(directory);
            } catch (IOException goneOrForeign) {
                return false;
            }
        });
    }

    /** Returns false while the directory's command lives. The mark stays, because the directory may be of other secrets. */
    private static boolean maskIfAbandoned(Path directory, MaskedFiles masked) {
        try (FileChannel lock = FileChannel.open(directory.resolve(Masking.LOCK), WRITE)) {
            if (lock.tryLock() == null) {
                return false;
            }
            List<String> told = new ArrayList<>();
            masked.maskAll(directory, told::add);
            LocalHosts.deleteConfigurations(directory, told::add);
            if (!told.isEmpty()) {
                Files.write(directory.resolve("masked.txt"), told, CREATE, APPEND);
            }
            return true;
        } catch (IOException maskedByItsCommandOrForeign) {
            return true;
        }
    }
}
