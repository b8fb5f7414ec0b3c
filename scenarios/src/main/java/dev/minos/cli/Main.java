package dev.minos.cli;

import dev.minos.cli.internal.command.MaelstromArguments;
import dev.minos.cli.internal.command.Subcommands;
import dev.minos.cli.internal.support.Failure;
import dev.minos.scenario.MinosVersion;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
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
        // Numbers are read by programs, too.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        System.exit(execute(out, err, arguments));
    }

    /** Runs one command line and returns its exit code. */
    static int execute(PrintWriter out, PrintWriter err, String... typed) {
        String[] arguments = MaelstromArguments.translated(List.of(typed), note -> err.println("minos: " + note))
                .toArray(String[]::new);
        CommandLine line = Subcommands.addTo(new CommandLine(new Main()), List.of(arguments))
                .setOut(out)
                .setErr(err)
                .setUsageHelpAutoWidth(true)
                // An argument may be a value that begins so.
                .setExpandAtFiles(false)
                .setParameterExceptionHandler((exception, unused) -> wrongUsage(exception))
                .setExecutionExceptionHandler((exception, command, unused) -> {
                    Failure failure = Failure.of(exception);
                    command.getErr().println("minos: " + failure.sentence());
                    return failure.exitCode();
                });
        configureSubcommands(line);
        int code;
        try {
            code = line.execute(arguments);
        } catch (Error e) {
            // The JVM's own exit code for this would be 1, and 1 says that consistency was violated.
            Failure failure = Failure.of(e);
            err.println("minos: " + failure.sentence());
            code = failure.exitCode();
        }
        out.flush();
        err.flush();
        return code;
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
        String sentence = sentence(exception);
        command.getErr()
                .println("minos: " + sentence + " See '"
                        + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.USAGE;
    }

    private static String sentence(ParameterException exception) {
        String text = exception.getMessage() == null ? "Wrong usage" : exception.getMessage();
        if (exception instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().get(0);
            List<String> near = unmatched.getSuggestions();
            text = (word.startsWith("-") ? "There is no option '" : "'") + word + "'"
                    + (word.startsWith("-") ? "" : " is not expected here")
                    + (near.isEmpty() ? "" : "; did you mean '" + near.get(0) + "'?");
        } else if (exception instanceof MissingParameterException) {
            text = text.replace("Missing required", "Missing");
        }
        text = text.lines().findFirst().orElse(text).strip();
        return text.endsWith("?") || text.endsWith(".") || text.endsWith("…") ? text : text + ".";
    }
}
