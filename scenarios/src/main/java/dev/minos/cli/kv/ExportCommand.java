package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code minos kv export}. */
@Command(
        name = "export",
        description = {
            "Print keys and values as JSON Lines, for 'minos kv import'.",
            "Keys are read in batches, so concurrent writes may be included in part; 'minos"
                    + " kv backup' takes a snapshot. Keys that are attached to a lease are skipped."
        })
public final class ExportCommand extends KvSubcommand {
    private static final int KEYS_BETWEEN_CHECKS = 500;

    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Export only keys with this prefix.")
    private String prefix = "";

    @Override
    int with(KvClient client) {
        long exported = 0;
        long leased = 0;
        for (Entry entry : client.list(Bytes.of(prefix), Level.CONSISTENT)) {
            if (entry.lease() != 0) {
                leased++;
                continue;
            }
            out().println(object(entry).without("version"));
            if (++exported % KEYS_BETWEEN_CHECKS == 0 && outputFailed()) {
                break;
            }
        }
        if (leased > 0) {
            note("Keys skipped because they are attached to a lease: " + leased + ".");
        }
        return ExitCode.AS_EXPECTED;
    }
}
