package dev.minos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.JvmUnderTest;
import dev.minos.kv.NodeMain;
import dev.minos.kv.security.Tls;
import dev.minos.system.internal.host.Ports;
import dev.minos.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Node processes with TLS, tokens and host names that resolve to loopback. One thread operates; any sends requests. */
final class OperatedCluster implements AutoCloseable {
    record Host(String ip, int http, int raft) {}

    final Map<String, Host> hosts = new ConcurrentHashMap<>();
    volatile String token = "the-first-token-of-the-operator";
    private final Map<String, Process> processes = new HashMap<>();
    private final Path directory;
    private final HttpClient client;

    OperatedCluster(Path directory) throws Exception {
        this.directory = directory;
        openssl("-subj /CN=ca -keyout ca.key -out ca.pem");
        issueCertificate();
        grant(token);
        write("node-token", "the-first-secret-of-the-nodes");
        Tls tls = new Tls(directory.resolve("node.pem"), directory.resolve("node.key"), directory.resolve("ca.pem"));
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls.client())
                .build();
    }

    void issueCertificate() throws Exception {
        openssl("-subj /CN=node -keyout node.key -out node.pem -CA ca.pem -CAkey ca.key -addext"
                + " subjectAltName=DNS:n1,DNS:n2,DNS:n3,DNS:n4,IP:127.0.0.1,IP:127.0.0.2");
    }

    private void openssl(String options) throws Exception {
        String command = "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 " + options;
        int code = launch("openssl", List.of("sh", "-c", command)).waitFor();
        assumeTrue(code != 127, "openssl is not installed");
        assertEquals(0, code, log("openssl"));
    }

    void grant(String... tokens) throws Exception {
        StringBuilder lines = new StringBuilder();
        for (String one : tokens) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(one.getBytes(UTF_8));
            lines.append("operator " + HexFormat.of().formatHex(hash) + " read,write,admin\n");
        }
        write("tokens", lines.toString());
    }

    void write(String file, String text) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("draft"), text),
                directory.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    void startAtNewPorts(String id) throws IOException {
        List<InetSocketAddress> ports = Ports.free(2);
        start(id, new Host("127.0.0.1", ports.get(0).getPort(), ports.get(1).getPort()));
    }

    /** Returns when the node is healthy, which is all that the manual waits for. */
    void start(String id, Host host) throws IOException {
        List<String> words = JvmUnderTest.java("-Djdk.net.hosts.file=hosts");
        words.addAll(List.of(NodeMain.class.getName(), "--id=" + id, "--data=" + id, "--on-follower=forward"));
        words.addAll(List.of("--http=" + host.ip + ":" + host.http, "--advertise-http=" + id + ":" + host.http));
        words.addAll(List.of("--raft=" + host.ip + ":" + host.raft, "--advertise-raft=" + id + ":" + host.raft));
        words.addAll(List.of("--tls-cert=node.pem", "--tls-key=node.key", "--tls-ca=ca.pem"));
        words.addAll(List.of("--tokens=tokens", "--node-token=node-token"));
        hosts.forEach((other, at) -> words.add("--join=" + other + ":" + at.http));
        hosts.put(id, host);
        StringBuilder names = new StringBuilder();
        hosts.forEach((name, at) -> names.append(at.ip + " " + name + "\n"));
        write("hosts", names.toString());
        processes.put(id, launch(id, words));
        ask(id, "GET", "/health", "");
    }

    private Process launch(String name, List<String> words) throws IOException {
        return new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()))
                .start();
    }

    /** Sends SIGTERM, and returns where the node was. */
    Host stop(String id) {
        Process process = Objects.requireNonNull(processes.get(id));
        process.destroy();
        Await.until(id + " to exit", () -> !process.isAlive());
        return Objects.requireNonNull(hosts.remove(id));
    }

    /** Retries until the response is 200, and returns its body. */
    byte[] ask(String id, String method, String path, String body) {
        return Await.value(
                () -> path + " at " + id + "\n" + log(id),
                Duration.ofSeconds(60),
                () -> send(id, method, path, body)
                        .filter(reply -> reply.statusCode() == 200)
                        .map(HttpResponse::body)
                        .orElse(null));
    }

    /** Empty without a response. */
    Optional<HttpResponse<byte[]>> send(String id, String method, String path, String body)
            throws InterruptedException {
        Host host = hosts.get(id);
        if (host == null) {
            return Optional.empty();
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://" + host.ip + ":" + host.http + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + token)
                .timeout(Duration.ofSeconds(4))
                .build();
        try {
            return Optional.of(client.send(request, HttpResponse.BodyHandlers.ofByteArray()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    String log(String id) {
        try {
            return Files.readString(directory.resolve(id + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
