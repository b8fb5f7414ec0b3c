package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.LocalProcess;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.Plan;
import dev.minos.fault.ProcessGuard;
import dev.minos.fault.ProxyNetwork;
import dev.minos.fault.RaftControl;
import dev.minos.fault.Schedules;
import dev.minos.fault.ssh.RemoteHost;
import dev.minos.fault.ssh.RemoteNetwork;
import dev.minos.fault.ssh.RemoteProcess;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README of the fault injector. */
class FaultsTest {
    @TempDir
    Path run;

    private record OneNode(NodeProcess node, Network network, Path home) implements Cluster {
        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public String leader() {
            return "n1";
        }

        @Override
        public NodeProcess process(String name) {
            return node;
        }

        @Override
        public Path directory(String name) {
            return home;
        }

        @Override
        public RaftControl raft() {
            return null;
        }
    }

    private NodeProcess.Spec sleeper() {
        return new NodeProcess.Spec("n1", List.of("sleep", "600"), Map.of(), run, run.resolve("n1.log"));
    }

    @Test
    void aFaultIsInjectedAndHealed() throws IOException {
        InetSocketAddress unused = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        try (ProcessGuard guard = ProcessGuard.start();
                LocalProcess node = new LocalProcess(sleeper(), guard);
                ProxyNetwork network = ProxyNetwork.open(Map.of("n1", unused), 1)) {
            node.start();
            try (FaultLog log = FaultLog.create(run.resolve("faults.jsonl"), System::nanoTime);
                    Injector injector = new Injector(new OneNode(node, network, run), log, 1);
                    Injection injection = injector.inject(Fault.parse("pause leader"))) {
                assertTrue(injection.isInstalled() && node.isPaused());
            }
            assertFalse(node.isPaused());
        }
    }

    @Test
    void faultsAreScheduled() {
        Fault fault = Fault.parse("isolate leader");
        Schedules.Rhythm rhythm = new Schedules.Rhythm(Duration.ofSeconds(1), Duration.ofSeconds(1));

        Plan plan = Schedules.periodic(List.of(fault), rhythm, Duration.ofSeconds(10), 1);

        assertFalse(plan.steps().isEmpty());
        assertEquals(Set.of(), fault.needs());
    }

    /** This needs a host, so it is only compiled. */
    Cluster on(RemoteHost host) throws IOException {
        SshConnection connection = SshConnection.open(host);
        NodeProcess node = new RemoteProcess(sleeper(), connection, exit -> {});
        return new OneNode(node, RemoteNetwork.open(Map.of("n1", connection), 7000), connection.path("data"));
    }
}
