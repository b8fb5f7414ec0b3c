package dev.minos.testbed.minos;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.kv.security.Tokens;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.ssl.SSLContexts;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The CA and the tokens of one cluster on the user's hosts. The CA's key and the clients' token stay in this process, and
 * the nodes' files are deleted with their directories. Immutable.
 */
final class HostCredentials implements NodeAccess {
    private static final X500Name AUTHORITY = new X500Name("CN=minos-testbed");

    /** Clock faults move a node's time in both directions. */
    private static final Duration VALIDITY = Duration.ofDays(50 * 365);

    private final String token = Tokens.random();
    private final String nodeToken = Tokens.random();
    private final KeyPair keys;
    private final X509Certificate authority;
    private final SSLContext tls;

    HostCredentials() throws IOException {
        try {
            keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            authority = signed(AUTHORITY, keys.getPublic(), Extension.basicConstraints, new BasicConstraints(true));
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry("ca", authority);
            tls = SSLContexts.custom().loadTrustMaterial(trusted, null).build();
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("The cluster's CA cannot be made: " + e.getMessage(), e);
        }
    }

    /** Writes a node's files into a new directory that only its owner can read, and returns the options that name them. */
    Map<String, String> install(String node, InetAddress address, Path directory) throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(directory), PosixFilePermissions.fromString("rwx------"));
        Map<String, String> options = new LinkedHashMap<>();
        for (Map.Entry<String, String> content : files(node, address).entrySet()) {
            Path file = Files.writeString(directory.resolve(content.getKey()), content.getValue());
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            options.put(content.getKey(), file.toString());
        }
        return options;
    }

    private Map<String, String> files(String node, InetAddress address) throws IOException {
        try {
            KeyPair own = KeyPairGenerator.getInstance("EC").generateKeyPair();
            GeneralNames names = new GeneralNames(new GeneralName(GeneralName.iPAddress, address.getHostAddress()));
            return Map.of(
                    "tls-ca", pem(authority),
                    "tls-cert",
                            pem(signed(
                                    new X500Name("CN=" + node),
                                    own.getPublic(),
                                    Extension.subjectAlternativeName,
                                    names)),
                    "tls-key", pem(new JcaPKCS8Generator(own.getPrivate(), null)),
                    "tokens", "testbed " + HexFormat.of().formatHex(Tokens.hash(token)) + " read,write,admin\n",
                    "node-token", nodeToken + "\n");
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IOException("The certificate of " + node + " cannot be made: " + e.getMessage(), e);
        }
    }

    @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes nothing else.
    private X509Certificate signed(X500Name subject, PublicKey key, ASN1ObjectIdentifier extension, ASN1Encodable value)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        Instant now = Instant.now();
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                AUTHORITY,
                                new BigInteger(63, new SecureRandom()),
                                Date.from(now.minus(VALIDITY)),
                                Date.from(now.plus(VALIDITY)),
                                subject,
                                key)
                        .addExtension(extension, false, value)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    private static String pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }

    @Override
    public HttpExchange exchange(InetSocketAddress address, Duration timeout) {
        return new HttpExchange(address, timeout, tls).authorized("Bearer " + token);
    }
}
