package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.UnknownOutcomeException;
import dev.minos.kv.client.Write;
import dev.minos.kv.client.WriteResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv import}. */
@Command(
        name = "import",
        description = {
            "Import the keys of a file from 'minos kv export'. Keys keep their expiry time and get new versions."
                    + " Keys that were attached to a lease are skipped.",
            "The whole file is validated before the first write, also against the nodes' size limits and the token's"
                    + " prefixes. The import is not atomic; after a failure or a full quota, run the command again."
        })
public final class ImportCommand extends KvSubcommand {
    private static final int WRITES_IN_FLIGHT = 32;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "JSON Lines. Default: standard input.")
    private String file = "-";

    @Option(names = "--if-absent", description = "Keep existing keys. Default: overwrite them.")
    private boolean ifAbsent;

    private final Deque<Pending> inFlight = new ArrayDeque<>();
    private long imported;
    private long kept;
    private long expired;
    private long leased;

    private record Pending(int line, Bytes key, CompletableFuture<WriteResult> result) {}

    @Override
    int with(KvClient client) throws IOException {
        // A pipe can be read only once.
        Path copy = Files.createTempFile("minos-import", ".jsonl");
        copy.toFile().deleteOnExit();
        try {
            Path source = !file.equals("-") && Files.isRegularFile(Path.of(file)) ? Path.of(file) : spool(copy);
            validate(client, source);
            return write(client, source);
        } catch (ImportCheck.Refused refused) {
            String message = name() + ":" + refused.line + ": " + refused.getMessage() + ". Nothing was imported.";
            if (refused.invalid) {
                throw new UnreadableInputException(message);
            }
            note(message);
            return ExitCode.TESTBED;
        } finally {
            Files.delete(copy);
        }
    }

    private String name() {
        return file.equals("-") ? "standard input" : file;
    }

    private Path spool(Path copy) {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file));
                var out = Files.newOutputStream(copy)) {
            in.transferTo(out);
            return copy;
        } catch (IOException e) {
            throw unreadable();
        }
    }

    private void validate(KvClient client, Path source) {
        try {
            ImportCheck check = new ImportCheck(client);
            ExportReader.validate(source, name(), check::check);
            check.finish();
        } catch (IOException e) {
            throw unreadable();
        }
    }

    private UnreadableInputException unreadable() {
        return new UnreadableInputException("The file " + name() + " cannot be read.");
    }

    private int write(KvClient client, Path source) throws IOException {
        Failed failed = null;
        try (ExportReader reader = new ExportReader(source, name())) {
            for (ExportReader.Item item = reader.next(); item != null && failed == null; item = reader.next()) {
                // A key that occurs twice gets its values in the order of the file.
                while (failed == null && (inFlight.size() >= WRITES_IN_FLIGHT || isInFlight(item.key()))) {
                    failed = finishOldest();
                }
                if (failed == null) {
                    begin(client, item);
                }
            }
        }
        while (!inFlight.isEmpty()) {
            Failed next = finishOldest();
            failed = failed == null || (next != null && next.isIndeterminate()) ? next : failed;
        }
        return failed == null ? summary() : failure(failed);
    }

    private boolean isInFlight(Bytes key) {
        return inFlight.stream().anyMatch(pending -> pending.key().equals(key));
    }

    private void begin(KvClient client, ExportReader.Item item) {
        if (item.isLeased()) {
            leased++;
            return;
        }
        Write write = Write.put(item.key(), item.value());
        if (item.flags() != 0) {
            write = write.withFlags(item.flags());
        }
        if (item.expires() != null) {
            Duration left = Duration.between(Instant.now(), item.expires());
            if (left.compareTo(Duration.ofMillis(1)) < 0) {
                expired++;
                return;
            }
            write = write.expiringAfter(left);
        }
        inFlight.add(new Pending(item.line(), item.key(), client.async().write(ifAbsent ? write.ifAbsent() : write)));
    }

    private record Failed(int line, Throwable cause) {
        boolean isIndeterminate() {
            return cause instanceof UnknownOutcomeException;
        }
    }

    private @Nullable Failed finishOldest() {
        Pending oldest = inFlight.remove();
        try {
            if (oldest.result().join().isDone()) {
                imported++;
            } else {
                kept++;
            }
            return null;
        } catch (CompletionException e) {
            return new Failed(oldest.line(), e.getCause() == null ? e : e.getCause());
        }
    }

    private int summary() {
        out().println(
                        json()
                                ? object().put("imported", imported)
                                        .put("kept", kept)
                                        .put("expired", expired)
                                        .put("leased", leased)
                                : "imported " + imported + (kept == 0 ? "" : ", kept " + kept + " existing")
                                        + (expired == 0 ? "" : ", skipped " + expired + " expired")
                                        + (leased == 0 ? "" : ", skipped " + leased + " leased"));
        if (leased > 0) {
            note(
                    "Keys with a lease were skipped, because they would never expire here; 'minos kv backup' keeps leases.");
        }
        return ExitCode.AS_EXPECTED;
    }

    private int failure(Failed failed) {
        note(name() + ":" + failed.line() + ": " + failed.cause().getMessage() + ". Keys imported: " + imported + ".");
        return failed.isIndeterminate() ? ExitCode.UNKNOWN : ExitCode.TESTBED;
    }
}
