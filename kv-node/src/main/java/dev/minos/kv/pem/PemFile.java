package dev.minos.kv.pem;

import dev.minos.kv.support.Reasons;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/**
 * A PEM file (RFC 7468), which may hold both certificates and a key. Bouncy Castle parses it; the keys and certificates
 * are the JDK's. Every method throws {@link IllegalArgumentException} with one sentence that names the file.
 *
 * @param role what the file is to the user, such as {@code --tls-key}; messages start with it
 */
public record PemFile(String role, Path path) {
    private static final int MOST_BYTES = 8 << 20;
    private static final String KEY_FORMS = "PKCS#8 (RSA, EC or Ed25519), PKCS#1 (RSA) or SEC1 (EC)";

    /** At least one certificate, in the order of the file. */
    public List<X509Certificate> certificates() {
        byte[] bytes = read();
        List<PemObject> blocks = blocks(bytes);
        // Without PEM blocks the file may be DER.
        List<byte[]> encoded = blocks.isEmpty()
                ? List.of(bytes)
                : blocks.stream()
                        .filter(block -> block.getType().endsWith("CERTIFICATE")
                                || block.getType().equals("PKCS7"))
                        .map(PemObject::getContent)
                        .toList();
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] der : encoded) {
                factory.generateCertificates(new ByteArrayInputStream(der))
                        .forEach(certificate -> certificates.add((X509Certificate) certificate));
            }
        } catch (CertificateException e) {
            throw problem(blocks.isEmpty() ? "is not a PEM certificate" : "contains a damaged certificate");
        }
        if (certificates.isEmpty()) {
            throw problem("contains no certificate" + found(blocks));
        }
        return certificates;
    }

    /** The first private key. */
    public PrivateKey privateKey() {
        byte[] bytes = read();
        List<PemObject> blocks = blocks(bytes);
        int index = 0;
        while (index < blocks.size() && !blocks.get(index).getType().endsWith("PRIVATE KEY")) {
            index++;
        }
        if (index == blocks.size()) {
            throw problem("contains no PEM private key" + found(blocks));
        }
        Object key = parse(bytes, index, blocks.get(index).getType());
        if (key instanceof PEMEncryptedKeyPair || key instanceof PKCS8EncryptedPrivateKeyInfo) {
            throw problem("is encrypted; decrypt it with: openssl pkey -in ENCRYPTED -out DECRYPTED");
        }
        try {
            return new JcaPEMKeyConverter()
                    .getPrivateKey(key instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) key);
        } catch (IOException e) {
            throw problem("contains a key of an unsupported algorithm or curve; supported: " + KEY_FORMS);
        }
    }

    private Object parse(byte[] bytes, int index, String type) {
        try (PEMParser parser = new PEMParser(text(bytes))) {
            if (!parser.getSupportedTypes().contains(type)) {
                throw problem("contains a key of type " + type + "; supported: " + KEY_FORMS);
            }
            for (int i = 0; i < index; i++) {
                parser.readPemObject();
            }
            return parser.readObject();
        } catch (IOException e) {
            throw problem("contains a damaged " + type);
        }
    }

    private List<PemObject> blocks(byte[] bytes) {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(text(bytes))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
        } catch (IOException | IllegalStateException e) {
            throw problem("is a damaged PEM file: block " + (blocks.size() + 1) + " is cut off or is not Base64");
        }
        return blocks;
    }

    /** Without a byte order mark and indentation, which editors and templates add and which would hide a block. */
    private static StringReader text(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8).replace("\uFEFF", "");
        return new StringReader(text.lines().map(String::strip).collect(Collectors.joining("\n")));
    }

    private static String found(List<PemObject> blocks) {
        return blocks.isEmpty()
                ? ""
                : blocks.stream().map(PemObject::getType).distinct().collect(Collectors.joining(", ", ", only: ", ""));
    }

    private byte[] read() {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MOST_BYTES + 1);
            if (bytes.length > MOST_BYTES) {
                throw problem("is too large for a PEM file");
            }
            return bytes;
        } catch (IOException e) {
            throw problem("cannot be read: " + Reasons.withoutFile(e));
        }
    }

    IllegalArgumentException problem(String predicate) {
        return new IllegalArgumentException(this + " " + predicate);
    }

    @Override
    public String toString() {
        return role + " " + path;
    }
}
