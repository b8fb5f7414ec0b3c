package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.Restore;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv restore}. It contacts no cluster. */
@Command(
        name = "restore",
        sortOptions = false,
        description = {
            "Create a node's data directory from a backup, for a new cluster.",
            "Start one restored node alone and join others to it, or restore the same backup on every node and start"
                    + " them with the same --peers. A truncated or damaged backup is refused with exit code 65."
        })
public final class RestoreCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "Backup from 'minos kv backup'; - for standard input.")
    private String file = "";

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "New data directory; absent or empty.")
    private Path data = Path.of("");

    @Option(names = "--id", required = true, paramLabel = "ID", description = "The node's id in the new cluster.")
    private String id = "";

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Override
    public Integer call() {
        CountDownLatch ended = new CountDownLatch(1);
        try (InputStream in = open()) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> abort(in, ended), "minos-restore-abort"));
            report(Restore.run(in, file.equals("-") ? "Standard input" : "The file " + file, data, id));
            return ExitCode.AS_EXPECTED;
        } catch (Restore.RefusedException e) {
            throw new UnreadableInputException(Connection.sentence(e));
        } catch (IllegalArgumentException e) {
            throw new UsageException(Connection.sentence(e));
        } catch (IOException e) {
            spec.commandLine().getErr().println("minos: Nothing was restored to " + data + ": " + reason(e) + ".");
            return ExitCode.TESTBED;
        } finally {
            ended.countDown();
        }
    }

    /** On Ctrl-C: makes the next read fail, and gives the restore time to remove what it has written. */
    private static void abort(InputStream in, CountDownLatch ended) {
        try {
            in.close();
            ended.await(5, TimeUnit.SECONDS);
        } catch (IOException | InterruptedException e) {
            // The process is ending; a node refuses the incomplete directory.
        }
    }

    private InputStream open() {
        if (file.equals("-")) {
            return Channels.newInputStream(new FileInputStream(FileDescriptor.in).getChannel());
        }
        try {
            if (Files.isDirectory(Path.of(file))) {
                throw new IOException("it is a directory");
            }
            return Files.newInputStream(Path.of(file));
        } catch (IOException e) {
            throw new UnreadableInputException("The backup " + file + " cannot be read: " + reason(e) + ".");
        }
    }

    /** Java's message for most file errors is only the path. */
    static String reason(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof ClosedChannelException) {
            return "interrupted";
        }
        return failure instanceof FileSystemException known && known.getReason() != null
                ? known.getReason()
                : String.valueOf(failure.getMessage());
    }

    private void report(Restore restored) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(KvSubcommand.object()
                    .put("data", data.toString())
                    .put("id", id)
                    .put("created", restored.created().toString())
                    .put("groups", restored.groups())
                    .put("checksum", restored.sha256())
                    .put("possiblyStale", restored.possiblyStale()));
        } else {
            out.println("restored the backup of " + restored.created().truncatedTo(ChronoUnit.SECONDS) + ", checksum "
                    + restored.sha256());
            out.println("start it with: minos node --id " + id + " --data " + data);
        }
        out.flush();
        if (restored.possiblyStale()) {
            spec.commandLine().getErr().println("minos: " + BackupCommand.STALE_WARNING);
        }
    }
}
