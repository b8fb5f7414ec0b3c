package dev.minos.cli;

import dev.minos.cli.internal.command.HelpLayout;
import dev.minos.cli.internal.command.MaelstromArguments;
import dev.minos.cli.internal.command.PlainKv;
import dev.minos.cli.internal.command.Subcommands;
import dev.minos.cli.internal.support.CommandLogging;
import dev.minos.cli.internal.support.Failure;
import dev.minos.cli.internal.support.LinuxCommands;
import dev.minos.cli.internal.support.PlainArguments;
import dev.minos.cli.internal.support.PlainCommand;
import dev.minos.scenario.MinosVersion;
import dev.minos.yaml.internal.Suggestion;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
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
            // Failure may be among the classes that cannot be loaded.
            System.err.println("minos: Java cannot start Minos; check its jars and memory: " + e);
            System.exit(ExitCode.TESTBED);
        }
    }

    private static void executeAndExit(String[] arguments) {
        CommandLogging.install();
        // Numbers are read by programs, too.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        PlainCommand plain = plain(arguments);
        int code = execute(plain, out, err, arguments);
        if (plain != null) { // other commands may have shutdown hooks that send requests
            stopHttpClients();
        }
        System.exit(code);
    }

    /**
     * The JVM waits 300 ms at its exit for a thread in a system call. The JDK's HTTP client has one, and before Java 21 only
     * an interrupt ends it.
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
        return execute(plain(typed), out, err, typed);
    }

    private static int execute(@Nullable PlainCommand plain, PrintWriter out, PrintWriter err, String[] typed) {
        int code;
        try {
            code = plain == null ? parseAndExecute(out, err, typed) : plain.run(out, err);
        } catch (Exception | Error e) {
            // The JVM's own exit code for this would be 1, and 1 says that consistency was violated.
            code = failed(e, err);
        }
        out.flush();
        err.flush();
        return code;
    }

    /** Null if picocli must read the command line. */
    private static @Nullable PlainCommand plain(String... words) {
        switch (words.length == 0 ? "" : words[0]) {
            case "--version":
                // The manifest has been read already, whereas looking for a resource searches the JDK's modules.
                String version = Main.class.getPackage().getImplementationVersion();
                return words.length > 1 || version == null
                        ? null
                        : (out, err) -> {
                            out.println("minos " + version);
                            return ExitCode.AS_EXPECTED;
                        };
            case "check":
                CheckCommand check = CheckCommand.of(new PlainArguments(words));
                return check == null ? null : check::call;
            case "kv":
                return PlainKv.of(words);
            default:
                return null;
        }
    }

    private static int failed(Throwable exception, PrintWriter err) {
        Failure failure = Failure.of(exception);
        err.println("minos: " + failure.sentence());
        return failure.exitCode();
    }

    private static int parseAndExecute(PrintWriter out, PrintWriter err, String... typed) {
        String[] arguments = MaelstromArguments.translated(List.of(typed), note -> err.println("minos: " + note))
                .toArray(String[]::new);
        CommandLine line = Subcommands.addTo(new CommandLine(new Main()), List.of(arguments))
                .setOut(out)
                .setErr(err)
                .setUsageHelpAutoWidth(true)
                // An argument may be a value that begins so.
                .setExpandAtFiles(false)
                .setExecutionStrategy(Main::executeIfSupported)
                .setParameterExceptionHandler((exception, unused) -> wrongUsage(exception))
                .setExecutionExceptionHandler((exception, command, unused) -> failed(exception, command.getErr()));
        configureSubcommands(line);
        HelpLayout.install(line);
        if (arguments.length == 0) {
            line.usage(err);
            return ExitCode.USAGE;
        }
        return line.execute(arguments);
    }

    private static int executeIfSupported(CommandLine.ParseResult parsed) {
        String command = LinuxCommands.workHere() ? null : LinuxCommands.in(parsed);
        if (command == null) {
            return new CommandLine.RunLast().execute(parsed);
        }
        parsed.commandSpec().commandLine().getErr().println("minos: " + LinuxCommands.refusal(command));
        return ExitCode.TESTBED;
    }

    private static void configureSubcommands(CommandLine command) {
        command.getSubcommands().forEach((name, line) -> {
            line.getCommandSpec().version(command.getCommandSpec().version());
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

    /** The first line of a complaint about the usage of a command, and where to read more. */
    static String withAdvice(String complaint, String command) {
        String text = complaint.lines().findFirst().orElse(complaint).strip();
        boolean ends = text.endsWith("?") || text.endsWith(".") || text.endsWith("…");
        return text + (ends ? "" : ".") + " See '" + command + " --help'.";
    }
}
