package dev.minos.cli.kv;

import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv put}. */
@Command(name = "put", description = "Set a key.")
public final class PutCommand extends KvSubcommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value. If omitted or '-', it is read from standard input, byte for byte.")
    private @Nullable String value;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the value from this file, byte for byte.")
    private @Nullable Path file;

    @Option(names = "--ttl", paramLabel = "30s", description = "Time to live: the key expires after this time.")
    private @Nullable String ttl;

    @Option(
            names = "--lease",
            paramLabel = "ID",
            description = "Attach the key to this lease: it is removed when the lease ends.")
    private @Nullable Long lease;

    @Option(names = "--if-absent", description = "Write only if the key is absent.")
    private boolean absent;

    @Mixin
    private WriteConditions terms = new WriteConditions();

    @Override
    int with(KvClient client) throws IOException {
        Write write = terms.on(Write.put(Bytes.of(key), value()));
        if (absent) {
            write = write.ifAbsent();
        }
        if (ttl != null) {
            write = write.expiringAfter(Connection.duration("--ttl", ttl));
        }
        if (lease != null) {
            if (ttl != null) {
                throw new UsageException("Give either --ttl or --lease.");
            }
            write = write.withLease(lease);
        }
        return told(client.write(write));
    }

    private Bytes value() throws IOException {
        if (file != null) {
            if (value != null) {
                throw new UsageException("Give either VALUE or --file.");
            }
            try {
                return Bytes.of(Files.readAllBytes(file));
            } catch (IOException e) {
                throw new UnreadableInputException("The file " + file + " cannot be read.");
            }
        }
        return value == null || value.equals("-") ? Bytes.of(System.in.readAllBytes()) : Bytes.of(value);
    }
}
