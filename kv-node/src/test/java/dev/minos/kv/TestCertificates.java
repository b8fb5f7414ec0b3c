package dev.minos.kv;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.math.BigInteger;
import java.util.Date;
import java.time.Instant;
import java.time.Duration;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** An authority and a node's certificate for 127.0.0.1, made for one test. */
public final class TestCertificates {
    private static final char[] PASSWORD = "changeit".toCharArray();
private static final X500Name AUTHORITY = new X500Name("CN=test authority");

    final Path authority;
    final Path certificate;
    public final Path key;
    private final Certificate root;
    private final Certificate leaf;
    private final PrivateKey leafKey;

    private TestCertificates(Path directory, Certificate root, Certificate leaf, PrivateKey leafKey)
            throws IOException, GeneralSecurityException {
        this.root = root;
        this.leaf = leaf;
        this.leafKey = leafKey;
        authority = pem(directory.resolve("ca.pem"), "CERTIFICATE", root.getEncoded());
        certificate = pem(directory.resolve("node.pem"), "CERTIFICATE", leaf.getEncoded());
        key = pem(directory.resolve("node.key"), "PRIVATE KEY", leafKey.getEncoded());
    }

    public static TestCertificates make(Path directory) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        KeyPair ca = generator.generateKeyPair();
        KeyPair node = generator.generateKeyPair();
        Certificate root = sign(ca, unsigned(AUTHORITY, ca)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true)));
        GeneralNames loopback = new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1"));
        Certificate leaf = sign(ca, unsigned(new X500Name("CN=node"), node)
                .addExtension(Extension.subjectAlternativeName, false, loopback));
        return new TestCertificates(Files.createDirectories(directory), root, leaf, node.getPrivate());
    }

    @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes nothing else
    private static X509v3CertificateBuilder unsigned(X500Name subject, KeyPair keys) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                AUTHORITY,
                new BigInteger(63, new SecureRandom()),
                Date.from(now.minus(Duration.ofHours(1))),
                Date.from(now.plus(Duration.ofDays(2))),
                subject,
                keys.getPublic());
    }

    private static Certificate sign(KeyPair authority, X509v3CertificateBuilder certificate) throws Exception {
        ContentSigner signer = new JcaContentSignerBuilder("SHA256withECDSA").build(authority.getPrivate());
        return new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
    }

    private static Path pem(Path file, String kind, byte[] der) throws IOException {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return Files.writeString(file, "-----BEGIN " + kind + "-----\n" + body + "\n-----END " + kind + "-----\n");
    }

    public List<String> flags() {
        return List.of(
                "--tls-cert", certificate.toString(), "--tls-key", key.toString(), "--tls-ca", authority.toString());
    }

    /** Trusts the authority, and shows nothing. */
    public SSLContext trusting() {
        return context();
    }

    /** Trusts the authority of one, and shows the certificate of another. */
    public SSLContext showing(TestCertificates other) {
        return context(other);
    }

    private SSLContext context(TestCertificates... shown) {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("ca", root);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, null);
            for (TestCertificates from : shown) {
                own.setKeyEntry("node", from.leafKey, PASSWORD, new Certificate[] {
                    from.leaf, from.root
                });
            }
            keys.init(own, PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether a server lets somebody in who shows these certificates: the handshake, and that it stays open after it. */
    public static boolean isLetIn(SSLContext context, String hostAndPort) throws IOException {
        int colon = hostAndPort.indexOf(':');
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort.substring(colon + 1)))) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(10_000);
            // HTTP/2's first words; a gRPC server answers with its settings. A refused certificate is told only now.
            socket.getOutputStream()
                    .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            socket.getOutputStream().write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0});
            socket.getOutputStream().flush();
            return socket.getInputStream().read() >= 0;
        } catch (javax.net.ssl.SSLException | java.net.SocketException e) {
            return false;
        }
    }
}
