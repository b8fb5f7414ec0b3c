package dev.minos.cli.kv;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.LeaseInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code minos kv lease}. */
@Command(
        name = "lease",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        description =
                "Manage leases. Keys attached with 'put --lease' are removed together when their" + " lease ends.",
        subcommands = {
            LeaseCommand.Grant.class,
            LeaseCommand.KeepAlive.class,
            LeaseCommand.Show.class,
            LeaseCommand.Revoke.class
        })
public final class LeaseCommand implements Runnable {
    @Mixin
    @SuppressWarnings("UnusedVariable") // the subcommands find it through picocli
    private Connection connection = new Connection();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name a command: grant, keep-alive, show or revoke.");
    }

    private static String ended(long lease) {
        return "Lease " + lease + " has expired, was revoked, or never existed.";
    }

    @Command(name = "grant", description = "Grant a lease and print its id.")
    static final class Grant extends KvSubcommand {
        @Parameters(paramLabel = "TTL", description = "Time to live without a keep-alive, such as 10s.")
        private String ttl = "";

        @Option(
                names = "--key",
                paramLabel = "KEY",
                description = "With several Raft groups: a key of the group that the lease is for.")
        private @Nullable String key;

        @Override
        int with(KvClient client) {
            long lease = client.grantLease(Connection.duration("TTL", ttl), key == null ? null : Bytes.of(key));
            out().println(json() ? object().put("lease", lease) : lease);
            return ExitCode.AS_EXPECTED;
        }
    }

    @Command(
            name = "keep-alive",
            description = "Extend a lease at every third of its time to live, until stopped or the lease has ended.")
    static final class KeepAlive extends KvSubcommand {
        @Parameters(paramLabel = "ID", description = "The lease.")
        private long lease;

        @Option(names = "--once", description = "Extend it once and exit.")
        private boolean once;

        @Override
        int with(KvClient client) throws InterruptedException {
            while (true) {
                Optional<Duration> ttl = client.keepAlive(lease);
                if (ttl.isEmpty()) {
                    return no(ended(lease));
                }
                long millis = ttl.get().toMillis();
                out().println(
                                json()
                                        ? object().put("lease", lease).put("ttlMillis", millis)
                                        : "extended by " + millis + " ms");
                if (once || outputFailed()) {
                    return ExitCode.AS_EXPECTED;
                }
                TimeUnit.MILLISECONDS.sleep(millis / 3);
            }
        }
    }

    @Command(name = "show", description = "Print a lease's expiry time and keys.")
    static final class Show extends KvSubcommand {
        @Parameters(paramLabel = "ID", description = "The lease.")
        private long lease;

        @Override
        int with(KvClient client) {
            LeaseInfo info = client.leaseInfo(lease).orElse(null);
            if (info == null) {
                return no(ended(lease));
            }
            if (json()) {
                ObjectNode object = object().put("lease", lease)
                        .put("ttlMillis", info.ttl().toMillis())
                        .put("expires", info.expires().toString());
                ArrayNode keys = object.putArray("keys");
                info.keys().forEach(key -> put(keys.addObject(), "key", key));
                print(object.put("more", info.more()));
                return ExitCode.AS_EXPECTED;
            }
            out().println("ttl " + info.ttl().toMillis() + " ms, expires " + info.expires());
            info.keys().forEach(key -> out().println(shown(key)));
            if (info.more()) {
                note("The lease has more keys than are listed.");
            }
            return ExitCode.AS_EXPECTED;
        }
    }

    @Command(name = "revoke", description = "Revoke a lease and remove its keys.")
    static final class Revoke extends KvSubcommand {
        @Parameters(paramLabel = "ID", description = "The lease.")
        private long lease;

        @Override
        int with(KvClient client) {
            boolean revoked = client.revokeLease(lease);
            out().println(json() ? object().put("revoked", revoked) : revoked ? "revoked" : "already ended");
            return ExitCode.AS_EXPECTED;
        }
    }
}
