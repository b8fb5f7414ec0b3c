package dev.minos.fault.ssh;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.Cluster;
import dev.minos.fault.FakeClock;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.ssh.internal.Firewall;
import dev.minos.fault.ssh.internal.HostClock;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Faults on hosts behind real sshds, each in a network namespace of its own; what they do is seen from outside. */
@Timeout(300)
class RemoteHostsIT {
    @TempDir
    Path directory;

    /** Says that it runs and what time it is; is busy, and hungry, when it is told to. */
    private static final String NODE = """
            echo "it's $GREETING"
            while :; do
              if [ -e busy ]; then continue; fi
              if [ -e hungry ]; then head -c 300000000 /dev/zero | tail -c 200000000 >/dev/null && touch fed; rm hungry; fi
              date +%s >now.next; mv now.next now; sleep 0.05
            done""";

    /** Nodes that do nothing else. */
    private static final class Remote implements Cluster, AutoCloseable {
        private final Map<String, SshConnection> connections = new LinkedHashMap<>();
        private final Map<String, NodeProcess> processes = new LinkedHashMap<>();
        private final List<NodeProcess.Exit> exits = new CopyOnWriteArrayList<>();
        private final Path root;
        private final Map<String, FakeClock> clocks = new LinkedHashMap<>();
        private final RemoteNetwork network;

        Remote(Hosts hosts, Path root, int number) throws IOException {
            this.root = root;
            for (int i = 1; i <= number; i++) {
                SshConnection ssh = SshConnection.open(hosts.host(i));
                String node = "n" + i;
                connections.put(node, ssh);
                Path home = ssh.path(root + "/" + node);
                Files.createDirectories(directory(node));
                Files.write(directory(node).resolve("data"), new byte[10_000]);
                Map<String, String> environment = new HashMap<>(Map.of("GREETING", "two\nlines \\n"));
                if (HostClock.obstacle(ssh) == null) {
                    clocks.put(node, HostClock.at(ssh, home + "/clock"));
                    environment.putAll(clocks.get(node).environment());
                }
                NodeProcess process = new RemoteProcess(
                        new NodeProcess.Spec(node, List.of("bash", "-c", NODE), environment, home, home.resolve("log")),
                        ssh,
                        exits::add);
                process.start();
                processes.put(node, process);
            }
            this.network = RemoteNetwork.open(connections, Hosts.PORT);
        }

        @Override
        public List<String> nodes() {
            return List.copyOf(processes.keySet());
        }

        @Override
        public String leader() {
            return "n1";
        }

        @Override
        public NodeProcess process(String node) {
            return Objects.requireNonNull(processes.get(node));
        }

        @Override
        public Network network() {
            return network;
        }

        @Override
        public @Nullable FakeClock clock(String node) {
            return clocks.get(node);
        }

        @Override
        public Path directory(String node) {
            return Objects.requireNonNull(connections.get(node)).path(root + "/" + node + "/data.d");
        }

        @Override
        public void close() throws IOException {
            for (SshConnection ssh : connections.values()) {
                ssh.close();
            }
        }
    }

    // Each toolset has a method of its own, so that .ci/slice puts them into different slices.
    @Test
    @TakesLong
    void faultsWorkWithGnuTools() throws Exception {
        faultsOverSshShowOnTheHostsAndNothingOutlivesTheConnection(Toolset.GNU);
    }

    @Test
    @TakesLong
    void faultsWorkWithRustTools() throws Exception {
        faultsOverSshShowOnTheHostsAndNothingOutlivesTheConnection(Toolset.RUST);
    }

    @Test
    @TakesLong
    void faultsWorkWithBusyBox() throws Exception {
        faultsOverSshShowOnTheHostsAndNothingOutlivesTheConnection(Toolset.BUSYBOX);
    }

