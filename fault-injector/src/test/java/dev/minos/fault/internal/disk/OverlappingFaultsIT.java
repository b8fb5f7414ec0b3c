package dev.minos.fault.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.namespace.Inside;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Faults that meet on one node take effect or are skipped; none hangs or fails. */
@Timeout(120)
@TakesLong
class OverlappingFaultsIT {
    private static final String IDLE = "echo x > used && sync used && touch ready && exec sleep 600";

    @BeforeEach
    void assumePossible() {
        String obstacle = VolatileDisk.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
    }

    @Test
    void faultsThatWouldWaitForAHeldFsyncAreSkipped() throws Exception {
        Inside.run(LosingPower.class);
    }

    public static final class LosingPower implements Inside.Body {
        @Override
        public void run() throws Exception {
            String script = "echo x > used; touch ready; until [ -e ../go ]; do sleep 0.02; done; rm ../go;"
                    + " exec dd if=/dev/urandom of=log bs=65536 count=1 conv=fsync status=none";
            try (OneNode node = started(script);
                    Injector injector = injector(node)) {
                CompletableFuture<Injection> torn =
                        CompletableFuture.supplyAsync(() -> injector.inject(Fault.parse("torn-write n1 log")));
                Await.until("the power failure to begin", () -> {
                    try (Injection save = injector.inject(Fault.parse("save n1"))) {
                        return !save.isInstalled();
                    }
                });
                for (String fault : List.of("pause", "stop", "roll", "wipe", "save", "unsync-drop")) {
                    assertSkipped(injector, fault + " n1", "losing power");
                }
                Files.createFile(node.data().resolveSibling("go"));
                assertTrue(torn.get().isInstalled(), torn.get().entry().toString());
                torn.get().close();
                assertInstalled(injector, "pause n1").close();
            }
        }
    }

    @Test
    void aFailingDiskMakesNoOtherFaultFail() throws Exception {
        Inside.run(FailingDisk.class);
    }

    public static final class FailingDisk implements Inside.Body {
        @Override
        public void run() throws Exception {
            try (OneNode node = started(IDLE);
                    Injector injector = injector(node)) {
                NodeProcess process = node.process("n1");
                Injection errors = assertInstalled(injector, "disk-error n1");
                assertSkipped(injector, "save n1", "disk-error");
                assertSkipped(injector, "truncate n1", "disk-error");
                assertSkipped(injector, "slow-fsync n1 5ms", "EIO");
                assertSkipped(injector, "disk-full n1", "EIO");
                assertInstalled(injector, "unsync-drop n1").close();
                Await.until("the restarted node to give up", () -> !process.isAlive());
                assertTrue(process.wasEnded(), "its exit is no crash");
                errors.close();
                assertTrue(process.isAlive());
            }
        }
    }

    @Test
    void aDelayShorterThanTheStartOfAProcessIsVerifiedBothWays() throws Exception {
        Inside.run(ShortDelay.class);
    }

    public static final class ShortDelay implements Inside.Body {
        @Override
        public void run() throws Exception {
            try (OneNode node = started(IDLE)) {
                Effect effect = Fault.parse("slow-fsync n1 1ms").on(node);
                effect.install();
                assertTrue(effect.installed().proven());
                effect.undo();
                assertTrue(effect.undone().proven());

                node.disk.impose(new DiskTrouble.SlowFsync(Duration.ofMillis(1)));
                assertTrue(node.disk.look().fsyncTook().toMillis() >= 1);
            }
        }
    }

    private static OneNode started(String script) throws Exception {
        OneNode node = new OneNode(script);
        node.process("n1").start();
        Await.until("the node to be ready", () -> Files.exists(node.data().resolve("ready")));
        return node;
    }

    private static Injector injector(OneNode node) {
        return new Injector(node, FaultLog.unwritten(System::nanoTime), 1);
    }

    private static Injection assertInstalled(Injector injector, String fault) {
        Injection injection = injector.inject(Fault.parse(fault));
        assertTrue(injection.isInstalled(), injection.entry().toString());
        return injection;
    }

    private static void assertSkipped(Injector injector, String fault, String reason) {
        FaultLog.Entry entry = injector.inject(Fault.parse(fault)).entry();
        assertEquals(FaultLog.Phase.SKIPPED, entry.phase(), entry.toString());
        assertTrue(String.valueOf(entry.reason()).contains(reason), entry.toString());
    }
}
