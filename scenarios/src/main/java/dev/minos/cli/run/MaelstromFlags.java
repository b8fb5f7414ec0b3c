package dev.minos.cli.run;

import dev.minos.checker.txn.IsolationLevel;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.drivers.maelstrom.NodeProgram.Latency;
import dev.minos.scenario.internal.judge.rule.Limits;
import dev.minos.testbed.maelstrom.FaultKind;
import dev.minos.testbed.maelstrom.MaelstromOptions;
import dev.minos.testbed.maelstrom.Settings;
import dev.minos.testbed.maelstrom.Task;
import dev.minos.testbed.maelstrom.Topology;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of Maelstrom that shape a test, with its defaults. */
public final class MaelstromFlags {
    private static final int MAX_NODES = 25;
    private static final int MAX_CLIENTS = 2000;
    private static final int MAX_COUNT = 1_000_000;
    private static final int MAX_SECONDS = 86_400;

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            description = "Workload: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, lin-kv,"
                    + " txn-list-append or txn-rw-register. Default: lin-kv.")
    private String workload = "lin-kv";

    @Option(names = "--node-count", paramLabel = "N", description = "Number of nodes, named from n0. Default: 5.")
    private @Nullable Integer nodeCount;

    @Option(
            names = "--nodes",
            paramLabel = "NAME",
            split = ",",
            description = "Node names, of which only the number is used; --node-count overrides it. Default: none.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description = "One more name for --nodes; may be repeated. Default: none.")
    private List<String> moreNames = new ArrayList<>();

    @Option(
            names = "--concurrency",
            paramLabel = "N|Nn",
            description = "Number of clients; 2n is two for each node. Default: 2n for lin-kv, otherwise 1n.")
    private @Nullable String concurrency;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description =
                    "Requests per second, of all clients together; 0 runs the nodes without requests. Default: 5.")
    private double rate = 5;

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "Duration of the test; extended by up to 15 s if too few writes succeed. Default: 60.")
    private double timeLimit = 60;

    @Option(
            names = "--latency",
            paramLabel = "MILLIS",
            description = "Mean latency of messages between nodes and to services. Default: 0.")
    private int latency;

    @Option(
            names = "--latency-dist",
            paramLabel = "TYPE",
            description = "Distribution of that latency: constant, uniform or exponential. Default: constant.")
    private String latencyDistribution = "constant";

    @Option(
            names = "--nemesis",
            paramLabel = "FAULT",
            split = ",",
            description = "Faults to inject: partition, delay, loss, duplicate, reorder, pause, kill. Default: none.")
    private List<String> nemesis = new ArrayList<>();

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "Mean duration of a fault, and of the time between two. Default: 10.")
    private double interval = 10;

    @Option(
            names = "--consistency-models",
            paramLabel = "LEVELS",
            description = "Comma-separated isolation levels to check transactions against. Default:"
                    + " strict-serializable.")
    private String models = "strict-serializable";

    @Option(
            names = "--availability",
            paramLabel = "total|SHARE",
            description = "Share of requests, from 0 to 1, that must be served. Default: 0.")
    private String availability = "0";

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "Number of keys in use at a time. Default: 10, or for lin-kv one for every 2n clients.")
    private @Nullable Integer keys;

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            description = "Maximum number of random steps in a transaction. Default: 4.")
    private int maxSteps = 4;

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description = "Number of writes after which a key is replaced. Default: 16.")
    private int writesPerKey = 16;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description = "Neighbours that broadcast suggests to the nodes: grid, line, total, tree, tree2, tree3 or"
                    + " tree4. Default: grid.")
    private String topology = "grid";

    @Option(
            names = "--limit",
            paramLabel = "NAME=VALUE",
            split = ",",
            description = "Fail unless a figure stays under this value: msgs-per-op, or median-latency, p95-latency,"
                    + " p99-latency or max-latency, such as max-latency=600ms. Default: none.")
    private List<String> limits = new ArrayList<>();

    @Option(
            names = "--challenge",
            paramLabel = "3d|3e",
            description = "The limits of this Gossip Glomers challenge; it sets no other option. Default: none.")
    private @Nullable String challenge;

    /** @param told hears what is left out */
    public MaelstromOptions options(Consumer<String> told) {
        Task task = task();
        int nodes = nodes();
        within("--node-count", nodes, 1, MAX_NODES);
        if (nodeCount == null && !names().isEmpty() && !names().equals(NodeProgram.names(nodes))) {
            told.accept("the nodes are named " + String.join(", ", NodeProgram.names(nodes)));
        }
        if (rate != 0) {
            within("--rate", rate, Settings.MIN_RATE, MAX_COUNT);
        }
        within("--time-limit", timeLimit, 0.1, MAX_SECONDS);
        within("--nemesis-interval", interval, 0.01, MAX_SECONDS);
        within("--max-txn-length", maxSteps, 1, Settings.MAX_STEPS);
        within("--max-writes-per-key", writesPerKey, 1, Integer.MAX_VALUE);
        int clients = clients(task);
        int keyCount = keys != null ? keys : task == Task.LIN_KV ? Math.max(1, clients / (2 * nodes)) : 10;
        within("--key-count", keyCount, 1, MAX_COUNT);
        return new MaelstromOptions(
                new Settings(
                        task,
                        rate,
                        availability(),
                        levels(),
                        maxSteps,
                        writesPerKey,
                        OptionValues.named("topology", topology, List.of(Topology.values()), Topology::text),
                        limits(task),
                        Settings.Ending.MAELSTROM),
                nodes,
                clients,
                keyCount,
                latency().mean(),
                seconds(timeLimit),
                new MaelstromOptions.Nemesis(faults(told), seconds(interval)));
    }

    private Limits limits(Task task) {
        List<String> all = new ArrayList<>(limits);
        if (challenge != null) {
            all.add(
                    0,
                    switch (challenge) {
                        case "3d" -> "msgs-per-op=30,median-latency=400ms,max-latency=600ms";
                        case "3e" -> "msgs-per-op=20,median-latency=1s,max-latency=2s";
                        default ->
                            throw new UsageException(
                                    "--challenge is '" + challenge + "', but only 3d and 3e have limits.");
                    });
        }
        try {
            Limits parsed = all.isEmpty() ? Limits.NONE : Limits.parse(String.join(",", all));
            if (parsed.hasLatency() && !task.isOfASet()) {
                throw new UsageException("Only broadcast and g-set have stable latencies to limit.");
            }
            return parsed;
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private int nodes() {
        return nodeCount != null ? nodeCount : names().isEmpty() ? 5 : names().size();
    }

    private List<String> names() {
        return Stream.concat(names.stream(), moreNames.stream()).toList();
    }

    Latency latency() {
        within("--latency", latency, 0, MAX_COUNT);
        return new Latency(
                Duration.ofMillis(latency),
                OptionValues.named(
                        "latency distribution",
                        latencyDistribution,
                        List.of(Latency.Distribution.values()),
                        Latency.Distribution::text));
    }

    private Task task() {
        return OptionValues.named("workload", workload, List.of(Task.values()), Task::text);
    }

    private int clients(Task task) {
        String text = concurrency != null ? concurrency : task == Task.LIN_KV ? "2n" : "1n";
        if (!text.matches("\\d{1,6}n?")) {
            throw new UsageException("--concurrency is '" + text + "', expected a number such as 10 or 2n.");
        }
        int clients = Integer.parseInt(text.replace("n", "")) * (text.endsWith("n") ? nodes() : 1);
        within("--concurrency", clients, 1, MAX_CLIENTS);
        return clients;
    }

    private double availability() {
        if (availability.equals("total")) {
            return 1;
        }
        if (!availability.matches("0|0?\\.\\d+|1(\\.0+)?")) {
            throw new UsageException("--availability is '" + availability + "', expected total or 0 to 1.");
        }
        return Double.parseDouble(availability);
    }

    private List<IsolationLevel> levels() {
        try {
            return Settings.levels(models);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private List<FaultKind> faults(Consumer<String> told) {
        List<FaultKind> kinds = nemesis.stream()
                .map(text -> OptionValues.named("fault", text.strip(), List.of(FaultKind.values()), FaultKind::text))
                .distinct()
                .toList();
        kinds.stream()
                .filter(kind -> kind.faults(nodes()).isEmpty())
                .forEach(kind -> told.accept(workload + " runs without " + kind.text() + ", which needs two nodes"));
        return kinds;
    }

    private static void within(String option, double value, double least, double most) {
        if (!(value >= least && value <= most)) {
            throw new UsageException(
                    option + " is " + text(value) + ", expected " + text(least) + " to " + text(most) + ".");
        }
    }

    private static String text(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : String.valueOf(number);
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }
}
