package dev.minos.kv;

import dev.minos.kv.http.Durations;
import dev.minos.kv.http.OnFollower;
import dev.minos.kv.raft.ConsistentReads;
import dev.minos.kv.raft.KeyGroups;
import dev.minos.kv.raft.Peer;
import dev.minos.kv.raft.RaftSettings;
import dev.minos.kv.raft.group.PeerAddresses;
import dev.minos.kv.startup.ConfigFile;
import dev.minos.kv.startup.ExitCode;
import dev.minos.kv.startup.LimitOptions;
import dev.minos.kv.startup.NodeProcess;
import dev.minos.kv.startup.Security;
import dev.minos.kv.startup.SecurityOptions;
import dev.minos.kv.startup.TokenCommand;
import dev.minos.kv.startup.Training;
import dev.minos.kv.store.StoreLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The process of one node. Prints {@code ready http://HOST:PORT} ({@code https} with TLS) on standard output when it
 * listens; everything else goes to standard error. Exits with an {@link ExitCode} and one sentence when it cannot
 * start.
 */
@Command(
        name = "minos node",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        subcommands = TokenCommand.class,
        description =
                "Run one key-value node. An empty one without --join founds a cluster, alone or with its --peers. If it listens"
                        + " beyond loopback, it first waits for POST /init.")
public final class NodeMain implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "YAML file with any of these options, named without the dashes. Command-line options"
                    + " take precedence.")
    @SuppressWarnings("UnusedVariable") // read by ConfigFile before the flags are; it is here for --help
    private @Nullable Path config;

    @Option(names = "--id", paramLabel = "ID", description = "Name of this node in the cluster, such as n1.")
    private @Nullable String id;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:8080",
            description = "Address for clients. Default: ${DEFAULT-VALUE}.")
    private String http = "";

    @Option(
            names = "--raft",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:9090",
            description = "Address for Raft traffic. Default: ${DEFAULT-VALUE}.")
    private String raft = "";

    @Option(
            names = "--advertise-http",
            paramLabel = "HOST:PORT",
            description = "HTTP address that clients and other nodes connect to. Default: --http.")
    private @Nullable String advertiseHttp;

    @Option(
            names = "--advertise-raft",
            paramLabel = "HOST:PORT",
            description = "Raft address that other nodes connect to. Default: --raft.")
    private @Nullable String advertiseRaft;

    @Option(
            names = "--peers",
            paramLabel = "ID=RAFT/HTTP[/INNER],...",
            defaultValue = "",
            description = "All members of the cluster, as this node reaches them. INNER: HTTP address for"
                    + " node-to-node requests, if not the client address. With --join, overrides the"
                    + " advertised addresses.")
    private String peers = "";

    @Option(
            names = "--listeners",
            paramLabel = "ID,...",
            split = ",",
            hideParamSyntax = true,
            description = "Peers that are learners: they replicate data and serve reads, but do not vote or count"
                    + " toward a quorum.")
    private List<String> listeners = List.of();

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT,...",
            split = ",",
            hideParamSyntax = true,
            description = "HTTP addresses of a running cluster to join. Ignored once this node is a member.")
    private List<String> join = List.of();

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory.")
    private @Nullable Path data;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "Number of Raft groups that share the keys; the same on all nodes, and fixed at the"
                    + " cluster's first start. Default: the data directory's number, or 1.")
    private @Nullable Integer groups;

    @Option(
            names = "--cache",
            paramLabel = "SIZE",
            defaultValue = "64MiB",
            description = "Off-heap memory for RocksDB: block cache, indexes and unflushed writes. Default:"
                    + " ${DEFAULT-VALUE}.")
    private String cache = "";

    @Option(
            names = "--election-timeout",
            paramLabel = "MIN..MAX",
            defaultValue = "350ms..700ms",
            description = "Range of the random election timeout. Default: ${DEFAULT-VALUE}.")
    private String electionTimeout = "";

    @Option(
            names = "--leader-lease",
            paramLabel = "TIME",
            description = "Time for which a leader answers default reads without hearing from a quorum. From the"
                    + " shortest election timeout on, they can be stale. Default: nine tenths of that timeout.")
    private @Nullable String leaderLease;

    @Option(
            names = "--consistent-reads",
            paramLabel = "read-index|log|ratis",
            defaultValue = "read-index",
            description =
                    "Method that confirms consistent reads; ratis is not linearizable. Default: ${DEFAULT-VALUE}.")
    private String consistentReads = "";

    @Option(
            names = "--write-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            description = "Time after which a pending write is reported as indeterminate. Default: ${DEFAULT-VALUE}.")
    private String writeTimeout = "";

    @Option(
            names = "--snapshot-every",
            paramLabel = "ENTRIES",
            defaultValue = "50000",
            description = "Log entries between snapshots, divided among the groups. Default: ${DEFAULT-VALUE}.")
    private long snapshotEvery;

    @Option(
            names = "--segment-bytes",
            paramLabel = "BYTES",
            defaultValue = "8388608",
            description = "Size of a log segment, divided among the groups. Default: ${DEFAULT-VALUE}.")
    private int segmentBytes;

    @Option(
            names = "--watch-history",
            paramLabel = "EVENTS",
            defaultValue = "100000",
            description = "Number of changes kept for watches; the same on all nodes. Default: ${DEFAULT-VALUE}.")
    private long watchHistory;

    @Option(
            names = "--failpoints",
            paramLabel = "127.0.0.1:PORT",
            description = "Accept failpoint rules at http://127.0.0.1:PORT/failpoints. For tests only.")
    private @Nullable String failpoints;

    @Option(
            names = "--on-follower",
            paramLabel = "redirect|forward",
            defaultValue = "redirect",
            description = "Handling of leader-only requests on a follower. Default: ${DEFAULT-VALUE}.")
    private String onFollower = "";

    @Mixin
    private final LimitOptions limits = new LimitOptions();

    @Mixin
    private final SecurityOptions security = new SecurityOptions();

    @Option(
            names = "--train",
            paramLabel = "DIR",
            description = "Run a small in-process cluster in DIR and exit. Used to build the class-data archive.")
    private @Nullable Path train;

    @CommandLine.Spec
    private CommandLine.Model.@Nullable CommandSpec spec;

    public static void main(String[] args) {
        try {
            NodeProcess.configure();
            System.exit(execute(commandLine(), args));
        } catch (LinkageError e) {
            System.err.println("minos: Java cannot start the node; check its jars: " + e);
            System.exit(3); // The launcher has the same code for this.
        }
    }

    /** The names of the flags that a file may set, without their dashes. */
    public static List<String> settings() {
        return ConfigFile.fields(commandLine().getCommandSpec());
    }

    /** Why no node starts with these arguments, naming the flag, without a full stop; null when one would. */
    public static @Nullable String problem(List<String> arguments) {
        CommandLine line = commandLine();
        try {
            line.parseArgs(arguments.toArray(String[]::new));
            line.<NodeMain>getCommand().config();
            return null;
        } catch (CommandLine.ParameterException e) {
            return e.getMessage();
        }
    }

    /** Runs a command line whose missing flags may come from a file. */
    static int execute(CommandLine line, String... args) {
        List<String> arguments = List.of(args);
        ConfigFile file;
        try {
            file = ConfigFile.of(arguments, line.getCommandSpec());
        } catch (ConfigFile.MistakeException e) {
            line.getErr().println(e.getMessage());
            return ExitCode.DATA.number();
        }
        if (file != null) {
            line.setDefaultValueProvider(file).setParameterExceptionHandler((e, rest) -> {
                String blame = file.blame(String.valueOf(e.getMessage()), arguments);
                e.getCommandLine().getErr().println(blame == null ? e.getMessage() : blame);
                return exitCode(e, blame == null ? ExitCode.USAGE : ExitCode.DATA)
                        .number();
            });
        }
        return line.execute(args);
    }

    static CommandLine commandLine() {
        return new CommandLine(new NodeMain())
                .setExitCodeExceptionMapper(e -> ExitCode.BROKEN.number())
                .setParameterExceptionHandler((e, args) -> {
                    e.getCommandLine().getErr().println(e.getMessage());
                    return exitCode(e, ExitCode.USAGE).number();
                })
                .setExecutionExceptionHandler((e, line, result) -> {
                    line.getErr().println(e.getMessage() == null ? e.toString() : e.getMessage());
                    return exitCode(e).number();
                });
    }

    /** A name may resolve later, so it gets a code that a supervisor retries. */
    private static ExitCode exitCode(CommandLine.ParameterException mistake, ExitCode otherwise) {
        return mistake.getCause() instanceof UnknownHostException ? ExitCode.UNAVAILABLE : otherwise;
    }

    private static ExitCode exitCode(Throwable failure) {
        return failure instanceof KvNode.StartException start ? start.code() : ExitCode.BROKEN;
    }

    @Override
    public Integer call() throws KvNode.StartException, IOException, InterruptedException {
        if (train != null) {
            Training.run(train);
            return ExitCode.OK.number();
        }
        NodeConfig settings = config();
        NodeProcess process = new NodeProcess(settings.data());
        KvNode node = KvNode.start(settings, bound(), process);
        process.closeAtExit(node);
        String scheme = settings.security().tls() == null ? "http" : "https";
        System.out.println("ready " + scheme + "://" + Peer.hostAndPort(node.http()));
        System.out.flush();
        try {
            node.join();
            new CountDownLatch(1).await();
        } catch (Throwable failure) {
            process.failsWith(exitCode(failure));
            throw failure;
        }
        return ExitCode.OK.number();
    }

    /** The configuration from the flags and the file. */
    NodeConfig config() {
        try {
            if (id == null || data == null) {
                throw new IllegalArgumentException((id == null ? "--id" : "--data") + " is missing");
            }
            Peer bound = bound();
            List<Peer> listed = NodeConfig.listed(peers);
            Security secured = security.security(listed);
            secured.requireSafe(bound);
            Peer parsed = new Peer(
                    id,
                    advertiseRaft == null ? bound.raft() : advertised("--advertise-raft", advertiseRaft, secured),
                    advertiseHttp == null ? bound.http() : advertised("--advertise-http", advertiseHttp, secured));
            Peer self = listeners.contains(id) ? parsed.as(Peer.Part.LISTENER) : parsed;
            List<Duration> election = electionTimeout();
            return new NodeConfig(
                    self,
                    join.isEmpty() ? NodeConfig.peers(self, listed, listeners) : NodeConfig.acquaintances(self, listed),
                    join.stream().map(text -> address("--join", text)).toList(),
                    data,
                    groups == null ? 0 : new KeyGroups(groups).number(),
                    LimitOptions.bytes("--cache", cache),
                    election.get(0),
                    election.get(1),
                    consistentReads(),
                    snapshotEvery,
                    segmentBytes,
                    time("--write-timeout", writeTimeout),
                    limits.limits(),
                    new StoreLimits(watchHistory, StoreLimits.DEFAULT.eventBytes(), StoreLimits.DEFAULT.sessions()),
                    failpoints == null ? null : address("--failpoints", failpoints),
                    secured,
                    onFollower(),
                    leaderLease == null
                            ? RaftSettings.safeLeaderLease(election.get(0))
                            : time("--leader-lease", leaderLease));
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(
                    Objects.requireNonNull(spec).commandLine(), e.getMessage(), e.getCause());
        }
    }

    /** This node with the addresses that it listens on. */
    Peer bound() {
        return new Peer(Objects.requireNonNull(id), address("--raft", raft), address("--http", http));
    }

    private static InetSocketAddress advertised(String flag, String text, Security secured) {
        InetSocketAddress address = address(flag, text);
        if (PeerAddresses.isWildcard(address) || address.getPort() == 0) {
            throw new IllegalArgumentException(
                    flag + " " + text + ": must be a host and a port that the other nodes can connect to");
        }
        secured.requireSafe(flag, address);
        return address;
    }

    private List<Duration> electionTimeout() {
        String[] parts = electionTimeout.split("\\.\\.", -1);
        if (parts.length != 2) {
            throw new IllegalArgumentException(
                    "--election-timeout: '" + electionTimeout + "' is not of the form MIN..MAX, e.g. 500ms..1000ms");
        }
        return List.of(time("--election-timeout", parts[0]), time("--election-timeout", parts[1]));
    }

    private static Duration time(String flag, String text) {
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(flag + ": " + e.getMessage(), e);
        }
    }

    private static InetSocketAddress address(String flag, String text) {
        try {
            return Peer.address(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(flag + ": " + e.getMessage(), e);
        }
    }

    private OnFollower onFollower() {
        return switch (onFollower) {
            case "redirect" -> OnFollower.REDIRECT;
            case "forward" -> OnFollower.FORWARD;
            default ->
                throw new IllegalArgumentException(
                        "--on-follower: expected redirect or forward, not '" + onFollower + "'");
        };
    }

    private ConsistentReads consistentReads() {
        return switch (consistentReads) {
            case "read-index" -> ConsistentReads.READ_INDEX;
            case "log" -> ConsistentReads.LOG;
            case "ratis" -> ConsistentReads.RATIS;
            default ->
                throw new IllegalArgumentException("--consistent-reads: expected read-index, log or ratis, not '"
                        + consistentReads.toLowerCase(Locale.ROOT) + "'");
        };
    }
}
