package dev.minos.kv.pem;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A key with a self-signed certificate for 127.0.0.1. */
public record TestKeys(KeyPair pair, X509CertificateHolder certificate) {
    static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();

    /** @param algorithm RSA, EC or Ed25519; written as PKCS#1, SEC1 and PKCS#8 */
    @SuppressWarnings("JavaUtilDate") // Bouncy Castle takes nothing else
    public static TestKeys of(String algorithm)
            throws GeneralSecurityException, OperatorCreationException, IOException {
        // Unlike the JDK, this provider names the curve inside the key, as SEC1 requires. It takes seconds for RSA.
        KeyPairGenerator generator = algorithm.equals("RSA")
                ? KeyPairGenerator.getInstance(algorithm)
                : KeyPairGenerator.getInstance(algorithm, PROVIDER);
        if (algorithm.equals("EC")) {
            generator.initialize(256);
        } else if (algorithm.equals("RSA")) {
            generator.initialize(2048);
        }
        KeyPair pair = generator.generateKeyPair();
        X500Name name = new X500Name("CN=" + algorithm);
        Instant now = Instant.now();
        String signature =
                Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA").getOrDefault(algorithm, algorithm);
        return new TestKeys(
                pair,
                new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minus(Duration.ofHours(1))),
                                Date.from(now.plus(Duration.ofDays(1))),
                                name,
                                pair.getPublic())
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                        .addExtension(
                                Extension.subjectAlternativeName,
                                false,
                                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                        .build(new JcaContentSignerBuilder(signature)
                                .setProvider(PROVIDER)
                                .build(pair.getPrivate())));
    }

    public static Path write(Path file, Object... objects) throws IOException {
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            for (Object object : objects) {
                out.writeObject(object);
            }
        }
        return file;
    }
}
