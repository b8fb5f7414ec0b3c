package dev.minos.testbed.minos;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.JvmUnderTest;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Verdict;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.history.History;
import dev.minos.history.Recorder;
import dev.minos.kv.client.KvClient;
import dev.minos.system.Rig;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transactions and leases of Minos' own nodes stay linearizable while leaders are killed and cut off. */
@Timeout(600)
class TxnUnderFaultsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    Path directory;

    private final AtomicBoolean stopped = new AtomicBoolean();
    private final List<Future<?>> clients = new ArrayList<>();

    @Test
    @TakesLong
    void historiesOfTransactionsAndLeasesAreLinearizable() throws Exception {
        assertLinearizableUnder("isolate leader", "kill leader", "isolate leader", "kill leader");
    }

    private void assertLinearizableUnder(String... faults) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        long origin = System.nanoTime();
        try (MinosSystem system = new MinosSystem(
                        3, directory, Map.of("snapshot-every", "100"), 7, Rig.plain(), JvmUnderTest.build());
                Recorder txnHistory =
                        Recorder.create(directory.resolve("txn.jsonl"), () -> System.nanoTime() - origin);
                Recorder leaseHistory =
                        Recorder.create(directory.resolve("leases.jsonl"), () -> System.nanoTime() - origin)) {
            system.start(PATIENCE);
            TxnWorkload txns = new TxnWorkload(txnHistory);
            LeaseWorkload leases = new LeaseWorkload(leaseHistory);
            // One client for each node, so that some keep asking a leader that has been cut off.
            for (int i = 0; i < 3; i++) {
                int first = i;
                clients.add(threads.submit(() -> with(system, first, kv -> txns.step(kv, first))));
                clients.add(threads.submit(() -> with(system, first, kv -> leases.step(kv, first))));
            }
            awaitProgress(txns, leases);
            try (FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(system.cluster(), log, 7)) {
                for (String fault : faults) {
                    try (Injection injection = injector.inject(Fault.parse(fault))) {
                        assertTrue(injection.isInstalled(), String.valueOf(injection.entry()));
                        awaitProgress(txns, leases);
                    }
                    await("all nodes to serve after " + fault, system::isReady);
                }
            }
            await("a lease to expire", () -> leases.expired() > 0);
            stopped.set(true);
            for (Future<?> client : clients) {
                client.get();
            }
            try (KvClient kv =
                    KvClient.builder(addresses(system, 0)).deadline(PATIENCE).build()) {
                txns.readAll(kv);
                await(
                        "abandoned leases to expire",
                        () -> !kv.list(LeaseWorkload.PREFIX).iterator().hasNext());
            }
            assertLinearizable(txnHistory.snapshot(), TxnWorkload.MODEL);
            assertLinearizable(leaseHistory.snapshot(), LeaseWorkload.MODEL);
        } finally {
            stopped.set(true);
            threads.shutdownNow();
        }
    }

    private interface Step {
        void with(KvClient kv) throws InterruptedException;
    }

    private Void with(MinosSystem system, int first, Step step) throws InterruptedException {
        // Short, so that some requests are retried after they took effect and some stay indeterminate.
        try (KvClient kv = KvClient.builder(addresses(system, first))
                .attemptTimeout(Duration.ofMillis(700))
                .deadline(Duration.ofSeconds(2))
                .build()) {
            while (!stopped.get()) {
                step.with(kv);
            }
        }
        return null;
    }

    private static String[] addresses(MinosSystem system, int first) {
        List<String> addresses =
                new ArrayList<>(system.nodes().stream().map(system::address).toList());
        Collections.rotate(addresses, first);
        return addresses.toArray(String[]::new);
    }

    private void awaitProgress(TxnWorkload txns, LeaseWorkload leases) throws Exception {
        int committed = txns.committed() + 30;
        int attached = leases.attached() + 10;
        await("acknowledged writes", () -> txns.committed() >= committed && leases.attached() >= attached);
    }

    private void await(String what, BooleanSupplier condition) throws Exception {
        Await.until(what, PATIENCE, () -> {
            for (Future<?> client : clients) {
                if (client.isDone()) {
                    client.get();
                }
            }
            return condition.getAsBoolean();
        });
    }

    private static void assertLinearizable(History history, Model<?> model) {
        Verdict verdict = Linearizability.check(history, CheckOptions.defaults().withModel(model));
        assertInstanceOf(Verdict.Linearizable.class, verdict, () -> model.name() + ": " + verdict);
    }
}
