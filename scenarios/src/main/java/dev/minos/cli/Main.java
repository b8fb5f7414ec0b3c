package dev.minos.cli;

import dev.minos.cli.check.CheckCommand;
import dev.minos.cli.command.HelpLayout;
import dev.minos.cli.command.MaelstromArguments;
import dev.minos.cli.command.Subcommands;
import dev.minos.cli.support.CommandLogging;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Failure;
import dev.minos.cli.support.LinuxCommands;
import dev.minos.scenario.internal.record.MinosVersion;
import dev.minos.yaml.internal.Suggestion;
import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code minos} command. Every error gives one sentence and an exit code of {@link ExitCode}. */
@Command(
        name = "minos",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        description = "Inject faults into a replicated key-value store and check what its clients observed.",
        synopsisSubcommandLabel = "COMMAND")
public final class Main implements Runnable {
    /**
     * The subcommands of {@code kv} that have no shutdown hook that sends a request, so their HTTP client can be
     * stopped early.
     */
    private static final Set<String> ONE_REQUEST = Set.of("get", "put", "delete", "cas");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"minos " + MinosVersion.current()};
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name a command: run, list, check, …");
    }

    public static void main(String[] arguments) {
        try {
            executeAndExit(arguments);
        } catch (LinkageError | VirtualMachineError e) {
            // The class Failure is not used here, because it may be among the classes that cannot be loaded.
            System.err.println("minos: Java cannot start Minos; check its jars and memory: " + e);
            System.exit(ExitCode.TESTBED);
        }
    }

    private static void executeAndExit(String[] arguments) {
        CommandLogging.install();
        // Picocli would open every jar in search of Groovy, which takes a fifth of a short command's time.
        System.setProperty("picocli.disable.closures", "true");
        // Numbers are formatted the same in every locale, because programs read them too.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        // Print the version from the manifest, which is read already. Building picocli's model takes longer than the
        // rest of the start.
        String version = Main.class.getPackage().getImplementationVersion();
        if (version != null && List.of(arguments).equals(List.of("--version"))) {
            out.println("minos " + version);
            return;
        }
        int code = execute(out, err, arguments);
        if (arguments.length > 1 && arguments[0].equals("kv") && ONE_REQUEST.contains(arguments[1])) {
            stopHttpClients();
        }
        System.exit(code);
    }

    /**
     * Interrupts the selector threads of the JDK's HTTP clients. At its exit, the JVM waits 300 ms for a thread in a
     * system call, and before Java 21 only an interrupt ends these threads.
     */
    private static void stopHttpClients() {
        Thread[] threads = new Thread[Thread.activeCount()];
        for (int i = Thread.enumerate(threads) - 1; i >= 0; i--) {
            if (threads[i].getName().endsWith("-SelectorManager")) {
                threads[i].interrupt();
            }
        }
    }

    /** Runs one command line and returns its exit code. */
    static int execute(PrintWriter out, PrintWriter err, String... typed) {
        int code;
        try {
            List<Path> histories = onlyHistories(typed);
            code = histories.isEmpty()
                    ? parseAndExecute(out, err, typed)
                    : CheckCommand.withDefaults(histories, out, err);
        } catch (Exception | Error e) {
            // The JVM's own exit code for an uncaught exception is 1, which in Minos means a consistency violation.
            code = failed(e, err);
        }
        out.flush();
        err.flush();
        return code;
    }

    /**
     * Returns the paths of a {@code check} command without options, or else none. Such a command bypasses picocli,
     * which would take half the time of a short check.
     */
    private static List<Path> onlyHistories(String... typed) {
        List<Path> paths = new ArrayList<>();
        for (int i = 1; i < typed.length && typed[0].equals("check"); i++) {
            if (typed[i].startsWith("-") || !new File(typed[i]).exists()) {
                return List.of();
            }
            paths.add(Path.of(typed[i]));
        }
        return paths;
    }

    private static int failed(Throwable exception, PrintWriter err) {
        Failure failure = Failure.of(exception);
        err.println("minos: " + failure.sentence());
        return failure.exitCode();
    }

    private static int parseAndExecute(PrintWriter out, PrintWriter err, String... typed) {
        String[] arguments = MaelstromArguments.translated(List.of(typed), note -> err.println("minos: " + note))
                .toArray(String[]::new);
        Execution execution = new Execution();
        CommandLine line = Subcommands.addTo(new CommandLine(new Main()), List.of(arguments))
                .setOut(out)
                .setErr(err)
                .setUsageHelpAutoWidth(true)
                // An argument that begins with @ may be a value, and must not be read as a file of arguments.
                .setExpandAtFiles(false)
                .setExecutionStrategy(execution)
                .setParameterExceptionHandler(execution)
                .setExecutionExceptionHandler(execution);
        configureSubcommands(line);
        HelpLayout.install(line);
        if (arguments.length == 0) {
            line.usage(err);
            return ExitCode.USAGE;
        }
        return line.execute(arguments);
    }

    /**
     * Executes a command and handles its errors. It is a class because a lambda would keep picocli's interface out of
     * the class archive.
     */
    private static final class Execution
            implements IExecutionStrategy, IParameterExceptionHandler, IExecutionExceptionHandler {
        @Override
        public int execute(ParseResult parsed) {
            String command = LinuxCommands.workHere() ? null : LinuxCommands.in(parsed);
            if (command == null) {
                return new CommandLine.RunLast().execute(parsed);
            }
            parsed.commandSpec().commandLine().getErr().println("minos: " + LinuxCommands.refusal(command));
            return ExitCode.TESTBED;
        }

        @Override
        public int handleParseException(ParameterException exception, String[] arguments) {
            return wrongUsage(exception);
        }

        @Override
        public int handleExecutionException(Exception exception, CommandLine command, ParseResult parsed) {
            return failed(exception, command.getErr());
        }
    }

    private static void configureSubcommands(CommandLine command) {
        command.getSubcommands().forEach((name, line) -> {
            if (line.getCommandSpec().versionProvider() == null) {
                line.getCommandSpec().versionProvider(new Version());
            }
            if (name.equals("fault")) {
                // In 'minos fault clock n3 -5s' the last word is not an option.
                line.setStopAtPositional(true);
            }
            if (name.equals("maelstrom")) {
                // As in Maelstrom, the last value counts.
                line.setOverwrittenOptionsAllowed(true);
            }
            configureSubcommands(line);
        });
    }

    private static int wrongUsage(ParameterException exception) {
        CommandLine command = exception.getCommandLine();
        command.getErr()
                .println("minos: "
                        + withAdvice(
                                sentence(exception), command.getCommandSpec().qualifiedName()));
        return ExitCode.USAGE;
    }

    private static String sentence(ParameterException exception) {
        String text = exception.getMessage() == null ? "Wrong usage" : exception.getMessage();
        if (exception instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().get(0);
            Set<String> commands =
                    exception.getCommandLine().getHelp().subcommands().keySet();
            List<String> near = word.equals("set") && commands.contains("put")
                    ? List.of("kv put")
                    : Suggestion.closest(word, word.startsWith("-") ? Set.of() : commands)
                            .map(List::of)
                            // A method reference to picocli's exception would keep it out of the class archive.
                            .orElse(unmatched.getSuggestions());
            text = (word.startsWith("-") ? "There is no option '" : "'") + word + "'"
                    + (word.startsWith("-") ? "" : " is not expected here")
                    + (near.isEmpty() ? "" : "; did you mean '" + near.get(0) + "'?");
        } else if (exception instanceof MissingParameterException) {
            text = text.replace("Missing required", "Missing");
        }
        return text;
    }

    /** Returns the first line of a usage error, followed by a pointer to the command's help. */
    private static String withAdvice(String complaint, String command) {
        String text = complaint.lines().findFirst().orElse(complaint).strip();
        boolean ends = text.endsWith("?") || text.endsWith(".") || text.endsWith("…");
        return text + (ends ? "" : ".") + " See '" + command + " --help'.";
    }
}
