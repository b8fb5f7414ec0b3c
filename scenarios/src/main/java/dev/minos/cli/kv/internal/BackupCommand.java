package dev.minos.cli.kv.internal;

import dev.minos.cli.ExitCode;
import dev.minos.cli.UsageException;
import dev.minos.kv.client.Backup;
import dev.minos.kv.client.KvClient;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code minos kv backup}. */
@Command(
        name = "backup",
        description = {
            "Save a consistent, checksummed backup of a running cluster.",
            "It holds every write acknowledged before the command began. A token must be allowed to read every key."
        })
public final class BackupCommand extends KvSubcommand {
    @Parameters(
            paramLabel = "FILE",
            description = "Output file, replaced only by a complete backup; - for standard output.")
    private String file = "";

    @Override
    int with(KvClient client) {
        try {
            if (file.equals("-")) {
                if (json()) {
                    throw new UsageException("--json cannot be used while the backup goes to standard output.");
                }
                client.cluster().backup(new FileOutputStream(FileDescriptor.out));
            } else {
                report(client.cluster().backup(Path.of(file)));
            }
            return ExitCode.AS_EXPECTED;
        } catch (IOException e) {
            String message = "the backup cannot be written to " + file + ": " + RestoreCommand.reason(e);
            return fail(new IOException(message, e), ExitCode.TESTBED);
        }
    }

    private void report(Backup backup) {
        if (json()) {
            print(object().put("file", file)
                    .put("node", backup.node())
                    .put("bytes", backup.bytes())
                    .put("checksum", backup.sha256()));
        } else {
            out().println("saved " + file + ": " + backup.bytes() + " bytes from " + backup.node() + ", checksum "
                    + backup.sha256());
        }
    }
}