    private void faultsOverSshShowOnTheHostsAndNothingOutlivesTheConnection(Toolset tools) throws Exception {
        tools.linkInto(directory.resolve("bin"));
        String obstacle = Hosts.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        try (Hosts hosts = Hosts.start(directory, 3)) {
            onlyKeysAndKnownHostsAreTaken(hosts);
            try (Remote cluster = new Remote(hosts, directory.resolve("nodes"), 3);
                    FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(cluster, log, 7)) {
                List<FaultLog.Entry> entries = new CopyOnWriteArrayList<>();
                log.onEntry(entries::add);
                String said = Files.readString(directory.resolve("nodes/n1/log"));
                assertEquals("it's two\nlines \\n\n", said);

                processes(cluster, injector);
                links(hosts, injector);
                streams(hosts, injector);
                order(hosts, cluster.network);
                files(injector);
                clocks(cluster, injector);
                scarcity(cluster, injector);
                entries.removeIf(entry -> entry.phase() == FaultLog.Phase.SKIPPED
                        && String.valueOf(entry.reason()).matches(".*(cgroup|libfaketime is missing).*"));
                entries.forEach(entry -> assertTrue(
                        entry.phase() == FaultLog.Phase.INSTALLED || entry.phase() == FaultLog.Phase.HEALED,
                        entry.toString()));
                shapes(hosts, injector, cluster.network());

                long pid = cluster.process("n3").pid();
                injector.inject(Fault.parse("isolate n3"));
                hosts.sever(3);
                Await.until("the process to end", () -> !runs(pid));
                Await.until("the rules to be removed", () -> hosts.hasNoRules(3));
                assertTrue(runs(cluster.process("n1").pid()));
            }
            assertEquals("", hosts.inside(1, "nft list tables"));
            assertEquals("", hosts.inside(3, "nft list tables"));
            hosts.removeFakes(); // JUnit would print a warning for each link.
        }
    }

    @Test
    void aStopSendsItsSignalAndReportsAChildThatNeededSigkill() throws Exception {
        String obstacle = Hosts.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        try (Hosts hosts = Hosts.start(directory, 1);
                SshConnection ssh = SshConnection.open(hosts.host(1), Duration.ofSeconds(30))) {
            Path home = ssh.path(directory + "/stopped");
            for (String ignoredByChild : List.of("HUP", "TERM")) {
                boolean isGraceful = ignoredByChild.equals("HUP");
                GracefulStop how = new GracefulStop("INT", Duration.ofMillis(isGraceful ? 30_000 : 300));
                String script = "trap 'exit 7' INT; (trap '' $0; touch $0; exec sleep 600) & wait";
                List<String> command = how.around(List.of("sh", "-c", script, ignoredByChild));
                NodeProcess process = new RemoteProcess(
                        new NodeProcess.Spec("n1", command, Map.of(), home, home.resolve("log")), ssh, exit -> {});
                process.start();
                Await.until("the child to start", () -> Files.exists(home.resolve(ignoredByChild)));
                assertEquals(isGraceful, process.stopGracefully(how));
                assertTrue(!isGraceful || process.exitCode().orElseThrow() == 7, process::describe);
            }
        }
    }

    @Test
    void aHostThatHearsNothingMoreEndsAllByItself() throws Exception {
        String obstacle = Hosts.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        try (Hosts hosts = Hosts.start(directory, 1);
                SshConnection ssh = SshConnection.open(hosts.host(1), Duration.ofSeconds(3))) {
            Path home = ssh.path(directory + "/lonely");
            ssh.atEnd("rm -rf " + SshConnection.quote(home.toString()));
            NodeProcess process = new RemoteProcess(
                    new NodeProcess.Spec(
                            "n1", List.of("sh", "-c", "sleep 600 & sleep 600; :"), Map.of(), home, home.resolve("log")),
                    ssh,
                    exit -> {});
            process.start();
            long pid = process.pid();
            RemoteNetwork network = RemoteNetwork.open(Map.of("n1", ssh), Hosts.PORT);
            assertTrue(network.rules().isEmpty());
            assertTrue(runs(pid));
            assertFalse(hosts.hasNoRules(1));
            assertNull(ssh.loss());

            hosts.cable(1, "down");
            Await.until("the process to end", () -> !runs(pid));
            Await.until("the rules to be removed", () -> hosts.hasNoRules(1));
            Await.until("the directory to be removed", () -> !Files.exists(directory.resolve("lonely")));

            hosts.cable(1, "up");
            Await.until("the loss to be noticed", () -> ssh.loss() != null);
            assertTrue(process.isAlive(), "what cannot be asked is not said to have ended by itself");
        }
    }

