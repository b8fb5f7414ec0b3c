package dev.minos.fault.ssh.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.ClusterOfOne;
import dev.minos.fault.Disk;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ssh.Hosts;
import dev.minos.fault.ssh.RemoteProcess;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A disk of a host behind a real sshd forgets and fails. */
@Timeout(180)
class HostDiskIT {
    /** Something synced, something not, then a log of which each round is synced. */
    private static final String NODE = """
            cd data
            [ -e kept ] || { echo kept >kept; sync kept; echo more >>kept; echo lost >lost; }
            touch ready
            while :; do for c in a b; do
              yes $c | tr -d '\\n' | head -c 65536 | dd bs=65536 iflag=fullblock of=log conv=notrunc,fsync status=none
            done; done""";

    @TempDir
    Path directory;

    private static final class OneHost implements ClusterOfOne {
        private final Disk disk;
        private final NodeProcess process;

        OneHost(SshConnection ssh, Path root) throws IOException {
            Path home = Files.createDirectories(ssh.path(root.toString()));
            ssh.atEnd("rm -rf " + SshConnection.quote(root.toString()));
            this.disk = HostDisk.over(ssh, Files.createDirectory(home.resolve("data")), home.resolve("disk"), 1);
            this.process = new RemoteProcess(
                    new NodeProcess.Spec("n1", List.of("sh", "-c", NODE), Map.of(), home, home.resolve("log")),
                    ssh,
                    exit -> {});
        }

        @Override
        public NodeProcess process(String node) {
            return process;
        }

        @Override
        public Path directory(String node) {
            return disk.directory();
        }

        @Override
        public Disk disk(String node) {
            return disk;
        }
    }

    @Test
    @TakesLong
    void aHostsDiskForgetsAndFailsAndIsGoneWithTheConnection() throws Exception {
        String none = Hosts.obstacle();
        assumeTrue(none == null, String.valueOf(none));
        try (Hosts hosts = Hosts.start(directory, 1);
                SshConnection ssh = SshConnection.open(hosts.host(1))) {
            String obstacle = HostDisk.obstacle(ssh);
            assumeTrue(obstacle == null, String.valueOf(obstacle));
            Path root = directory.resolve("n1");
            OneHost host = new OneHost(ssh, root);
            Path data = host.directory("n1");
            host.process.start();
            Await.until("the node to be ready", () -> Files.exists(data.resolve("ready")));
            assertEquals("kept\nmore\n", Files.readString(data.resolve("kept")));
            try (Injector injector = new Injector(host, FaultLog.unwritten(System::nanoTime), 1)) {
                try (Injection failure = injector.inject(Fault.parse("unsync-drop n1"))) {
                    assertTrue(failure.isInstalled(), failure.entry().toString());
                    assertTrue(failure.entry().toString().contains("misses sync(2) and syncfs(2)"));
                    assertEquals("", host.disk("n1").unsupportedCalls());
                    assertFalse(host.process.isAlive());
                    assertEquals("kept\n", Files.readString(data.resolve("kept")));
                    assertTrue(!Files.exists(data.resolve("lost")) || Files.size(data.resolve("lost")) == 0);
                }
                assertTrue(host.process.isAlive());
                for (String line : List.of(
                        "torn-write n1 log", "slow-fsync n1 200ms", "disk-full n1", "disk-error n1 write *log 50%")) {
                    try (Injection trouble = injector.inject(Fault.parse(line))) {
                        assertTrue(trouble.isInstalled(), trouble.entry().toString());
                    }
                }
            }
            assertTrue(isMounted(root));
            hosts.sever(1);
            Await.until("the disk to be gone", () -> !isMounted(root) && !Files.exists(root));
        }
    }

    /** Hosts have networks of their own, and nothing else. */
    private static boolean isMounted(Path root) {
        try {
            return Files.readString(Path.of("/proc/self/mounts")).contains(" " + root + "/data ");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
