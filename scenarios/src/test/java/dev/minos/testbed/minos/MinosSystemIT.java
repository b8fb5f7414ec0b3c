package dev.minos.testbed.minos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.JvmUnderTest;
import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Rig;
import dev.minos.system.SystemClient;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Minos' own nodes on the proxy network: what nodes say to each other passes the links, whatever the port. */
@Timeout(180)
class MinosSystemIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private MinosSystem system(int nodes, Map<String, String> options) throws IOException {
        return new MinosSystem(nodes, directory, options, 7, Rig.plain(), JvmUnderTest.build());
    }

    /** One look can find no leader, for example if a busy node answers too late. */
    private static String awaitLeader(Cluster cluster) {
        return Await.value(() -> "a leader", PATIENCE, cluster::leader);
    }

    @Test
    void aFollowerThatCannotReachTheLeaderConfirmsNoReadAndStillRedirectsToTheAddressOfClients() throws Exception {
        try (MinosSystem system = system(3, Map.of("election-timeout", "10s..12s", "failpoints", "true"))) {
            system.start(PATIENCE);
            Cluster cluster = system.cluster();
            String leader = awaitLeader(cluster);
            String follower = system.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .findFirst()
                    .orElseThrow();
            try (SystemClient client = system.client(follower, Duration.ofSeconds(5));
                    FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(cluster, log, 7)) {
                // Clients are not cut from anybody: the write is redirected to where the leader listens for them.
                Request.Write write = new Request.Write("k", "1");
                Await.until("an acknowledged write", () -> client.execute(write).outcome() == Outcome.OK);
                Request.Read read = new Request.Read("k", "consistent");
                Await.until(
                        "a consistent read",
                        () -> Objects.equals(client.execute(read).value(), "1"));

                // The follower goes on believing in its leader for longer than the read may take.
                Injection cut = injector.inject(Fault.parse("cut " + follower + ">" + leader));
                assertTrue(cut.isInstalled(), String.valueOf(cut.entry()));
                assertEquals(Outcome.FAIL, client.execute(read).outcome());
                assertEquals(Outcome.OK, client.execute(write).outcome());
                cut.close();
                Await.until(
                        "a consistent read",
                        () -> Objects.equals(client.execute(read).value(), "1"));

                Request.Write odd = new Request.Write("a b?c/é", "1&2 %é");
                Await.until(
                        "a write of text that a URL must escape",
                        () -> client.execute(odd).outcome() == Outcome.OK);
                assertEquals(
                        Outcome.OK,
                        client.execute(new Request.Cas(odd.key(), odd.value(), "€"))
                                .outcome());
                Await.until(
                        "its new value",
                        () -> "€"
                                .equals(client.execute(new Request.Read(odd.key(), "consistent"))
                                        .value()));
            }
            assertFailpointAndTransferTakeEffect(system);
        }
    }

    /** A sample of {@link #faultsOfRaftShowInWhatTheMembersSay} that needs no cluster of its own. */
    private static void assertFailpointAndTransferTakeEffect(MinosSystem system) throws IOException {
        try (FaultLog log = FaultLog.unwritten(System::nanoTime);
                Injector injector = new Injector(system.cluster(), log, 7)) {
            List<FaultLog.Entry> entries = new CopyOnWriteArrayList<>();
            log.onEntry(entries::add);
            try (Injection slow = injector.inject(Fault.parse("delay appends followers 20ms"))) {
                assertTrue(slow.isInstalled(), entries::toString);
                write(system, "slowly");
            }
            String hits = String.valueOf(entries.get(1).evidence());
            assertTrue(hits.matches(".*the rule hit [1-9]\\d* times.*"), hits);
            String before = awaitLeader(system.cluster());
            try (Injection transfer = injector.inject(Fault.parse("transfer followers"))) {
                assertTrue(transfer.isInstalled(), entries::toString);
            }
            assertNotEquals(before, system.cluster().leader());
        }
    }

    @Test
    @TakesLong
    void faultsOfRaftShowInWhatTheMembersSay() throws Exception {
        Map<String, String> options = Map.of("failpoints", "true", "snapshot-every", "100", "segment-bytes", "16384");
        try (MinosSystem system = system(3, options)) {
            system.start(PATIENCE);
            Cluster cluster = system.cluster();
            try (FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(cluster, log, 7)) {
                List<FaultLog.Entry> entries = new CopyOnWriteArrayList<>();
                log.onEntry(entries::add);

                String before = awaitLeader(cluster);
                injector.inject(Fault.parse("transfer followers")).close();
                assertNotEquals(before, cluster.leader());

                try (Injection removed = injector.inject(Fault.parse("remove followers"))) {
                    assertTrue(removed.isInstalled(), entries.toString());
                    assertEquals(
                            List.of(awaitLeader(cluster)),
                            Objects.requireNonNull(cluster.raft()).members());
                    removed.nodes()
                            .forEach(node -> assertFalse(cluster.process(node).isAlive()));
                    write(system, "while two are gone");
                }
                awaitEverywhere(system, "while two are gone");
                // Whoever joined is sent snapshots, starts again from its disk, and leads if asked to.
                injector.inject(Fault.parse("roll followers")).close();
                injector.inject(Fault.parse("replace leader")).close();
                write(system, "after the leader was replaced");
                awaitEverywhere(system, "after the leader was replaced");

                // A member that has lost everything has forgotten its votes: it is removed, and joins anew.
                String wiped = system.nodes().stream()
                        .filter(node -> !node.equals(cluster.leader()))
                        .findFirst()
                        .orElseThrow();
                try (Injection wipe = injector.inject(Fault.parse("wipe " + wiped))) {
                    assertTrue(wipe.isInstalled(), entries.toString());
                    assertFalse(cluster.process(wiped).isAlive());
                    assertEquals(0, snapshots(system, wiped));
                    write(system, "while one is empty");
                }
                assertEquals(
                        FaultLog.Phase.HEALED, entries.get(entries.size() - 1).phase(), entries::toString);
                assertTrue(Objects.requireNonNull(cluster.raft()).members().contains(wiped), entries::toString);
                awaitEverywhere(system, "while one is empty");

                for (int i = 0; i < 300; i++) {
                    write(system, "x".repeat(200) + i);
                }
                // A node that is still catching up takes no snapshot.
                awaitEverywhere(system, "x".repeat(200) + 299);
                // Nor does one that has just sent its snapshot to another.
                Await.until(() -> "a snapshot at every node: " + entries, PATIENCE, () -> {
                    try (Injection snapshots = injector.inject(Fault.parse("snapshot all"))) {
                        return snapshots.isInstalled();
                    }
                });
                injector.inject(Fault.parse("purge all")).close();
                String someone = system.nodes().get(0);
                assertTrue(snapshots(system, someone) > 0);

                injector.inject(Fault.parse("delay log-sync all 20ms")).close();
                entries.forEach(entry -> assertTrue(
                        entry.phase() == FaultLog.Phase.INSTALLED
                                || entry.phase() == FaultLog.Phase.HEALED
                                || entry.fault().startsWith("snapshot")
                                || entry.fault().startsWith("delay"),
                        entries.toString()));

                Injection slow = injector.inject(Fault.parse("delay appends followers 20ms"));
                write(system, "slowly");
                slow.close();
                assertEquals(
                        FaultLog.Phase.HEALED, entries.get(entries.size() - 1).phase());
                String hits = String.valueOf(entries.get(entries.size() - 1).evidence());
                assertTrue(hits.matches(".*the rule hit [1-9]\\d* times.*"), hits);

                Injection idle = injector.inject(Fault.parse("fail snapshot-chunks all"));
                assertTrue(idle.isInstalled());
                idle.close();
                FaultLog.Entry last = entries.get(entries.size() - 1);
                assertEquals(FaultLog.Phase.FAILED, last.phase());
                assertEquals("the rule was active but never hit", last.reason());

                Injection crash = injector.inject(Fault.parse("crash log-sync followers"));
                assertTrue(crash.isInstalled(), entries.toString());
                String leader = awaitLeader(cluster);
                try (SystemClient client = system.client(leader, Duration.ofSeconds(1))) {
                    Reply lost = client.execute(new Request.Write("k", "for nobody to write down"));
                    assertEquals(Outcome.INFO, lost.outcome());
                }
                Await.until(
                        "the crash",
                        () -> crash.nodes().stream()
                                .noneMatch(node -> cluster.process(node).isAlive()));
                crash.close();
                assertEquals(
                        FaultLog.Phase.HEALED, entries.get(entries.size() - 1).phase());
                write(system, "after the crash");
                awaitEverywhere(system, "after the crash");
                assertEquals(List.of(), system.crashes());
            }
        }
    }

    @Test
    @TakesLong
    void aSpareNodeIsAddedAndObeysItsLinks() throws Exception {
        Map<String, String> options = Map.of("spares", "1", "election-timeout", "1s..2s");
        try (MinosSystem system = system(4, options)) {
            system.start(PATIENCE);
            Cluster cluster = system.cluster();
            assertEquals(List.of("n1", "n2", "n3"), system.members());
            assertFalse(cluster.process("n4").isAlive());
            write(system, "with three");
            try (FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(cluster, log, 7)) {
                Injection added = injector.inject(Fault.parse("add n4"));
                assertTrue(added.isInstalled(), String.valueOf(added.entry()));
                added.close();
                assertEquals(4, system.members().size());
                awaitEverywhere(system, "with three");
                Injection again = injector.inject(Fault.parse("add n4"));
                assertEquals(FaultLog.Phase.SKIPPED, again.outcome());

                // Cut off it cannot follow: its peers reach it by the links, too, although it came later.
                try (Injection cut = injector.inject(Fault.parse("isolate n4"));
                        SystemClient late = system.client("n4", Duration.ofSeconds(5))) {
                    assertTrue(cut.isInstalled(), String.valueOf(cut.entry()));
                    write(system, "without the fourth");
                    Reply own = late.execute(new Request.Read("k", "stale"));
                    assertEquals("with three", own.value());
                }
                awaitEverywhere(system, "without the fourth");
                assertEquals(List.of(), system.crashes());
            }
        }
    }

    @Test
    @TakesLong
    void whatIsStartedAgainIsTheOtherBuild() throws Exception {
        // The same classes with a mark before them: what differs can be seen in the command of the process alone.
        Path mark = Files.createDirectory(directory.resolve("the-other-build"));
        String other = mark + File.pathSeparator + JvmUnderTest.build().classPath();
        try (MinosSystem system = system(3, Map.of(Build.UPGRADE, other))) {
            system.start(PATIENCE);
            write(system, "by the first build");
            for (String node : system.nodes()) {
                assertFalse(commandOf(system, node).contains(mark.toString()), node);
            }
            try (FaultLog log = FaultLog.unwritten(System::nanoTime);
                    Injector injector = new Injector(system.cluster(), log, 7)) {
                Injection rolled = injector.inject(Fault.parse("roll all"));
                assertTrue(rolled.isInstalled(), String.valueOf(rolled.entry()));
                rolled.close();
            }
            for (String node : system.nodes()) {
                assertTrue(commandOf(system, node).contains(mark.toString()), node);
            }
            awaitEverywhere(system, "by the first build");
            assertEquals(List.of(), system.crashes());
        }
    }

    @Test
    @TakesLong
    void onlyAnUpgradeChangesTheBuildOfANode() throws Exception {
        Path mark = Files.createDirectory(directory.resolve("the-other-build"));
        String other = mark + File.pathSeparator + JvmUnderTest.build().classPath();
        try (MinosSystem system = system(3, Map.of(Build.UPGRADE, other, "upgrade-on-restart", "false"));
                FaultLog log = FaultLog.unwritten(System::nanoTime);
                Injector injector = new Injector(system.cluster(), log, 7)) {
            system.start(PATIENCE);
            for (String line : List.of("upgrade n2", "kill all", "replace n2", "downgrade n2")) {
                try (Injection injection = injector.inject(Fault.parse(line))) {
                    assertEquals(!line.startsWith("down"), injection.isInstalled(), String.valueOf(injection.entry()));
                }
                for (String node : system.nodes()) {
                    assertEquals(node.equals("n2"), commandOf(system, node).contains(mark.toString()), line);
                }
            }
        }
    }

    /** From the kernel: {@link ProcessHandle} forgets the arguments when they are long. */
    private static String commandOf(MinosSystem system, String node) throws IOException {
        long pid = system.cluster().process(node).pid();
        return Files.readString(Path.of("/proc", String.valueOf(pid), "cmdline"));
    }

    private static long snapshots(MinosSystem system, String node) throws IOException {
        try (Stream<Path> files = Files.walk(system.cluster().directory(node))) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("snapshot\\.\\d+_\\d+"))
                    .count();
        }
    }

    private static void write(MinosSystem system, String value) {
        Await.until(
                "an acknowledged write",
                () -> system.nodes().stream().anyMatch(node -> {
                    try (SystemClient client = system.client(node, Duration.ofSeconds(5))) {
                        return client.execute(new Request.Write("k", value)).outcome() == Outcome.OK;
                    }
                }));
    }

    private static void awaitEverywhere(MinosSystem system, String value) {
        for (String node : system.nodes()) {
            try (SystemClient client = system.client(node, Duration.ofSeconds(5))) {
                Await.until(
                        value + " at " + node,
                        () -> value.equals(client.execute(new Request.Read("k", "consistent"))
                                .value()));
            }
        }
    }
}
