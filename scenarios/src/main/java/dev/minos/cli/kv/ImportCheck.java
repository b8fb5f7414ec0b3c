package dev.minos.cli.kv;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.RequestRefusedException;
import dev.minos.kv.client.UnknownOutcomeException;
import dev.minos.kv.client.Write;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a cluster would refuse a key of an import, by a few requests that change nothing. The size limits and
 * the token's prefixes are the nodes' settings, so the nodes are asked. One thread.
 */
final class ImportCheck {
    private final KvClient client;
    /** Prefixes that the token is known to cover. */
    private final List<byte[]> covered = new ArrayList<>();

    private ExportReader.@Nullable Item longestKey;
    private ExportReader.@Nullable Item longestValue;

    /** The cluster refuses the key of a line, or did not say that it accepts it. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        final int line;
        /** Whether the line is at fault, and not the token or the cluster. */
        final boolean invalid;

        Refused(int line, boolean invalid, @Nullable String message) {
            super(message);
            this.line = line;
            this.invalid = invalid;
        }
    }

    ImportCheck(KvClient client) {
        this.client = client;
    }

    /** @throws Refused if this key, or the largest key or value so far, cannot be written */
    void check(ExportReader.Item item) {
        if (item.isLeased() || (item.expires() != null && item.expires().isBefore(Instant.now()))) {
            return;
        }
        if (longestKey == null || item.key().size() > longestKey.key().size()) {
            longestKey = item;
        }
        if (longestValue == null || item.value().size() > longestValue.value().size()) {
            longestValue = item;
        }
        byte[] key = item.key().toArray();
        if (covered.stream().noneMatch(prefix -> startsWith(key, prefix))) {
            probe(item);
            covered.add(shortestCoveredPrefix(key));
        }
    }

    /** After the last {@link #check}. */
    void finish() {
        if (longestKey != null && longestValue != null) {
            probe(longestKey);
            probe(longestValue);
        }
    }

    /** The node validates the write like any other, and then finds that its conditions contradict each other. */
    private void probe(ExportReader.Item item) {
        try {
            client.write(Write.put(item.key(), item.value()).ifAbsent().ifPresent());
        } catch (RequestRefusedException e) {
            throw new Refused(item.line(), e.status() != 401 && e.status() != 403, e.getMessage());
        } catch (UnknownOutcomeException e) {
            throw new Refused(item.line(), false, "the cluster did not respond to the check of this line");
        }
    }

    /** Of a key that the token covers. */
    private byte[] shortestCoveredPrefix(byte[] key) {
        int shortest = 0;
        int longest = key.length;
        for (int length = 0; shortest < longest; length = (shortest + longest) / 2) {
            if (mayList(Bytes.of(Arrays.copyOf(key, length)))) {
                longest = length;
            } else {
                shortest = length + 1;
            }
        }
        return Arrays.copyOf(key, longest);
    }

    private boolean mayList(Bytes prefix) {
        try {
            client.page(prefix, null, 1, Level.STALE);
            return true;
        } catch (RequestRefusedException e) {
            if (e.status() != 403) {
                throw e;
            }
            return false;
        }
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
