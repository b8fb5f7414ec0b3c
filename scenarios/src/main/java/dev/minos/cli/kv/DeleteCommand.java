package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import dev.minos.kv.client.WriteResult;
import dev.minos.scenario.internal.describe.Plural;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code minos kv delete}. */
@Command(
        name = "delete",
        description = "Remove a key, or atomically all keys with a prefix. An absent key is not an error.")
public final class DeleteCommand extends KvSubcommand {
    @Parameters(arity = "0..1", paramLabel = "KEY", description = "The key.")
    private @Nullable String key;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Remove every key with this prefix, which must not be empty.")
    private @Nullable String prefix;

    @Option(names = "--all", description = "Remove every key of the store.")
    private boolean all;

    @Mixin
    private WriteConditions terms = new WriteConditions();

    @Override
    int with(KvClient client) {
        boolean hasPrefix = prefix != null && !(all && prefix.isEmpty());
        if ((key != null ? 1 : 0) + (hasPrefix ? 1 : 0) + (all ? 1 : 0) != 1) {
            throw new UsageException("Give one of KEY, --prefix and --all.");
        }
        if (key == null) {
            return deleteMany(client);
        }
        WriteResult result = client.write(terms.on(Write.delete(key)));
        if (result instanceof WriteResult.Done done && !json()) {
            out().println(done.existed() ? "removed" : "was absent");
            return ExitCode.AS_EXPECTED;
        }
        return told(result);
    }

    private int deleteMany(KvClient client) {
        if (terms.isGiven()) {
            throw new UsageException("--if-version and --if-value apply to one key, not to --prefix or --all.");
        }
        if (!all && (prefix == null || prefix.isEmpty())) {
            throw new UsageException("The prefix is empty; to remove every key, use --all.");
        }
        long keys = all || prefix == null ? client.deleteAll() : client.deletePrefix(prefix);
        if (json()) {
            print(object().put("done", true).put("deleted", keys < 0 ? null : Long.valueOf(keys)));
        } else {
            out().println(keys < 0 ? "removed" : "removed " + Plural.count(keys, "key"));
        }
        return ExitCode.AS_EXPECTED;
    }
}
