package dev.minos.cli;

import dev.minos.JvmUnderTest;
import dev.minos.testing.Printed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The command in a process of its own, as a shell would start it. */
final class CommandProcess implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(120);

    private final Process process;
    private final Path output;

    private CommandProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** What it prints goes into a file of the directory. */
    static CommandProcess start(Path directory, String... words) throws IOException {
        return start(directory, Map.of(), words);
    }

    static CommandProcess start(Path directory, Map<String, String> environment, String... words) throws IOException {
        return start(directory, List.of(), environment, words);
    }

    /** @param wrapper a program that runs the command which follows it */
    static CommandProcess start(Path directory, List<String> wrapper, Map<String, String> environment, String... words)
            throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(JvmUnderTest.java());
        command.add(Main.class.getName());
        command.addAll(List.of(words));
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        return new CommandProcess(
                builder.redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start(),
                output);
    }

    Process process() {
        return process;
    }

    /** Its exit code; an error if it takes too long. */
    int exitCode() throws InterruptedException {
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running after " + PATIENCE.toSeconds() + " s: " + output());
        }
        return process.exitValue();
    }

    String output() {
        try {
            return Printed.withVerdicts(Files.readString(output));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
