package dev.minos.kv.pem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PemFileTest {
    @TempDir
    Path directory;

    private PemFile file(String name, Object... objects) throws IOException {
        return new PemFile(name, TestKeys.write(directory.resolve(name), objects));
    }

    private static void assertRejected(PemFile file, String reason, Executable reading) {
        String message = assertThrows(IllegalArgumentException.class, reading).getMessage();
        assertTrue(String.valueOf(message).startsWith(file + " " + reason), message);
    }

    @ParameterizedTest
    @CsvSource({"RSA,RSA PRIVATE KEY", "EC,EC PRIVATE KEY", "Ed25519,PRIVATE KEY"})
    void aKeyIsReadInItsTraditionalFormAndAsPkcs8(String algorithm, String label) throws Exception {
        TestKeys keys = TestKeys.of(algorithm);
        PemFile certificate = file("certificate", keys.certificate());
        PemFile traditional = file("traditional", keys.pair().getPrivate());
        assertTrue(Files.readString(traditional.path()).startsWith("-----BEGIN " + label));
        assertNotNull(PemManagers.presenting(certificate, traditional));
        assertNotNull(PemManagers.presenting(
                certificate, file("pkcs8", new JcaPKCS8Generator(keys.pair().getPrivate(), null))));
    }

    @Test
    void oneFileMayHoldParametersKeyCertificateAndWhatAnEditorAdds() throws Exception {
        TestKeys keys = TestKeys.of("EC");
        PemObject parameters = new PemObject("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded());
        PemFile all = file("all", keys.certificate(), parameters, keys.pair().getPrivate());
        Files.writeString(all.path(), "\uFEFF" + Files.readString(all.path()).replace("\n", " \r\n  ") + "a comment");
        assertEquals(1, all.certificates().size());
        assertNotNull(PemManagers.presenting(all, all));
    }

    @Test
    void anEncryptedKeyIsCalledEncrypted() throws Exception {
        PrivateKey key = TestKeys.of("EC").pair().getPrivate();
        char[] password = "secret".toCharArray();
        PemFile traditional = file(
                "traditional",
                new JcaMiscPEMGenerator(
                        key,
                        new JcePEMEncryptorBuilder("AES-128-CBC")
                                .setProvider(TestKeys.PROVIDER)
                                .build(password)));
        PemFile pkcs8 = file(
                "pkcs8",
                new JcaPKCS8Generator(
                        key,
                        new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
                                .setProvider(TestKeys.PROVIDER)
                                .setPassword(password)
                                .build()));
        assertRejected(traditional, "is encrypted", traditional::privateKey);
        assertRejected(pkcs8, "is encrypted", pkcs8::privateKey);
    }

    @Test
    void aKeyMustBelongToTheFirstCertificate() throws Exception {
        TestKeys own = TestKeys.of("EC");
        PemFile key = file("key", own.pair().getPrivate());
        for (String algorithm : new String[] {"EC", "RSA", "Ed25519"}) {
            TestKeys other = TestKeys.of(algorithm);
            PemFile foreign = file("foreign", other.certificate());
            assertRejected(key, "does not belong to " + foreign, () -> PemManagers.presenting(foreign, key));
            PemFile reversed = file("reversed", other.certificate(), own.certificate());
            assertRejected(reversed, "must start with", () -> PemManagers.presenting(reversed, key));
        }
    }

    @Test
    void aWrongOrDamagedFileIsDescribed() throws Exception {
        TestKeys keys = TestKeys.of("EC");
        PemFile certificate = file("certificate", keys.certificate());
        assertRejected(certificate, "contains no PEM private key, only: CERTIFICATE", certificate::privateKey);
        PemFile key = file("key", keys.pair().getPrivate());
        assertRejected(key, "contains no certificate, only: EC PRIVATE KEY", key::certificates);
        Files.writeString(key.path(), Files.readString(key.path()).substring(0, 80));
        assertRejected(key, "is a damaged PEM file", key::privateKey);
        for (String type : new String[] {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"}) {
            PemFile noise = file("noise", new PemObject(type, new byte[] {0x30, 3, 2, 1, 0}));
            assertRejected(noise, "contains a damaged " + type, noise::privateKey);
        }
        PemFile ssh = file("ssh", new PemObject("OPENSSH PRIVATE KEY", new byte[9]));
        assertRejected(ssh, "contains a key of type OPENSSH PRIVATE KEY", ssh::privateKey);
        PemFile missing = new PemFile("missing", directory.resolve("missing"));
        assertRejected(missing, "cannot be read: no such file", missing::privateKey);
    }
}
