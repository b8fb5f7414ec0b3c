package dev.minos.cli.bench.targets;

import dev.minos.cli.support.UsageException;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts some build's {@code minos} command, or a peer, as a process of its own, so that each run starts cold, as a user's does. */
public record Launcher(List<String> command) {

    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final Duration CLEAN_UP = Duration.ofSeconds(15);
    /** Higher exit codes mean that there is no verdict. */
    private static final int LAST_VERDICT = 2;

    private static final int TOLD_LINES = 5;

    /** How a command ended. */
    record Exit(int code, Duration wallTime) {}

    public Launcher {
        command = List.copyOf(command);
    }

    /** This build, with the JVM options of this process. */
    public static Launcher own(String mainClass) {
        List<String> command = new ArrayList<>();
        command.add(Tools.java());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
        return new Launcher(command);
    }

    /** @param directory a source tree or an unpacked distribution */
    public static Launcher in(Path directory) {
        return Stream.of(directory.resolve("minos"), directory.resolve("bin/minos"))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .map(file -> new Launcher(List.of(file.toAbsolutePath().toString())))
                .findFirst()
                .orElseThrow(() -> new UsageException("--against: " + directory
                        + " has neither minos nor bin/minos. Name a source tree or an unpacked distribution."));
    }

    /** @throws IOException when the command ends without a verdict, with the end of its output */
    Exit run(List<String> arguments, Path log) throws IOException, InterruptedException {
        return run(arguments, Path.of("."), log);
    }

    Exit run(List<String> arguments, Path workingDirectory, Path log) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(command);
        words.addAll(arguments);
        long began = System.nanoTime();
        Process process = new ProcessBuilder(words)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Thread hook = new Thread(() -> Commands.stop(process, CLEAN_UP), "minos-bench-child");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            if (!Commands.awaitOrStop(process, TIMEOUT, CLEAN_UP)) {
                throw new IOException(name(arguments) + " did not finish within " + TIMEOUT.toMinutes() + " minutes.");
            }
        } finally {
            Threads.removeHook(hook);
        }
        if (process.exitValue() > LAST_VERDICT) {
            throw failure(arguments, process.exitValue(), log);
        }
        return new Exit(process.exitValue(), Duration.ofNanos(System.nanoTime() - began));
    }

    IOException failure(List<String> arguments, int code, Path log) throws IOException {
        return new IOException(name(arguments) + " exited with code " + code + ":\n" + tail(log));
    }

    private String name(List<String> arguments) {
        Object program = command.size() == 1 ? Path.of(command.get(0)).getFileName() : "minos";
        return "'" + program + " " + String.join(" ", arguments) + "'";
    }

    private static String tail(Path log) throws IOException {
        List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .lines()
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size()));
    }
}
