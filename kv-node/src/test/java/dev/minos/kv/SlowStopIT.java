package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.fixture.TestNode;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SlowStopIT {
    /** Runs a node whose shutdown never finishes. */
    public static void main(String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new Thread(new Semaphore(0)::acquireUninterruptibly));
        NodeMain.main(arguments);
    }

    @Test
    @TakesLong
    void aFailedNodeKeepsItsExitCode(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.stop("n1");
            TestNode node = cluster.node("n1");
            Path log = directory.resolve("log");
            Process process = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-XX:TieredStopAtLevel=1",
                            "--class-path=" + System.getProperty("java.class.path"),
                            SlowStopIT.class.getName(),
                            "--id=n1",
                            "--data=" + cluster.data("n1"),
                            "--http=" + node.http,
                            "--raft=" + node.raft,
                            "--join=" + cluster.add("n2").http)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertTrue(process.waitFor(1, TimeUnit.MINUTES));
                assertTrue(Files.readString(log).contains("already forms its own cluster"), Files.readString(log));
                assertEquals(65, process.exitValue());
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }
}
