package dev.minos.kv.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import dev.minos.kv.pem.TestKeys;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Every form of key works for HTTPS and for Raft, also between nodes that have different ones. */
@Timeout(240)
final class TlsKeysIT {
    @TempDir
    Path directory;

    /** On musl, loading BoringSSL can crash the JVM, so Raft must not load it either. */
    @Test
    @TakesLong
    @EnabledOnOs(OS.LINUX)
    void raftDoesNotLoadBoringSsl() throws Exception {
        TestKeys keys = TestKeys.of("Ed25519");
        String pem = TestKeys.write(
                        directory.resolve("n.pem"),
                        keys.certificate(),
                        keys.pair().getPrivate())
                .toString();
        Path authority = TestKeys.write(directory.resolve("ca.pem"), keys.certificate());
        SSLContext tls = PemManagers.context(null, PemManagers.trusting(new PemFile("ca", authority)));
        String[] flags = {"--tls-cert", pem, "--tls-key", pem, "--tls-ca", authority.toString()};
        try (TestCluster cluster = TestCluster.prepareSecured(directory, 2, tls, "unused", flags)
                .withProcesses("n1")
                .start()) {
            cluster.makeLeader("n2");
            cluster.makeLeader("n1");
            cluster.put("k", "v");

            String maps = Files.readString(
                    Path.of("/proc/" + cluster.node("n1").process().pid() + "/maps"));
            assertTrue(maps.contains("rocksdb") && !maps.contains("tcnative"), maps);
            assertTrue(cluster.log("n1").contains("HTTPS uses the JDK's TLS, because "), cluster.log("n1"));
        }
    }

    @Test
    @TakesLong
    void nodesWithPkcs1Sec1AndEd25519KeysFormACluster() throws Exception {
        List<TestKeys> keys = List.of(TestKeys.of("RSA"), TestKeys.of("EC"), TestKeys.of("Ed25519"));
        Path authorities = TestKeys.write(
                directory.resolve("ca.pem"),
                keys.stream().map(TestKeys::certificate).toArray());
        try (TestCluster cluster = TestCluster.prepare(directory, keys.size())) {
            for (int i = 0; i < keys.size(); i++) {
                String both = TestKeys.write(
                                directory.resolve(i + ".pem"),
                                keys.get(i).certificate(),
                                keys.get(i).pair().getPrivate())
                        .toString();
                cluster.launch(
                        cluster.ids().get(i), "--tls-cert", both, "--tls-key", both, "--tls-ca", "" + authorities);
            }
            // Longer than a slice, a TLS record and the uncounted part of a request.
            String value = new String(new byte[300_000], UTF_8);
            for (String id : cluster.ids()) {
                try (KvClient client = KvClient.builder("https://" + cluster.node(id).http)
                        .tls(PemManagers.context(null, PemManagers.trusting(new PemFile("ca", authorities))))
                        .deadline(Duration.ofSeconds(60))
                        .build()) {
                    client.put(id, value);
                    cluster.await(
                            id + " to have the log",
                            () -> client.get(id, Level.STALE).isPresent());
                    assertEquals(
                            value.length(),
                            client.get(id, Level.STALE).orElseThrow().value().size());
                }
            }
        }
    }
}
