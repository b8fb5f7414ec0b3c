package dev.minos.kv.startup;

import dev.minos.kv.http.Limits;
import dev.minos.kv.http.Sizes;
import picocli.CommandLine.Option;

/** The flags of {@link Limits}. */
public final class LimitOptions {
    @Option(
            names = "--max-key",
            paramLabel = "SIZE",
            defaultValue = "4KiB",
            description = "Maximum key size; larger keys get status 400. Default: ${DEFAULT-VALUE}.")
    private String key = "";

    @Option(
            names = "--max-value",
            paramLabel = "SIZE",
            defaultValue = "1MiB",
            description = "Maximum value size; larger values get status 413. Default: ${DEFAULT-VALUE}.")
    private String value = "";

    @Option(
            names = "--max-batch",
            paramLabel = "SIZE",
            defaultValue = "2MiB",
            description =
                    "Maximum request body, at most 3MiB; larger bodies get status 413. Default: ${DEFAULT-VALUE}.")
    private String batch = "";

    @Option(
            names = "--max-batch-keys",
            paramLabel = "KEYS",
            defaultValue = "1000",
            description =
                    "Maximum number of keys in a batch; larger batches get status 413. Default: ${DEFAULT-VALUE}.")
    private int batchKeys;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            defaultValue = "0",
            description = "Storage quota for keys and values; a write that would exceed it gets status 507. The"
                    + " leader's setting applies. Default: 0 (no quota).")
    private String quota = "";

    public Limits limits() {
        return new Limits(
                size("--max-key", key),
                size("--max-value", value),
                size("--max-batch", batch),
                batchKeys,
                bytes("--quota", quota));
    }

    private static int size(String flag, String text) {
        return (int) Math.min(Integer.MAX_VALUE, bytes(flag, text));
    }

    public static long bytes(String flag, String text) {
        try {
            return Sizes.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(flag + ": " + e.getMessage(), e);
        }
    }
}
