package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;

/** A CA, a P-256 certificate for 127.0.0.1 and tokens, in files. It needs {@code openssl}. */
record Secrets(Path directory, String token) {
    static Secrets create(Path parent) throws Exception {
        Secrets secrets =
                new Secrets(Files.createTempDirectory(parent, "secrets").toAbsolutePath(), "" + UUID.randomUUID());
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(secrets.token.getBytes(UTF_8));
        secrets.write("tokens", "bench " + HexFormat.of().formatHex(hash) + " read,write");
        secrets.write("node-token", "" + UUID.randomUUID());
        secrets.write("extensions", "subjectAltName=IP:127.0.0.1");
        String request = "req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ";
        secrets.openssl(request + "-subj /CN=ca -keyout ca.key -x509 -out ca.pem");
        secrets.openssl(request + "-subj /CN=node -keyout node.key -out request");
        secrets.openssl(
                "x509 -req -in request -CA ca.pem -CAkey ca.key -CAcreateserial -extfile extensions -out node.pem");
        return secrets;
    }

    /** Only its owner may read a temporary file. */
    private void write(String name, String line) throws IOException {
        Files.move(Files.writeString(Files.createTempFile(directory, name, ""), line + "\n"), directory.resolve(name));
    }

    private void openssl(String words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + words).split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("openssl " + words + " failed: " + output);
        }
    }

    SSLContext trusting() {
        return PemManagers.context(null, PemManagers.trusting(new PemFile("ca", directory.resolve("ca.pem"))));
    }

    /** Turns on TLS for clients and mutual TLS for peers. Minos also checks tokens. */
    void protect(BenchCluster cluster) {
        boolean isEtcd = cluster instanceof EtcdCluster;
        String files = isEtcd
                ? "--cert-file=node.pem --key-file=node.key --peer-cert-file=node.pem --peer-key-file=node.key"
                        + " --peer-trusted-ca-file=ca.pem --peer-client-cert-auth"
                : "--tls-cert=node.pem --tls-key=node.key --tls-ca=ca.pem --tokens=tokens --node-token=node-token";
        List<String> options = new ArrayList<>();
        for (String option : files.split(" ", -1)) {
            options.add(option.replace("=", "=" + directory + "/"));
        }
        cluster.secure(
                options,
                new Credentials(trusting().getSocketFactory(), directory.resolve("ca.pem"), isEtcd ? null : token));
    }
}
