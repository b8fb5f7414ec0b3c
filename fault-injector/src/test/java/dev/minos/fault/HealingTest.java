package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.life.ProcessLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealingTest {
    private static final int ENOSPC = 28;

    private boolean full;
    private boolean blind;
    private int refusals;
    private long met;

    /** A disk that does not let itself be emptied so many times. */
    private final Disk disk = (Disk) Proxy.newProxyInstance(
            Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                switch (method.getName()) {
                    case "impose" -> full = true;
                    case "lift" -> {
                        if (refusals-- > 0) {
                            throw new IOException("not now");
                        }
                        full = false;
                    }
                    case "look" -> {
                        return new Disk.Look(full && !blind ? ENOSPC : 0, 0, 0, Duration.ZERO);
                    }
                    case "troubles" -> {
                        return full ? List.of("full") : List.of();
                    }
                    case "met" -> {
                        return met++;
                    }
                    case "counters" -> {
                        return "";
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                }
                return null;
            });

    private final Cluster cluster = new ClusterOfOne() {
        @Override
        public Disk disk(String node) {
            return disk;
        }

        /** One that does not run. */
        @Override
        public NodeProcess process(String node) {
            return (NodeProcess) Proxy.newProxyInstance(
                    NodeProcess.class.getClassLoader(),
                    new Class<?>[] {NodeProcess.class},
                    (proxy, method, arguments) ->
                            method.getName().equals("lives") ? new ProcessLog(Path.of("absent.log")) : false);
        }
    };

    /** Nobody saw that it was there, and it may be all the same. */
    @Test
    void whatWasGivenUpAndCouldNotBeUndoneIsHealedWithTheRest() {
        Injector injector = new Injector(cluster, FaultLog.unwritten(System::nanoTime), 1);
        blind = true;
        refusals = 1;
        Injection fault = injector.inject(Fault.parse("disk-full n1"));
        assertEquals(FaultLog.Phase.FAILED, fault.outcome());
        assertEquals(List.of(fault), injector.open());
        assertTrue(full);
        injector.healAll();
        assertEquals(List.of(), injector.open());
        assertFalse(full);
    }

    @Test
    void whatCouldNotBeHealedIsStillInForceAndHealedWithTheRest() {
        List<String> steps = new ArrayList<>();
        FaultLog log = FaultLog.unwritten(System::nanoTime);
        log.onEntry(entry -> steps.add(entry.phase() + (entry.reason() == null ? "" : " " + entry.reason())));
        Injector injector = new Injector(cluster, log, 1);
        refusals = 2;
        Injection fault = injector.inject(Fault.parse("disk-full n1"));
        fault.close();
        fault.close();
        assertEquals(List.of(fault), injector.open());
        injector.healAll();
        injector.healAll();
        assertEquals(List.of(), injector.open());
        assertEquals(
                List.of("INSTALLED", "FAILED healing failed: not now", "FAILED healing failed: not now", "HEALED"),
                steps);
    }
}
