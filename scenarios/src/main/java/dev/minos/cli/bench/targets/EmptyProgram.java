package dev.minos.cli.bench.targets;

import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A Java program that does nothing: the least that a command can cost on this JVM. */
final class EmptyProgram {
    private EmptyProgram() {}

    public static void main(String[] arguments) {
        // Only the JVM's start and exit are timed.
    }

    /** Copies the class into the directory, so that the JVM opens no jar. */
    static Launcher in(Path directory) throws IOException {
        String name = EmptyProgram.class.getName();
        String resource = name.replace('.', '/') + ".class";
        Path file = directory.resolve(resource);
        Files.createDirectories(file.getParent());
        try (InputStream bytes = Objects.requireNonNull(EmptyProgram.class.getResourceAsStream("/" + resource))) {
            Files.copy(bytes, file);
        }
        return new Launcher(List.of(Tools.java(), "-cp", directory.toString(), name));
    }
}
