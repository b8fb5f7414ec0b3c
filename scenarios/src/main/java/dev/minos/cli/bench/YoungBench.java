package dev.minos.cli.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Write throughput of fresh clusters at given ages, counted from when all nodes are ready. Each round starts a new cluster of
 * each store in turn. A store that does not compile while it runs is measured only at the first age. One thread.
 */
final class YoungBench {
    private static final Duration WINDOW = Duration.ofSeconds(1);
    private static final int AGEING_CLIENTS = 16;

    private final KvBench.Plan plan;
    private final List<Duration> ages;
    private final byte[] value;
    private final Consumer<String> tell;
    private final Map<Sample, List<Double>> perSecond = new LinkedHashMap<>();
    private final Map<String, String> versions = new LinkedHashMap<>();

    private record Sample(Load.Cell cell, Duration age) {}

    YoungBench(KvBench.Plan plan, List<Duration> ages, byte[] value, Consumer<String> tell) {
        this.plan = plan;
        this.ages = ages.stream().distinct().sorted().toList();
        this.value = value.clone();
        this.tell = tell;
    }

    /** @param stores ours first */
    void run(List<KvBench.Maker> stores, int rounds) throws IOException, InterruptedException {
        // Round 0 compiles this process's clients, on clusters that are then discarded.
        for (int round = 0; round <= rounds; round++) {
            for (KvBench.Maker store : stores) {
                try (BenchDirectory directory = BenchDirectory.below(plan.below());
                        BenchCluster cluster = store.make(plan.nodes(), directory.path(), value)) {
                    versions.put(cluster.name(), cluster.version());
                    cluster.start();
                    if (round == 0) {
                        for (String protocol : cluster.protocols()) {
                            write(
                                    cluster,
                                    protocol,
                                    AGEING_CLIENTS,
                                    plan.warmUp().dividedBy(2));
                        }
                    } else {
                        measure(cluster);
                    }
                }
            }
        }
    }

    private void measure(BenchCluster cluster) throws IOException, InterruptedException {
        long ready = System.nanoTime();
        for (Duration age : cluster.isCompiledWhileItRuns() ? ages : ages.subList(0, 1)) {
            Duration left = age.minusNanos(System.nanoTime() - ready);
            if (left.toMillis() > 0) {
                write(cluster, cluster.protocols().get(0), AGEING_CLIENTS, left);
            }
            for (String protocol : cluster.protocols()) {
                for (int clients : plan.clients()) {
                    Load.Figures figures = write(cluster, protocol, clients, WINDOW);
                    tell.accept("after " + text(age) + ": " + Table.line(figures));
                    perSecond
                            .computeIfAbsent(new Sample(figures.cell(), age), sample -> new ArrayList<>())
                            .add(figures.perSecond());
                }
            }
        }
    }

    /** Connections are set up in a short lead-in, which does not count. */
    private static Load.Figures write(BenchCluster cluster, String protocol, int clients, Duration time)
            throws IOException, InterruptedException {
        Duration leadIn = time.equals(WINDOW) ? WINDOW.dividedBy(4) : Duration.ZERO;
        return new Load(cluster, leadIn, time).run(protocol, Operation.WRITE, clients);
    }

    /** A Markdown table; the other store appears with the interface that has the higher median. */
    List<String> lines() {
        List<String> stores = List.copyOf(versions.keySet());
        boolean compares = stores.size() > 1;
        List<String> lines = new ArrayList<>();
        lines.add("Writes/s of a fresh cluster, median (min to max):");
        lines.add("| age | clients | " + String.join(" | ", versions.values()) + (compares ? " | ratio |" : " |"));
        lines.add("|---|---|---|" + (compares ? "---|---|" : ""));
        perSecond.forEach((sample, values) -> {
            if (sample.cell.store().equals(stores.get(0))) {
                Spread ours = new Spread(values);
                lines.add("| " + text(sample.age) + " | " + sample.cell.clients() + " | " + ours.text("%,.0f") + " |"
                        + (compares ? beside(ours, stores.get(1), sample.cell.clients()) : ""));
            }
        });
        return lines;
    }

    private String beside(Spread ours, String store, int clients) {
        Map.Entry<Sample, List<Double>> fastest = perSecond.entrySet().stream()
                .filter(each -> each.getKey().cell.store().equals(store)
                        && each.getKey().cell.clients() == clients)
                .max(Comparator.comparingDouble(each -> new Spread(each.getValue()).median()))
                .orElseThrow();
        Spread theirs = new Spread(fastest.getValue());
        return String.format(
                Locale.ROOT,
                " %s, %s | %.2f |",
                theirs.text("%,.0f"),
                fastest.getKey().cell.protocol(),
                ours.median() / theirs.median());
    }

    void addTo(ObjectNode root) {
        versions.forEach((store, version) -> root.withObjectProperty(store).put("version", version));
        perSecond.forEach((sample, values) -> values.forEach(root.withObjectProperty(sample.cell.store())
                .withArray("young")
                .addObject()
                .put("ageMillis", sample.age.toMillis())
                .put("protocol", sample.cell.protocol())
                .put("clients", sample.cell.clients())
                .putArray("perSecond")::add));
    }

    private static String text(Duration age) {
        return age.toMillisPart() == 0 ? age.toSeconds() + " s" : age.toMillis() + " ms";
    }
}
