package dev.minos.cli.command;

import dev.minos.cli.init.ComposeDraft;
import dev.minos.cli.init.Template;
import dev.minos.cli.run.ComposeOptions;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code minos init}. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Write a commented template, and its JSON schema beside it. Never overwrites a file.")
final class InitCommand implements Runnable {
    private static final String FILE = "The file to write; .yaml is added if missing. Default: ${DEFAULT-VALUE}.";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name a template: system or scenario.");
    }

    @Command(mixinStandardHelpOptions = true, description = "Write a system file for your store, to fill in.")
    void system(
            @Parameters(paramLabel = "FILE", arity = "0..1", defaultValue = "my-system.yaml", description = FILE)
                    Path file,
            @Mixin ComposeOptions compose)
            throws IOException {
        if (compose.isGiven()) {
            ComposeDraft.write(file, compose.choice(), spec.commandLine().getOut());
        } else {
            Template.SYSTEM.write(file, spec.commandLine().getOut());
        }
    }

    @Command(mixinStandardHelpOptions = true, description = "Write a scenario that is ready to run.")
    void scenario(
            @Parameters(paramLabel = "FILE", arity = "0..1", defaultValue = "my-scenario.yaml", description = FILE)
                    Path file)
            throws IOException {
        Template.SCENARIO.write(file, spec.commandLine().getOut());
    }
}
