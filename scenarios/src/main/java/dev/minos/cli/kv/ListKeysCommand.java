package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv list}. */
@Command(name = "list", description = "Print KEY, a tab and VALUE, sorted by key; binary data as base64:…")
public final class ListKeysCommand extends KvSubcommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "List only keys with this prefix.")
    private String prefix = "";

    @Option(
            names = "--level",
            paramLabel = "consistent|default|stale",
            description = "Read mode of each range scan of 500 keys. Default: ${DEFAULT-VALUE}.")
    private String level = "consistent";

    @Option(names = "--keys", description = "Print keys without their values.")
    private boolean keysAlone;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of keys.")
    private long limit = Long.MAX_VALUE;

    @Override
    int with(KvClient client) {
        OptionValues.requirePositive("--limit", limit);
        long printed = 0;
        for (Entry entry : client.list(Bytes.of(prefix), GetCommand.level(level))) {
            if (json()) {
                print(object(entry));
            } else {
                out().println(keysAlone ? shown(entry.key()) : shown(entry.key()) + "\t" + shown(entry.value()));
            }
            printed++;
            if (printed == limit || (printed % 500 == 0 && outputFailed())) {
                break;
            }
        }
        return ExitCode.AS_EXPECTED;
    }
}