    private void onlyKeysAndKnownHostsAreTaken(Hosts hosts) throws Exception {
        Files.writeString(directory.resolve("nobody"), "");
        Files.writeString(
                directory.resolve("somebody_else"),
                "[" + hosts.address(1) + "]:" + Hosts.PORT + " " + Files.readString(directory.resolve("otherkey.pub")));
        for (String known : List.of("nobody", "somebody_else", "missing")) {
            RemoteHost host = hosts.host(1, "key", known);
            assertThrows(IOException.class, () -> SshConnection.open(host).close(), known);
        }
        RemoteHost stranger = hosts.host(1, "otherkey", "known_hosts");
        assertThrows(IOException.class, () -> SshConnection.open(stranger).close());
    }

    private static void processes(Remote cluster, Injector injector) {
        long first = cluster.process("n2").pid();
        assertTrue(runs(first));
        try (Injection killed = injector.inject(Fault.parse("kill n2"))) {
            assertTrue(killed.isInstalled(), String.valueOf(killed.entry()));
            assertFalse(runs(first));
        }
        long second = cluster.process("n2").pid();
        assertNotEquals(first, second);
        assertTrue(runs(second));
        try (Injection paused = injector.inject(Fault.parse("pause n2"))) {
            assertTrue(paused.isInstalled(), String.valueOf(paused.entry()));
            assertEquals('T', state(second));
        }
        assertNotEquals('T', state(second));
        try (Injection stopped = injector.inject(Fault.parse("stop n2"))) {
            assertTrue(stopped.isInstalled(), String.valueOf(stopped.entry()));
            assertFalse(runs(second));
        }
        injector.inject(Fault.parse("strobe n2 50ms 50ms")).close();
        injector.inject(Fault.parse("restart n2")).close();
        assertTrue(cluster.exits.stream().allMatch(NodeProcess.Exit::asked), cluster.exits.toString());
    }

    private static void links(Hosts hosts, Injector injector) {
        assertTrue(hosts.reaches(1, 2));
        try (Injection isolated = injector.inject(Fault.parse("isolate n2"))) {
            assertTrue(isolated.isInstalled(), String.valueOf(isolated.entry()));
            assertFalse(hosts.reaches(1, 2));
            assertFalse(hosts.reaches(2, 3));
            assertTrue(hosts.reaches(1, 3));
        }
        assertTrue(hosts.reaches(1, 2));
        try (Injection oneWay = injector.inject(Fault.parse("cut n1>n3"))) {
            assertTrue(oneWay.isInstalled(), String.valueOf(oneWay.entry()));
            assertFalse(hosts.reaches(3, 1));
            assertTrue(hosts.reaches(3, 2));
        }
        injector.inject(Fault.parse("flaky n1 200ms 200ms")).close();
        assertTrue(hosts.reaches(3, 1));
    }

