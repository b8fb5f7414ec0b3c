package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that listen on every interface of a network namespace, whose processes end with its shell. */
final class WildcardAddressIT {
    private static final String ISOLATED = "unshare --map-root-user --net --pid --mount-proc --kill-child";
    private static final String SCRIPT = """
            ip link set lo up
            ask() { curl -fs --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "$@"; }
            for n in 1 2; do
              ip address add 192.0.2.$n dev lo
              "$@" --id n$n --data n$n --insecure --http 0.0.0.0:808$n --raft 0.0.0.0:909$n $join \
                --advertise-http 192.0.2.$n:808$n --advertise-raft 192.0.2.$n:909$n &
              ask 127.0.0.1:808$n/health
              join=--join=127.0.0.1:8081
            done
            ask -L -X PUT -d value 127.0.0.1:8082/key/a
            ask 127.0.0.1:8082/status
            """;

    @Test
    @TakesLong
    void membersAreKnownByTheirAdvertisedAddresses(@TempDir Path directory) throws Exception {
        String probe = "curl --version >/dev/null && " + ISOLATED + " ip link set lo up";
        assumeTrue(new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0, "needs curl, ip and namespaces");
        List<String> words = new ArrayList<>(List.of(ISOLATED.split(" ")));
        words.addAll(List.of("sh", "-ec", SCRIPT, "sh", System.getProperty("java.home") + "/bin/java"));
        words.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), NodeMain.class.getName()));
        Path log = directory.resolve("log");
        Process shell = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = shell.waitFor(3, TimeUnit.MINUTES) && shell.exitValue() == 0;
            String output = Files.readString(log);
            assertTrue(succeeded, output);
            assertTrue(output.contains("\"raft\":\"192.0.2.1:9091\",\"http\":\"192.0.2.1:8081\""), output);
            assertTrue(output.contains("\"raft\":\"192.0.2.2:9092\",\"http\":\"192.0.2.2:8082\""), output);
        } finally {
            shell.destroyForcibly();
        }
    }
}
