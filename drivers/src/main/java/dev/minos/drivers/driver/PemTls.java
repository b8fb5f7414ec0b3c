package dev.minos.drivers.driver;

import dev.minos.kv.pem.PemFile;
import dev.minos.kv.pem.PemManagers;
import java.io.IOException;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * TLS from PEM files, as nodes have them.
 *
 * @param authorities the trusted authorities; null for those that the JDK trusts
 * @param certificate the certificate to present, with its key; null for nothing
 */
public record PemTls(
        @Nullable Path authorities,
        @Nullable Path certificate,
        @Nullable Path key) {
    public PemTls {
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("a certificate and its key must be given together");
        }
    }

    /** @throws IllegalArgumentException in one sentence, when a file is invalid */
    public SSLContext context() throws IOException {
        try {
            return PemManagers.context(
                    certificate == null || key == null
                            ? null
                            : PemManagers.presenting(
                                    new PemFile("the certificate file", certificate), new PemFile("the key file", key)),
                    authorities == null ? null : PemManagers.trusting(new PemFile("the CA file", authorities)));
        } catch (IllegalArgumentException e) {
            String phrase = String.valueOf(e.getMessage());
            throw new IllegalArgumentException(Character.toUpperCase(phrase.charAt(0)) + phrase.substring(1) + ".", e);
        }
    }
}
