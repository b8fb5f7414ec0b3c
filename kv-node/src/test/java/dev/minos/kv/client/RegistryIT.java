package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.Issued;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import dev.minos.kv.security.Tls;
import dev.minos.kv.security.Tokens;
import dev.minos.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a service does with the client, over TLS and with tokens that are limited to prefixes. */
@Timeout(120)
final class RegistryIT {
    private static final String OPERATOR = Tokens.random();
    private static final String FOLDER = Tokens.random();
    private static final String EXACT = Tokens.random();
    private static final Duration LONG = Duration.ofSeconds(60);

    private static Tls tls;
    private static TestCluster cluster;
    private static KvClient kv;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Issued ca = Issued.authority("ca", null, 9);
        tls = Issued.issue("node", ca, 9).install(directory.resolve("tls"), List.of(ca));
        Path tokens = Files.write(
                directory.resolve("tokens"),
                List.of(
                        line("operator", OPERATOR, "read,write,admin"),
                        line("folder", FOLDER, "read,write folder/"),
                        line("exact", EXACT, "read,write exact/lock")));
        String[] flags = Stream.concat(Stream.of(Issued.flags(tls)), Stream.of("--tokens", tokens.toString()))
                .toArray(String[]::new);
        cluster = TestCluster.prepareSecured(directory, 1, tls.client(), OPERATOR, flags)
                .start();
        kv = client(OPERATOR);
    }

    @AfterAll
    static void stop() throws Exception {
        kv.close();
        cluster.close();
    }

    private static String line(String name, String token, String rights) {
        return name + " " + HexFormat.of().formatHex(Tokens.hash(token)) + " " + rights;
    }

    private static KvClient client(String token) {
        SSLContext trust = PemManagers.context(null, PemManagers.trusting(new PemFile("ca", tls.authority())));
        return KvClient.builder("https://" + cluster.node("n1").http)
                .tls(trust)
                .token(token)
                .deadline(LONG)
                .build();
    }

    @Test
    void aRegistrationReturnsUntilItIsClosed() throws Exception {
        String key = "folder/services/a";
        try (KvClient service = client(FOLDER);
                Watch watch = kv.watchKey(key)) {
            Registration registration = service.register(key, "10.0.0.7", Duration.ofSeconds(3));
            assertTrue(registration.isRegistered());
            kv.put(key + "b", "another key");
            assertEquals(Event.Kind.PUT, watch.next(LONG).orElseThrow().kind());

            for (Runnable loss : List.<Runnable>of(
                    () -> kv.revokeLease(kv.get(key).orElseThrow().lease()), () -> kv.delete(key))) {
                loss.run();
                assertEquals(Event.Kind.DELETE, watch.next(LONG).orElseThrow().kind());
                assertEquals(
                        Bytes.of("10.0.0.7"), watch.next(LONG).orElseThrow().value());
                Await.until("the registration", registration::isRegistered);
            }

            registration.close();
            assertEquals(Optional.empty(), kv.get(key));
            assertFalse(registration.isRegistered());
            assertThrows(RequestRefusedException.class, () -> service.register("other", "v", LONG));
        }
    }

    @Test
    void aMirrorAnswersALookupAndEndsWithItsClient() throws Exception {
        String large = "v".repeat(300_000);
        Mirror mirror;
        try (KvClient service = client(FOLDER)) {
            mirror = service.mirror("folder/flags/");
            assertEquals(Optional.empty(), mirror.value("folder/flags/a"));
            assertThrows(IllegalArgumentException.class, () -> mirror.value("a"));
            kv.put("folder/flags/a", large);
            Await.until("the change", () -> mirror.value("folder/flags/a").equals(Optional.of(Bytes.of(large))));
        }
        assertThrows(IllegalStateException.class, () -> mirror.awaitChange(mirror.snapshot(), LONG));
    }

    @Test
    void aTokenThatCoversALockCanQueueForIt() throws Exception {
        for (Map.Entry<String, String> each :
                Map.of("folder/locks/a", FOLDER, "exact/lock", EXACT).entrySet()) {
            String name = each.getKey();
            Bytes folder = Bytes.of(name.substring(0, name.lastIndexOf('/')));
            try (KvClient service = client(each.getValue())) {
                Lease holder = kv.lock(name, "holder", LONG, LONG).orElseThrow();
                FutureTask<Optional<Lease>> waiter = new FutureTask<>(() -> service.lock(name, "waiter", LONG, LONG));
                new Thread(waiter, "waiter").start();
                Await.until(
                        "a ticket",
                        () -> kv.page(folder, null, 9, Level.CONSISTENT)
                                        .entries()
                                        .size()
                                == 2);
                holder.close();
                assertTrue(waiter.get().orElseThrow().token() > holder.token());
            }
            assertEquals(List.of(), kv.page(folder, null, 9, Level.CONSISTENT).entries());
        }
    }
}