    private void streams(Hosts hosts, Injector injector) throws IOException {
        try (Injection stalled = injector.inject(Fault.parse("stall n1>n2"))) {
            assertTrue(stalled.isInstalled(), String.valueOf(stalled.entry()));
            assertEquals(Hosts.Talk.MUTE, hosts.talk(2, 1), "what n2 is sent does not arrive, connections do");
            assertEquals(Hosts.Talk.GREETED, hosts.talk(2, 3));
        }
        assertEquals(Hosts.Talk.GREETED, hosts.talk(2, 1));

        Path idle = directory.resolve("idle");
        String connected = "exec 3<>/dev/tcp/" + hosts.address(2) + "/" + Hosts.PORT + "; read -r greeting <&3; echo >"
                + idle + "; cat <&3; rm " + idle;
        String ignored = hosts.inside(1, "bash -c '" + connected + "' >/dev/null 2>&1 &");
        Await.until("the connection to be idle", () -> Files.exists(idle));
        try (Injection reset = injector.inject(Fault.parse("reset n1>n2"))) {
            assertTrue(reset.isInstalled(), String.valueOf(reset.entry()));
            assertEquals(Hosts.Talk.REFUSED, hosts.talk(1, 2));
            assertEquals(Hosts.Talk.REFUSED, hosts.talk(2, 1));
            assertEquals(Hosts.Talk.GREETED, hosts.talk(1, 3));
            Await.until("the idle connection to end", () -> !Files.exists(idle));
        }
        assertEquals(Hosts.Talk.GREETED, hosts.talk(1, 2));

        try (Injection slow = injector.inject(Fault.parse("slow-close n1>n2 1s"))) {
            assertTrue(slow.isInstalled(), String.valueOf(slow.entry()));
            assertEquals(Hosts.Talk.GREETED, hosts.talk(1, 2));
            long ended = System.nanoTime();
            String open = "ss -Htn state established dst " + hosts.address(1);
            assertFalse(hosts.inside(2, open).isEmpty(), "it has ended, and the other side does not know");
            Await.until("the connection to be closed", () -> isEmpty(hosts, open));
            assertTrue(System.nanoTime() - ended > 800_000_000L);
        }
    }

