package dev.minos.packaging.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.Main;
import dev.minos.cli.command.Subcommands;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class CliReferenceTest {
    @Test
    void thePageHasEveryVisibleCommandAndOption() {
        CommandSpec minos = Subcommands.addAllTo(new CommandLine(new Main())).getCommandSpec();
        String page = CliReference.of(minos);

        assertTrue(page.contains("\n### minos kv put\n"));
        assertSubcommandsListed(minos, page);
    }

    private static void assertSubcommandsListed(CommandSpec parent, String page) {
        for (CommandLine line : parent.subcommands().values()) {
            CommandSpec command = line.getCommandSpec();
            if (command.usageMessage().hidden() || command.name().equals("help")) {
                continue;
            }
            assertTrue(page.contains("# " + command.qualifiedName() + "\n"), command.qualifiedName());
            command.options().stream()
                    .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                    .map(option -> "- `" + String.join(", ", option.names()))
                    .forEach(item -> assertTrue(page.contains(item), item));
            assertSubcommandsListed(command, page);
        }
    }
}
