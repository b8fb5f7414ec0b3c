package dev.minos.cli.bench.targets;

import dev.minos.cli.bench.targets.Ratio.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Times short commands as whole processes. They take turns with their peers, because a machine's speed drifts. One thread. */
public final class CommandTimes {
    private static final int SMALL_OPERATIONS = 80;
    private static final int SMALL_CLIENTS = 4;

    private final Launcher minos;
    private final Path directory;
    private final List<Timed> commands = new ArrayList<>();

    private final List<Supplier<String>> comparisons = new ArrayList<>();

    private record Timed(
            Launcher launcher, List<String> arguments, Path directory, int exitCode, List<Double> millis) {}

    /** @param directory gets the inputs and outputs */
    public CommandTimes(Launcher minos, Path directory) {
        this.minos = minos;
        this.directory = directory.toAbsolutePath();
    }

    /** Where Porcupine's test program reads its etcd logs. */
    public static Path etcdLogs(Path porcupine) {
        return porcupine.toAbsolutePath().resolveSibling("test_data/jepsen");
    }

    /** Adds a row for each linearizable history, which {@code peer} checks too. */
    public void compare(List<Path> histories, Path peer) {
        Launcher other = new Launcher(List.of(peer.toAbsolutePath().toString()));
        for (Path history : histories) {
            String file = history.toAbsolutePath().toString();
            Timed ours = add(minos, directory, 0, "check", file);
            Timed theirs = add(other, directory, 0, file);
            comparisons.add(() -> row(
                    "check: " + history.getFileName(), ours, String.valueOf(peer.getFileName()), theirs, Target.NONE));
        }
    }

    /**
     * A Markdown table.
     *
     * @param endpoint of a node that is ready
     * @param porcupine its test program
     */
    public List<String> measure(String endpoint, @Nullable Path porcupine, int rounds)
            throws IOException, InterruptedException {
        Timed empty = add(EmptyProgram.in(directory), directory, 0);
        Timed version = add(minos, directory, 0, "--version");
        Timed small = add(minos, directory, 0, "check", smallHistory().toString());
        Timed get = add(minos, directory, 0, "kv", "get", "k", "--endpoint", endpoint);
        minos.run(List.of("kv", "put", "k", "v", "--endpoint", endpoint), directory.resolve("put.log"));
        Timed logs = null;
        Timed peer = null;
        if (porcupine != null) {
            Path program = porcupine.toAbsolutePath();
            logs = add(minos, directory, 1, "check", etcdLogs(program).toString());
            peer = add(
                    new Launcher(List.of(program.toString())),
                    program.resolveSibling("."),
                    0,
                    "-test.run",
                    "TestEtcdJepsen");
        }
        // Round 0 fills the page cache, and creates the class archives of a new installation.
        for (int round = 0; round <= rounds; round++) {
            for (Timed command : commands) {
                double millis = time(command);
                if (round > 0) {
                    command.millis.add(millis);
                }
            }
        }
        List<String> lines = new ArrayList<>(Ratio.HEADER.lines().toList());
        if (logs != null && peer != null) {
            lines.add(row("check: Porcupine's etcd logs", logs, "Porcupine", peer, Target.atMost(1)));
        }
        comparisons.forEach(comparison -> lines.add(comparison.get()));
        lines.add(row(
                "check: " + SMALL_OPERATIONS + " operations", small, "empty Java program", empty, Target.atMost(3)));
        lines.add(row("--version", version, "empty Java program", empty, Target.atMost(2)));
        lines.add(row("kv get", get, "empty Java program", empty, Target.atMost(4)));
        if (porcupine == null) {
            lines.add("Name Porcupine's test program with --porcupine to compare a check of its etcd logs.");
        }
        return lines;
    }

    private Timed add(Launcher launcher, Path workingDirectory, int exitCode, String... arguments) {
        Timed command = new Timed(launcher, List.of(arguments), workingDirectory, exitCode, new ArrayList<>());
        commands.add(command);
        return command;
    }

    /** A command that fails may fail quickly, so its time must not count. */
    private double time(Timed command) throws IOException, InterruptedException {
        Path log = directory.resolve("output.log");
        Launcher.Exit exit = command.launcher.run(command.arguments, command.directory, log);
        if (exit.code() != command.exitCode) {
            throw command.launcher.failure(command.arguments, exit.code(), log);
        }
        return exit.wallTime().toNanos() / 1e6;
    }

    private static String row(String name, Timed ours, String peerName, Timed peer, Target target) {
        return new Ratio(name, "%,.0f ms", new Spread(ours.millis), peerName, new Spread(peer.millis), target).row();
    }

    /** As long as one of the etcd logs. Its writes overlap and repeat values, so it needs the search. */
    private Path smallHistory() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int batch = 0; batch < SMALL_OPERATIONS / SMALL_CLIENTS; batch++) {
            for (String type : List.of("invoke", "ok")) {
                for (int client = 0; client < SMALL_CLIENTS; client++) {
                    boolean reads = client % 2 == 1;
                    lines.add("{:process " + client + ", :type :" + type + ", :f :" + (reads ? "read" : "write")
                            + ", :value " + (reads && type.equals("invoke") ? "nil" : (batch + client / 2) % 5) + "}");
                }
            }
        }
        return Files.write(directory.resolve("small.edn"), lines);
    }
}
