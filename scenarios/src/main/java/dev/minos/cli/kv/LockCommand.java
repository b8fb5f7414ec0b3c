package dev.minos.cli.kv;

import dev.minos.cli.support.ExitCode;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Lease;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos kv lock}. */
@Command(
        name = "lock",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "minos kv lock [OPTIONS] NAME -- COMMAND [ARGUMENTS]",
        description =
                "Run a command while holding a lock, wait for its background jobs, and exit with its exit code. The command"
                        + " finds the fencing token in MINOS_LOCK_TOKEN and is terminated when the lock is lost or this process is killed.")
public final class LockCommand extends KvSubcommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The lock: a key that must not be used otherwise.")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "Command to run.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--ttl",
            paramLabel = "10s",
            description = "Time until the lock of a crashed owner expires. Default: ${DEFAULT-VALUE}.")
    private String ttl = "10s";

    @Option(
            names = "--wait",
            paramLabel = "1m",
            description = "Maximum time to wait for the lock. Default: ${DEFAULT-VALUE}.")
    private String wait = "1m";

    @Override
    int with(KvClient client) throws IOException, InterruptedException {
        String owner = "pid " + ProcessHandle.current().pid();
        Duration timeToLive = Connection.duration("--ttl", ttl);
        Duration patience = Connection.duration("--wait", wait);
        Optional<Lease> lock = Holder.inQueue(client, () -> client.lock(name, owner, timeToLive, patience));
        if (lock.isEmpty()) {
            return no("Another client holds the lock '" + name + "'.");
        }
        try (Lease held = lock.get()) {
            return new Holder(timeToLive, held.lost(), held::isHeld, held::remaining, held::close)
                    .run(command, "MINOS_LOCK_TOKEN", held.token())
                    .orElseGet(() -> fail(
                            new IOException("the lock '" + name + "' was lost while the command ran"),
                            ExitCode.UNKNOWN));
        }
    }

    /** What the command is given is its own affair. */
    @Override
    List<String> words() {
        return List.of(name);
    }
}
