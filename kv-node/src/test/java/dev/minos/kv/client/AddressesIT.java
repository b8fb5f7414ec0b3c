package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.Issued;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import dev.minos.kv.security.Tls;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A name with several addresses. The client is a process, because a JVM chooses its hosts file only once. */
@TakesLong
@Timeout(120)
final class AddressesIT {
    private final List<Socket> refusing = new ArrayList<>();

    private void refuse(String host, int port) throws IOException {
        Socket socket = new Socket();
        refusing.add(socket);
        socket.bind(new InetSocketAddress(host, port));
    }

    @AfterEach
    void releasePorts() throws IOException {
        for (Socket socket : refusing) {
            socket.close();
        }
    }

    @Test
    void everyAddressIsTriedAndVerifiedAgainstTheName(@TempDir Path directory) throws Exception {
        Issued ca = Issued.authority("ca", null, 9);
        Tls tls = Issued.issue("node", ca, 9).install(directory.resolve("tls"), List.of(ca));
        // The first and the last address refuse connections, and the second never responds.
        Path hosts = Files.write(
                directory.resolve("hosts"),
                Stream.of(3, 2, 1, 4)
                        .map(n -> "127.0.0." + n + " kv.test other.test")
                        .toList());
        String[] flags = Stream.concat(Stream.of(Issued.flags(tls)), Stream.of("--allowed-hosts=kv.test"))
                .toArray(String[]::new);
        try (TestCluster secured = TestCluster.prepareSecured(
                                directory.resolve("secured"), 1, tls.client(), "unused", flags)
                        .start();
                TestCluster plain = TestCluster.embedded(directory.resolve("plain"), 1, "--allowed-hosts=kv.test");
                ServerSocket silentTls = silentBeside(secured);
                ServerSocket silent = silentBeside(plain)) {
            for (String host : List.of("127.0.0.3", "127.0.0.4")) {
                refuse(host, silentTls.getLocalPort());
                refuse(host, silent.getLocalPort());
            }
            Path log = directory.resolve("client.log");
            Process client = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-Djdk.net.hosts.file=" + hosts,
                            "-cp",
                            System.getProperty("java.class.path"),
                            AddressesIT.class.getName(),
                            tls.authority().toString(),
                            "" + silentTls.getLocalPort(),
                            "" + silent.getLocalPort())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                assertEquals(0, client.waitFor(), Files.readString(log));
            } finally {
                client.destroyForcibly();
            }
        }
    }

    private static ServerSocket silentBeside(TestCluster cluster) throws IOException {
        return new ServerSocket(cluster.uri("n1", "/").getPort(), 50, InetAddress.getByName("127.0.0.2"));
    }

    /** Takes the CA's file, the port with TLS and the port without. */
    public static void main(String[] args) throws InterruptedException {
        SSLContext tls = PemManagers.context(null, PemManagers.trusting(new PemFile("ca", Path.of(args[0]))));
        Duration patience = Duration.ofSeconds(30);
        for (KvClient.Builder builder : List.of(
                KvClient.builder("https://kv.test:" + args[1]).tls(tls), KvClient.builder("kv.test:" + args[2]))) {
            builder.deadline(patience);
            try (KvClient writer = builder.build();
                    KvClient watcher = builder.build();
                    KvClient operator = builder.build();
                    Watch watch = watcher.watch("a b/")) {
                writer.put("a b/color", "blue");
                assertEquals(
                        "blue",
                        String.valueOf(watch.next(patience).orElseThrow().value()));
                assertEquals(
                        "blue", writer.get("a b/color").orElseThrow().value().toString());
                assertEquals("n1", operator.cluster().status().id());
            }
        }
        // The certificate lists the address, but not this name.
        try (KvClient kv = KvClient.builder("https://other.test:" + args[1])
                .tls(tls)
                .deadline(patience)
                .build()) {
            String message = String.valueOf(assertThrows(UnavailableException.class, () -> kv.put("a", "b"))
                    .getMessage());
            assertTrue(message.contains("matching other.test"), message);
        }
    }
}
