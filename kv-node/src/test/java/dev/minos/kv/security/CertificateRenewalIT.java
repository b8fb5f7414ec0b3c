package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Watch;
import dev.minos.kv.client.Write;
import dev.minos.kv.client.WriteResult;
import dev.minos.kv.fixture.Issued;
import dev.minos.kv.fixture.TestCertificates;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import dev.minos.kv.pem.TestKeys;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's procedure for renewing certificates and the CA, and a renewal that must stop at the first voter. */
@TakesLong
@Timeout(1200)
final class CertificateRenewalIT {
    private static final String TOKEN = Tokens.random();
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int WRITERS = 3;

    @TempDir
    Path directory;

    private final Issued oldCa;
    private final Issued newCa;
    private final AtomicBoolean enough = new AtomicBoolean();
    private final AtomicInteger written = new AtomicInteger();
    private final List<Future<Integer>> writers = new ArrayList<>();

    CertificateRenewalIT() throws Exception {
        oldCa = Issued.authority("minos-ca", null, 50);
        newCa = Issued.authority("minos-ca-2", null, 90);
    }

    @Test
    void noWriteOrEventIsLostWhileCertificatesAndTheCaAreRenewed() throws Exception {
        List<Issued> both = List.of(oldCa, newCa);
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (TestCluster cluster = prepare(3).withProcesses("n1", "n2", "n3");
                KvClient kv = client(cluster, both)) {
            Issued first = Issued.issue("node", oldCa, 5);
            for (String id : cluster.ids()) {
                cluster.launch(id, install(id, first, List.of(oldCa)));
            }
            cluster.ids().forEach(cluster::awaitHealthy);
            for (int i = 0; i < WRITERS; i++) {
                String key = "counter" + i;
                writers.add(threads.submit(() -> countUp(kv, key)));
            }
            Issued renewed = Issued.issue("node", oldCa, 30);
            Issued replaced = Issued.issue("node", newCa, 60);
            roll(cluster, renewed, List.of(oldCa));
            roll(cluster, renewed, both);
            roll(cluster, replaced, both);
            roll(cluster, replaced, List.of(newCa));
            enough.set(true);
            try (KvClient later = client(cluster, List.of(newCa))) {
                for (int i = 0; i < WRITERS; i++) {
                    int count = writers.get(i).get();
                    assertEquals(
                            "" + count,
                            later.get("counter" + i).orElseThrow().value().toString());
                }
            }
            SSLContext former =
                    renewed.install(directory.resolve("former"), both).client();
            SSLContext current =
                    replaced.install(directory.resolve("current"), both).client();
            for (String id : cluster.ids()) {
                assertTrue(TestCertificates.isLetIn(current, cluster.node(id).raft));
                assertFalse(TestCertificates.isLetIn(former, cluster.node(id).raft));
                assertFalse(cluster.log(id).contains("may reject the certificate"), cluster.log(id));
            }
            System.out.println(written + " writes and events, none failed");
        } finally {
            enough.set(true);
            threads.shutdownNow();
        }
    }

    @Test
    void onlyAVoterAmongOthersNeedsClientAuth() throws Exception {
        Issued serverOnly = Issued.issue("node", oldCa, 9, Issued.usage(KeyPurposeId.id_kp_serverAuth));
        Issued good = Issued.issue("node", oldCa, 9);
        List<Issued> trusted = List.of(oldCa);
        try (TestCluster cluster = prepare(1, install("n1", serverOnly, trusted))) {
            cluster.launchAlone("n1");
            cluster.put("alone", "yes");
            cluster.stop("n1");
            install("n1", good, trusted);
            cluster.launchAlone("n1");
            cluster.awaitHealthy("n1");

            String[] flags = install("n2", serverOnly, trusted);
            cluster.join("n2", "n1", flags);
            assertRefused(cluster, "n2");
            cluster.join(
                    "n2",
                    "n1",
                    Stream.concat(Stream.of(flags), Stream.of("--listeners=n2")).toArray(String[]::new));
            cluster.awaitJoined("n2");
            cluster.awaitStale("n2", "alone", "yes");

            // No option of the first node tells that it has peers.
            cluster.stop("n1");
            install("n1", serverOnly, trusted);
            cluster.launchAlone("n1");
            assertRefused(cluster, "n1");
            install("n1", good, trusted);
            cluster.launchAlone("n1");
            cluster.awaitHealthy("n1");
        }
    }

    private static void assertRefused(TestCluster cluster, String id) {
        assertEquals(65, cluster.awaitExit(id));
        assertTrue(cluster.output(id).contains("clientAuth"), cluster.output(id));
    }

    /** Stages the files on all nodes, then restarts one node at a time. */
    private void roll(TestCluster cluster, Issued certificate, List<Issued> trusted) throws Exception {
        List<String[]> flags = new ArrayList<>();
        for (String id : cluster.ids()) {
            flags.add(install(id, certificate, trusted));
        }
        for (String id : cluster.ids()) {
            cluster.stop(id);
            cluster.launch(id, flags.remove(0));
            cluster.awaitHealthy(id);
            int before = written.get();
            cluster.await(
                    "more writes",
                    () -> written.get() > before + 20 || writers.stream().anyMatch(Future::isDone));
            for (Future<Integer> writer : writers) {
                if (writer.isDone()) {
                    throw new AssertionError("a writer stopped at " + writer.get());
                }
            }
        }
    }

    /** A lost or repeated write fails the next condition, and a lost or repeated event the next comparison. */
    private int countUp(KvClient kv, String key) throws InterruptedException {
        kv.put(key, "0");
        int count = 0;
        try (Watch watch = kv.listAndWatch(Bytes.of(key), entry -> {})) {
            while (!enough.get()) {
                WriteResult result = kv.write(Write.put(key, "" + (count + 1)).ifValue("" + count));
                assertFalse(result instanceof WriteResult.Refused, result.toString());
                count++;
                assertEquals(
                        "" + count,
                        String.valueOf(watch.next(PATIENCE).orElseThrow().value()));
                written.incrementAndGet();
                // Leaves processor time for the restarts.
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
        return count;
    }

    private TestCluster prepare(int size, String... flags) throws IOException {
        Files.writeString(
                directory.resolve("tokens"), "app " + HexFormat.of().formatHex(Tokens.hash(TOKEN)) + " write");
        Files.writeString(directory.resolve("secret"), Tokens.random());
        return TestCluster.prepareSecured(directory, size, trusting(List.of(oldCa, newCa)), TOKEN, flags);
    }

    private String[] install(String id, Issued certificate, List<Issued> trusted) throws IOException {
        return Issued.flags(
                certificate.install(directory.resolve(id + "-tls"), trusted),
                "--tokens=" + directory.resolve("tokens"),
                "--node-token=" + directory.resolve("secret"),
                "--on-follower=forward");
    }

    private SSLContext trusting(List<Issued> trusted) throws IOException {
        Path file = TestKeys.write(
                directory.resolve("clients.pem"),
                trusted.stream().map(Issued::certificate).toArray());
        return PemManagers.context(null, PemManagers.trusting(new PemFile("ca", file)));
    }

    private KvClient client(TestCluster cluster, List<Issued> trusted) throws IOException {
        return KvClient.builder(cluster.ids().stream()
                        .map(id -> "https://" + cluster.node(id).http)
                        .toArray(String[]::new))
                .tls(trusting(trusted))
                .token(TOKEN)
                .deadline(PATIENCE)
                .build();
    }
}
