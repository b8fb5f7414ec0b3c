package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv get}. */
@Command(name = "get", description = "Print the value of a key.")
public final class GetCommand extends KvSubcommand {
    @Parameters(paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Option(
            names = "--level",
            paramLabel = "consistent|default|stale",
            description = "Read mode. Default: ${DEFAULT-VALUE}.")
    private String level = "consistent";

    @Option(names = "--raw", description = "Print the raw bytes of the value, without a trailing newline.")
    private boolean raw;

    @Override
    int with(KvClient client) {
        Optional<Entry> entry = client.get(Bytes.of(key), level(level));
        if (entry.isEmpty()) {
            return no("The key '" + key + "' is absent.");
        }
        Bytes value = entry.get().value();
        if (json()) {
            print(object(entry.get()));
        } else if (!raw && value.isText()) {
            out().println(value.text());
        } else {
            out().flush();
            System.out.writeBytes(value.toArray());
            System.out.flush();
        }
        return ExitCode.AS_EXPECTED;
    }

    static Level level(String text) {
        try {
            return Level.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--level: " + e.getMessage() + ".");
        }
    }
}
