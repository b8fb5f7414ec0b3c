package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.client.Backup;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv backup}. */
@Command(
        name = "backup",
        description = {
            "Save a consistent, checksummed backup of a running cluster.",
            "By default, it holds every write acknowledged before the command began. A token must be allowed to read every key."
        })
public final class BackupCommand extends KvSubcommand {
    static final String STALE_WARNING =
            "This backup is possibly stale: it is one node's data, which no quorum confirmed,"
                    + " and may lack acknowledged writes.";

    @Parameters(
            paramLabel = "FILE",
            description = "Output file, replaced only by a complete backup of the same cluster; - for standard output.")
    private String file = "";

    @Option(
            names = "--level",
            paramLabel = "consistent|stale",
            description = "Read mode. A stale backup needs no quorum, but may lack acknowledged writes."
                    + " Default: ${DEFAULT-VALUE}.")
    private String level = "consistent";

    @Override
    int with(KvClient client) {
        Level mode = GetCommand.level(level);
        try {
            if (file.equals("-")) {
                if (json()) {
                    throw new UsageException("--json cannot be used while the backup goes to standard output.");
                }
                client.cluster().backup(new FileOutputStream(FileDescriptor.out), mode);
            } else {
                report(client.cluster().backup(Path.of(file), mode));
            }
            if (mode == Level.STALE) {
                note(STALE_WARNING);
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
                    .put("checksum", backup.sha256())
                    .put("possiblyStale", backup.possiblyStale()));
        } else {
            out().println("saved " + file + ": " + backup.bytes() + " bytes from " + backup.node() + ", checksum "
                    + backup.sha256());
        }
    }
}
