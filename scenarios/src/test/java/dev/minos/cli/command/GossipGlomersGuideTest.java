package dev.minos.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.cli.run.MaelstromFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The project has no solutions to run the guide's commands with, so this checks that each becomes a scenario. */
final class GossipGlomersGuideTest {
    private static final String START = "$ minos maelstrom test ";

    @Test
    void everyChallengeHasValidOptions() throws IOException {
        List<String> commands = Files.readAllLines(Path.of("../docs/guides/test-your-own-raft.md")).stream()
                .filter(line -> line.startsWith(START))
                .toList();
        assertEquals(14, commands.size());
        for (String command : commands) {
            String[] words =
                    command.replace(START, "").replace(" --bin ./node", "").split(" ");
            MaelstromFlags flags = CommandLine.populateCommand(new MaelstromFlags(), words);
            assertEquals(words[1], flags.options(note -> {}).scenario(1).name());
        }
    }
}