    private static boolean isEmpty(Hosts hosts, String command) {
        try {
            return hosts.inside(2, command).isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** What sees that packets were overtaken, where no kernel has to be asked to let them. */
    private static void order(Hosts hosts, RemoteNetwork network) throws IOException {
        Link link = new Link("n1", "n2");
        String late = network.firewall("n2").late(network.number("n1"));
        assertEquals(
                0,
                Objects.requireNonNull(network.sample(Set.of(link), 20, Duration.ofSeconds(5))
                                .get(link))
                        .late());
        assertTrue(hosts.inside(2, late).startsWith("0 "));
        String there = "/dev/udp/" + hosts.address(2) + "/" + Firewall.DISCARD_PORT;
        String ignored = hosts.inside(1, "bash -c '{ printf 22; printf 1 || printf 1; } >" + there + "'");
        assertTrue(hosts.inside(2, late).startsWith("1 "), "the first came after the second");
    }

    private void clocks(Remote cluster, Injector injector) {
        if (cluster.clocks.isEmpty()) {
            assertEquals(
                    FaultLog.Phase.SKIPPED,
                    injector.inject(Fault.parse("clock n2 +1h")).outcome());
            return;
        }
        Path now = directory.resolve("nodes/n2/now");
        Await.until("the true time", () -> Math.abs(ahead(now)) < 5_000);
        try (Injection wrong = injector.inject(Fault.parse("clock n2 +1h"))) {
            assertTrue(wrong.isInstalled(), String.valueOf(wrong.entry()));
            Await.until("the clock to be an hour ahead", () -> ahead(now) > 3_590_000 && ahead(now) < 3_601_000);
            assertTrue(Math.abs(ahead(directory.resolve("nodes/n1/now"))) < 60_000);
        }
        Await.until("the true time", () -> Math.abs(ahead(now)) < 5_000);
        injector.inject(Fault.parse("clock n2 drift +50%")).close();
        injector.inject(Fault.parse("clock n2 strobe 500ms 50ms")).close();
    }

    private static long ahead(Path now) {
        try {
            return Long.parseLong(Files.readString(now).strip()) * 1_000 - System.currentTimeMillis();
        } catch (IOException | NumberFormatException notYet) {
            return Long.MIN_VALUE / 2;
        }
    }

    /** What each gets is seen by how long it takes for what it wants. */
    private void scarcity(Remote cluster, Injector injector) throws IOException {
        Path busy = directory.resolve("nodes/n3/busy");
        NodeProcess node = cluster.process("n3");
        try (Injection held = injector.inject(Fault.parse("cpu n3 20%"))) {
            assertTrue(held.isInstalled(), String.valueOf(held.entry()));
            Files.createFile(busy);
            long before = node.cpuTicks();
            long begin = System.nanoTime();
            Await.until("the node to use CPU time", () -> node.cpuTicks() - before >= 30);
            assertTrue(System.nanoTime() - begin > 800_000_000L, "0.3 s of CPU time are not given at once");
        }
        try (Injection nice = injector.inject(Fault.parse("nice n3 19"))) {
            assertTrue(nice.isInstalled(), String.valueOf(nice.entry()));
            assertEquals("19", niceness(node.pid()));
        }
        assertEquals("0", niceness(node.pid()));
        Files.delete(busy);
        Injection memory = injector.inject(Fault.parse("memory n3 32MB"));
        if (memory.outcome() == FaultLog.Phase.SKIPPED) {
            assertTrue(
                    String.valueOf(memory.entry().reason()).contains("cgroup"),
                    memory.entry().toString());
            return;
        }
        Path hungry = Files.createFile(directory.resolve("nodes/n3/hungry"));
        Await.until("the allocation to end", () -> !Files.exists(hungry) || !runs(node.pid()));
        memory.close();
        assertFalse(Files.exists(directory.resolve("nodes/n3/fed")));
        Files.deleteIfExists(hungry);
        assertTrue(node.isAlive());
    }

    private static String niceness(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16];
    }

    /** Where the kernel has such queues; where it has none, the fault is skipped and says what would help. */
    private static void shapes(Hosts hosts, Injector injector, Network network) throws IOException {
        for (String line : List.of(
                "throttle n1>n2 20000B/s",
                "slow n1>n2 300ms",
                "lose n1>n2 20%",
                "duplicate n1 20%",
                "reorder n1 20%",
                "corrupt n1>n2 20%")) {
            try (Injection shaped = injector.inject(Fault.parse(line))) {
                FaultLog.Entry entry = shaped.entry();
                if (shaped.outcome() == FaultLog.Phase.SKIPPED) {
                    String expected = line.startsWith("duplicate") ? "modprobe|duplicating netem" : "modprobe";
                    assertTrue(String.valueOf(entry.reason()).matches(".*(" + expected + ").*"), entry.toString());
                } else {
                    assertTrue(shaped.isInstalled(), entry.toString());
                    assertTrue(hosts.inside(1, "tc qdisc show").contains("htb 6d69:"));
                    assertFalse(hosts.inside(2, "tc qdisc show").contains("htb 6d69:") && line.contains(">"), line);
                }
            }
            assertFalse(hosts.inside(1, "tc qdisc show").contains("6d69:"), line);
        }
        if (network.obstacle(new Trouble.Throttle(20_000)) == null) {
            Link link = new Link("n1", "n2");
            Network.Rule rule = new Network.Rule(List.of(link), new Trouble.Throttle(20_000));
            network.impose(rule);
            Network.Burst burst = Objects.requireNonNull(
                    network.burst(Set.of(link), 20_000, Duration.ofSeconds(20)).get(link));
            network.lift(rule);
            assertTrue(burst.arrived() && burst.took().compareTo(Duration.ofMillis(800)) > 0, burst.toString());
        }
    }

    private void files(Injector injector) throws IOException {
        Path file = directory.resolve("nodes/n3/data.d/data");
        injector.inject(Fault.parse("save n3")).close();
        byte[] before = Files.readAllBytes(file);
        injector.inject(Fault.parse("flip-bit n3")).close();
        byte[] after = Files.readAllBytes(file);
        assertEquals(before.length, after.length);
        assertNotEquals(List.of(sum(before)), List.of(sum(after)));
        injector.inject(Fault.parse("truncate n3")).close();
        assertTrue(Files.size(file) < before.length);
        injector.inject(Fault.parse("restore n3")).close();
        assertArrayEquals(before, Files.readAllBytes(file));
        try (Injection wiped = injector.inject(Fault.parse("wipe n3"))) {
            assertTrue(wiped.isInstalled(), String.valueOf(wiped.entry()));
            assertFalse(Files.exists(file));
        }
    }

    private static long sum(byte[] bytes) {
        long sum = 0;
        for (byte b : bytes) {
            sum += b & 0xff;
        }
        return sum;
    }

    /** Namespaces of networks only: the hosts' processes are this machine's. */
    private static boolean runs(long pid) {
        return state(pid) != '-' && state(pid) != 'Z';
    }

    private static char state(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException gone) {
            return '-';
        }
    }
}
