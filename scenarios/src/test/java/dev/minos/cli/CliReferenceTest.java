package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.minos.cli.internal.command.Subcommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class CliReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/cli.md");
    private static final String REGENERATE = "mvn -q test -pl scenarios -am -Dtest=CliReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dminos.regenerate=true";

    @Test
    void thePageMatchesTheCommands() throws IOException {
        String generated = CliReference.of(
                Subcommands.addAllTo(new CommandLine(new Main())).getCommandSpec());
        if (Boolean.getBoolean("minos.regenerate")) {
            Files.writeString(PAGE, generated);
        }
        assertIterableEquals(
                generated.lines().toList(),
                Files.readAllLines(PAGE),
                "docs/reference/cli.md is out of date. Regenerate it with: " + REGENERATE + "\n");
    }
}
