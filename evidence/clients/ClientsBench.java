package dev.minos.cli.bench;

import dev.minos.cli.bench.RegistryApi.Request;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Lease;
import dev.minos.cli.bench.targets.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The Java client on three nodes of Minos, and jetcd on three of etcd. Both clusters stay up, and take turns. */
public final class ClientsBench {
    private static final Duration LONG = Duration.ofMinutes(2);

    private record Row(String name, int threads, Callable<Session> ours, Callable<Session> theirs) {}

    /** The processor time is that of this process, so it leaves out the nodes. */
    private record Figure(double perSecond, double cpuMicros) {}

    public static void main(String[] arguments) throws Exception {
        byte[] value = new byte[0];
        List<String> node = List.of(Path.of("minos").toAbsolutePath().toString(), "node");
        try (BenchDirectory directory = BenchDirectory.below(Path.of("."));
                BenchCluster minos = new MinosCluster(3, Files.createTempDirectory(directory.path(), "m"), value, node);
                BenchCluster etcd = new EtcdCluster(3, Files.createTempDirectory(directory.path(), "e"), value)) {
            minos.start();
            etcd.start();
            String[] endpoints = minos.nodes().stream().map(id -> "127.0.0.1:" + minos.httpOf(id).getPort()).toArray(String[]::new);
            try (JavaClientApi ours = new JavaClientApi(minos);
                    KvClient patient = KvClient.builder(endpoints).deadline(LONG).build();
                    JetcdApi theirs = new JetcdApi(etcd)) {
                IntFunction<CompletableFuture<?>> put = key -> patient.async().put("bench-" + key, RegistryApi.VALUE);
                burst(Load.KEYS, put);
                burst(Load.KEYS, theirs::put);
                List<Row> rows = new ArrayList<>(rows(ours, patient, theirs));
                HttpApi bare = new HttpApi(minos);
                rows.add(new Row("PUT 64, bare sockets", 64, () -> bare.open(Request.PUT, minos.awaitLeader()), () -> theirs.open(Request.PUT, "")));
                rows.removeIf(row -> !row.name().matches(System.getProperty("only", ".*")));
                compare(rows);
                int count = Integer.getInteger("async", 100_000);
                print(count + " asynchronous puts", List.of(burst(count, put)), List.of(burst(count, theirs::put)));
            }
        }
        System.exit(0);
    }

    private static List<Row> rows(RegistryApi ours, KvClient kv, JetcdApi theirs) {
        List<Row> rows = new ArrayList<>();
        for (Request request : Request.values()) {
            boolean isBasic = request == Request.PUT || request == Request.LINEARIZABLE_READ;
            for (int threads : isBasic ? List.of(64, 16, 1) : List.of(64)) {
                rows.add(new Row(request + " " + threads, threads, () -> ours.open(request, ""), () -> theirs.open(request, "")));
            }
        }
        rows.add(new Row("LOCK 40", 40, () -> JavaClientApi.calling(key -> lock(kv)), () -> JavaClientApi.calling(theirs.locker())));
        return rows;
    }

    private static boolean lock(KvClient kv) {
        try (Lease lock = kv.lock("locks/one", "bench", Duration.ofSeconds(30), LONG).orElseThrow()) {
            return lock.isHeld();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void compare(List<Row> rows) throws Exception {
        // Our nodes compile their code while they run; of etcd, only the client does.
        measure(rows.get(0).ours(), rows.get(0).threads(), 12_000);
        for (Row row : rows) {
            measure(row.ours(), row.threads(), 3000);
            measure(row.theirs(), row.threads(), 1000);
        }
        // Puts are measured last, when the nodes have compiled what they share with the other requests.
        Collections.reverse(rows);
        for (Row row : rows) {
            List<Figure> ours = new ArrayList<>();
            List<Figure> theirs = new ArrayList<>();
            for (int round = 0; round < Integer.getInteger("rounds", 3); round++) {
                ours.add(measure(row.ours(), row.threads(), 1000));
                theirs.add(measure(row.theirs(), row.threads(), 1000));
            }
            print(row.name(), ours, theirs);
        }
    }

    /** Counts what closed loops complete in a window. */
    private static Figure measure(Callable<Session> connector, int threads, long millis) throws Exception {
        List<Session> sessions = new ArrayList<>();
        while (sessions.size() < threads) {
            sessions.add(connector.call());
        }
        LongAdder done = new LongAdder();
        AtomicBoolean isOver = new AtomicBoolean();
        List<FutureTask<?>> loops = new ArrayList<>();
        for (Session session : sessions) {
            SplittableRandom random = new SplittableRandom(loops.size());
            loops.add(new FutureTask<>(() -> loop(session, random, done, isOver)));
            new Thread(loops.get(loops.size() - 1), "bench-client").start();
        }
        Thread.sleep(250);
        done.reset();
        long began = System.nanoTime();
        long cpu = cpuNanos();
        Thread.sleep(millis);
        Figure figure = figure(done.sum(), began, cpu);
        isOver.set(true);
        for (FutureTask<?> loop : loops) {
            loop.get();
        }
        return figure;
    }

    private static Void loop(Session session, SplittableRandom random, LongAdder done, AtomicBoolean isOver) throws IOException {
        try (session) {
            while (!isOver.get()) {
                done.add(session.perform(random.nextInt(Load.KEYS)) ? 1 : 0);
            }
            return null;
        }
    }

    /** Starts all puts at once. Only those that succeed count. */
    private static Figure burst(int count, IntFunction<CompletableFuture<?>> put) {
        long began = System.nanoTime();
        long cpu = cpuNanos();
        List<CompletableFuture<Boolean>> puts = IntStream.range(0, count)
                .mapToObj(i -> put.apply(i % Load.KEYS).handle((result, failure) -> failure == null))
                .toList();
        long done = puts.stream().filter(CompletableFuture::join).count();
        System.err.printf("%,d of %,d puts succeeded%n", done, count);
        return figure(done, began, cpu);
    }

    private static Figure figure(long done, long beganNanos, long cpuBeforeNanos) {
        return new Figure(done * 1e9 / (System.nanoTime() - beganNanos), (cpuNanos() - cpuBeforeNanos) / 1e3 / done);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static void print(String name, List<Figure> ours, List<Figure> theirs) {
        System.out.printf("| %s | %s | %s | %.2f | %.0f and %.0f us |%n",
                name, rates(ours).text("%,.0f"), rates(theirs).text("%,.0f"), rates(ours).median() / rates(theirs).median(), cpu(ours), cpu(theirs));
    }

    private static Spread rates(List<Figure> figures) {
        return new Spread(figures.stream().map(Figure::perSecond).toList());
    }

    private static double cpu(List<Figure> figures) {
        return new Spread(figures.stream().map(Figure::cpuMicros).toList()).median();
    }
}
