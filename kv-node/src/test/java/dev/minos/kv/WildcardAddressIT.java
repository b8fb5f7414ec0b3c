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
    private static final String PRELUDE = """
            ip link set lo up
            for n in 1 2 3; do ip address add 192.0.2.$n dev lo; done
            ask() { curl -fs --noproxy '*' --retry 60 --retry-delay 1 --retry-all-errors "$@"; }
            code() { curl -s --noproxy '*' -o /dev/null -w '%{http_code}' "$@"; }
            start() {
              n=$1 more=$2
              shift 2
              : >n$n.log
              "$@" --id n$n --data n$n --insecure --http 0.0.0.0:808$n --raft 0.0.0.0:909$n $more \
                --advertise-http 192.0.2.$n:808$n --advertise-raft 192.0.2.$n:909$n >n$n.log 2>&1 &
            }
            # Fails as soon as the node has gone on without waiting.
            waits() {
              until grep -q 'POST /init\\|^ready' n$1.log; do sleep 0.1; done
              cat n$1.log
              if grep -q ^ready n$1.log; then exit 1; fi
              test "$(code 127.0.0.1:808$1/key/a)" = 503
              curl -s --noproxy '*' 127.0.0.1:808$1/health | grep /init
            }
            """;

    @TempDir
    Path directory;

    @Test
    @TakesLong
    void membersAreKnownByTheirAdvertisedAddresses() throws Exception {
        String output = run("""
                start 1 '' "$@"
                ask -X POST 127.0.0.1:8081/init
                ask 127.0.0.1:8081/health
                start 2 --join=127.0.0.1:8081 "$@"
                ask 127.0.0.1:8082/health
                ask -L -X PUT -d value 127.0.0.1:8082/key/a
                ask 127.0.0.1:8082/status
                """);
        assertTrue(output.contains("\"raft\":\"192.0.2.1:9091\",\"http\":\"192.0.2.1:8081\""), output);
        assertTrue(output.contains("\"raft\":\"192.0.2.2:9092\",\"http\":\"192.0.2.2:8082\""), output);
    }

    @Test
    @TakesLong
    void aFounderRestartsWithItsDiskAndWaitsWithoutIt() throws Exception {
        run("""
                start 1 '' "$@"
                waits 1
                ask -X POST 127.0.0.1:8081/init
                ask -X PUT -d value 127.0.0.1:8081/key/a
                test "$(code -X POST 127.0.0.1:8081/init)" = 409
                kill $! && wait $! || true
                start 1 '' "$@"
                ask 127.0.0.1:8081/key/a
                kill $! && wait $! || true
                rm -r n1
                start 1 '' "$@"
                waits 1
                """);
    }

    @Test
    @TakesLong
    void emptyPeersThatAreAMajorityWaitUntilTheyAreTold() throws Exception {
        run("""
                peers=--peers=n1=192.0.2.1:9091/192.0.2.1:8081,n2=192.0.2.2:9092/192.0.2.2:8082
                peers=$peers,n3=192.0.2.3:9093/192.0.2.3:8083
                for n in 1 2; do start $n $peers "$@"; done
                for n in 1 2; do waits $n; done
                ask -X POST 127.0.0.1:8081/init
                until grep -q ^ready n1.log; do sleep 0.1; done
                waits 2
                ask -X POST 127.0.0.1:8082/init
                ask -L -X PUT -d value 127.0.0.1:8081/key/a
                start 3 $peers "$@"
                ask 127.0.0.1:8083/health
                """);
    }

    /** Returns the output of a script, which must succeed. */
    private String run(String script) throws Exception {
        String probe = "curl --version >/dev/null && " + ISOLATED + " ip link set lo up";
        assumeTrue(new ProcessBuilder("sh", "-c", probe).start().waitFor() == 0, "needs curl, ip and namespaces");
        List<String> words = new ArrayList<>(List.of(ISOLATED.split(" ")));
        words.addAll(List.of("sh", "-exc", PRELUDE + script, "sh", System.getProperty("java.home") + "/bin/java"));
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
            return output;
        } finally {
            shell.destroyForcibly();
        }
    }
}
