package dev.minos.cli.kv;

import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code minos kv cas}. */
@Command(
        name = "cas",
        description = "Set a key if it has the expected value. For an absent key, use 'put --if-absent'.")
public final class CasCommand extends KvSubcommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(index = "1", paramLabel = "EXPECTED", description = "Expected current value.")
    private String expected = "";

    @Parameters(index = "2", paramLabel = "VALUE", description = "New value.")
    private String value = "";

    @Override
    int with(KvClient client) {
        return told(client.write(Write.put(key, value).ifValue(expected)));
    }
}
