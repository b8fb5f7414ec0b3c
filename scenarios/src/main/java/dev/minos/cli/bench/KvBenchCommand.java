package dev.minos.cli.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos bench kv}. */
@Command(
        name = "kv",
        sortOptions = false,
        description = "Measure throughput, latency, failover and startup of a cluster of Minos nodes," + " with fsync.")
public final class KvBenchCommand extends Subcommand {
    private static final int VALUE_BYTES = 128;
    private static final int MOST_CLIENTS = 1000;

    @Option(names = "--vs", paramLabel = "etcd", description = "Store to compare with, measured in the same run.")
    private @Nullable String versus;

    @Option(
            names = "--clients",
            paramLabel = "1,16,64",
            split = ",",
            hideParamSyntax = true,
            defaultValue = "1,16,64",
            description = "Numbers of closed-loop clients. Default: ${DEFAULT-VALUE}.")
    private List<Integer> clients = List.of(1, 16, 64);

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes. Default: ${DEFAULT-VALUE}.")
    private int nodes = 3;

    @Option(
            names = "--time",
            paramLabel = "3s",
            description = "Duration of each measurement. Default: ${DEFAULT-VALUE}.")
    private String time = "3s";

    @Option(
            names = "--warm-up",
            paramLabel = "20s",
            description = "Warm-up before each request type. Default: ${DEFAULT-VALUE}.")
    private String warmUp = "20s";

    @Option(
            names = "--trials",
            paramLabel = "N",
            description = "Number of times the leader is killed. Default: ${DEFAULT-VALUE}.")
    private int trials = 20;

    @Option(
            names = "--ages",
            paramLabel = "2s,10s,60s",
            split = ",",
            hideParamSyntax = true,
            defaultValue = "2s,10s,60s",
            description = "Ages at which the part young measures a cluster. Default: ${DEFAULT-VALUE}.")
    private List<String> ages = List.of("2s", "10s", "60s");

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of fresh clusters per store in the part young. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(
            names = "--parts",
            paramLabel = "load,failover,start,young,worst-case",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Parts to measure; young measures writes on fresh clusters, and worst-case times a small write beside"
                            + " the most expensive requests. Default: all.")
    private List<String> parts = List.of();

    @Option(
            names = "--requests",
            paramLabel = "write,linearizable-read,leader-read,local-read",
            split = ",",
            hideParamSyntax = true,
            description = "Request types to measure. Default: all.")
    private List<String> requests = List.of();

    @Option(
            names = "--below",
            paramLabel = "DIR",
            description = "Directory for the nodes' temporary data. Default: the current one.")
    private Path below = Path.of(".");

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        KvBench.Plan plan = plan();
        List<Duration> measuredAges = ages.stream()
                .map(age -> OptionValues.duration("--ages", age, "3s"))
                .toList();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter progress = json ? spec.commandLine().getErr() : out;
        KvBench bench = new KvBench(plan, VALUE_BYTES, line -> {
            progress.println(line);
            progress.flush();
        });
        progress.println("values of " + VALUE_BYTES + " bytes; data on "
                + Files.getFileStore(plan.below()).type() + "; "
                + Runtime.getRuntime().availableProcessors() + " cores, shared with the clients");
        List<KvBench.Outcome> outcomes = new ArrayList<>();
        List<KvBench.Maker> stores =
                versus == null ? List.of(MinosCluster::new) : List.of(MinosCluster::new, EtcdCluster::new);
        for (KvBench.Maker store : stores) {
            outcomes.add(bench.run(store));
        }
        YoungBench young = bench.young(measuredAges);
        boolean hasYoung = plan.parts().contains(KvBench.Part.YOUNG);
        if (hasYoung) {
            young.run(stores, rounds);
        }
        if (json) {
            ObjectNode root = Table.json(outcomes);
            young.addTo(root);
            out.println(root);
            return ExitCode.AS_EXPECTED;
        }
        if (hasYoung) {
            out.println();
            young.lines().forEach(out::println);
        }
        if (!hasYoung || plan.parts().size() > 1) {
            out.println();
            out.println("Throughput in requests/s (p50 and p99 latency in ms):");
            Table.load(outcomes).forEach(out::println);
            out.println();
            Table.times(outcomes).forEach(out::println);
            Table.worstCases(outcomes.get(0).worstCases()).forEach(out::println);
        }
        return ExitCode.AS_EXPECTED;
    }

    private KvBench.Plan plan() throws IOException {
        if (versus != null && !versus.equals("etcd")) {
            throw new UsageException("--vs is '" + versus + "', expected etcd.");
        }
        if (versus != null) {
            Path ignored = EtcdCluster.program();
        }
        requireClients(clients);
        if (nodes < 1 || nodes > 9 || trials < 1 || trials > 1000) {
            throw new UsageException("--nodes expects 1 to 9, --trials 1 to 1000.");
        }
        if (rounds < 1 || ages.isEmpty()) {
            throw new UsageException("--rounds expects at least 1, and --ages at least one time.");
        }
        OptionValues.requireDirectory(below);
        return new KvBench.Plan(
                nodes,
                clients,
                OptionValues.duration("--warm-up", warmUp, "3s"),
                OptionValues.duration("--time", time, "3s"),
                trials,
                chosen(),
                EnumSet.copyOf(OptionValues.someOf(
                        "--requests",
                        requests,
                        List.of(Operation.values()),
                        kind -> kind.text().replace(' ', '-'))),
                below);
    }

    private Set<KvBench.Part> chosen() {
        if (parts.isEmpty()) {
            return EnumSet.allOf(KvBench.Part.class);
        }
        try {
            return parts.stream()
                    .map(part ->
                            KvBench.Part.valueOf(part.toUpperCase(Locale.ROOT).replace('-', '_')))
                    .collect(Collectors.toCollection(() -> EnumSet.noneOf(KvBench.Part.class)));
        } catch (IllegalArgumentException e) {
            throw new UsageException("--parts is '" + String.join(",", parts)
                    + "', expected some of load,failover,start,young,worst-case.");
        }
    }

    static void requireClients(List<Integer> clients) {
        if (clients.isEmpty() || clients.stream().anyMatch(number -> number < 1 || number > MOST_CLIENTS)) {
            throw new UsageException("--clients expects numbers from 1 to " + MOST_CLIENTS + ".");
        }
    }
}
