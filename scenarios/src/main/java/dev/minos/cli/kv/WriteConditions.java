package dev.minos.cli.kv;

import dev.minos.kv.client.Write;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** On what condition a write is to happen. */
final class WriteConditions {
    @Option(names = "--if-version", paramLabel = "N", description = "Apply only if the key has this version.")
    private @Nullable Long version;

    @Option(names = "--if-value", paramLabel = "TEXT", description = "Apply only if the key has exactly this value.")
    private @Nullable String value;

    boolean isGiven() {
        return version != null || value != null;
    }

    Write on(Write write) {
        Write conditional = version == null ? write : write.ifVersion(version);
        return value == null ? conditional : conditional.ifValue(value);
    }
}
