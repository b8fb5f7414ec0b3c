package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.check.CheckCommand;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code minos check} prints when one key is violated and the search of another one is hopeless. */
final class CheckGracePeriodTest {
    @TempDir
    Path directory;

    private String check(String... options) throws IOException {
        HistoryBuilder clients = History.builder()
                .invoke(0, "append", "easy", "a")
                .ok(0)
                .invoke(0, "read", "easy")
                .ok(0, "");
        // Every subset of these appends starts the read, and none has its odd length.
        IntStream.range(0, 40).forEach(process -> clients.invoke(process, "append", "hard", "xx".repeat(process + 1)));
        IntStream.range(0, 40).forEach(clients::ok);
        Path file = directory.resolve("kv.jsonl");
        Histories.writeJsonl(
                clients.invoke(0, "read", "hard").ok(0, "x".repeat(1_601)).build(), file);
        List<String> arguments =
                new ArrayList<>(List.of("--model", "kv-append", "--engine", "search", file.toString()));
        arguments.addAll(List.of(options));
        StringWriter out = new StringWriter();
        assertEquals(
                1,
                new CommandLine(new CheckCommand())
                        .setOut(new PrintWriter(out))
                        .execute(arguments.toArray(String[]::new)));
        return out.toString();
    }

    @Test
    void theTextNamesTheUndecidedKey() throws IOException {
        String text = check();
        assertTrue(text.contains("1 of 2 keys left undecided (hard)"), text);
    }

    @Test
    void anExhaustiveCheckListsTheKeysThatTimedOut() throws IOException {
        String json = check("--exhaustive", "--timeout", "2s", "--json");
        assertTrue(json.contains("\"undecidedKeys\":[\"hard\"]"), json);
    }
}
