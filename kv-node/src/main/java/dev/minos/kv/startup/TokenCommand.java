package dev.minos.kv.startup;

import dev.minos.kv.security.Tokens;
import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code minos node token}: makes a token for somebody, and the line of the token file that lets him in. */
@Command(
        name = "token",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Generate a token. Prints the token to standard error, and its line for the --tokens"
                + " file to standard output.")
public final class TokenCommand implements Callable<Integer> {
    @Option(names = "--name", paramLabel = "NAME", description = "Name of the token's owner. It may appear in logs.")
    private @Nullable String name;

    @Option(
            names = "--scopes",
            paramLabel = "SCOPES",
            defaultValue = "read",
            description = "Comma-separated scopes (read, write, admin), or none. Default: ${DEFAULT-VALUE}.")
    private String scopes = "";

    @Option(
            names = "--prefixes",
            paramLabel = "PREFIXES",
            description = "Comma-separated key prefixes, percent-encoded as in a URL. Default: all keys.")
    private @Nullable String prefixes;

    @Option(names = "--secret", description = "Print a secret for --node-token instead.")
    private boolean secret;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        CommandSpec command = Objects.requireNonNull(spec);
        PrintWriter out = command.commandLine().getOut();
        String token = Tokens.random();
        if (secret) {
            out.println(token);
            return ExitCode.OK.number();
        }
        if (name == null) {
            throw new ParameterException(command.commandLine(), "--name is missing");
        }
        String line = word("--name", name) + " " + HexFormat.of().formatHex(Tokens.hash(token)) + " "
                + word("--scopes", scopes) + (prefixes == null ? "" : " " + word("--prefixes", prefixes));
        String problem = Tokens.problem(line);
        if (problem != null) {
            throw new ParameterException(command.commandLine(), problem);
        }
        out.println(line);
        out.flush();
        command.commandLine().getErr().println(token);
        return ExitCode.OK.number();
    }

    /** A value that is not exactly one word would move the others to another column of the line. */
    private String word(String option, String value) {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        if (!value.matches("\\S+")) {
            throw new ParameterException(line, option + " must not be empty or contain white space");
        }
        if (value.indexOf('\uFFFD') >= 0) {
            throw new ParameterException(line, option + " is not valid UTF-8");
        }
        return value;
    }
}
