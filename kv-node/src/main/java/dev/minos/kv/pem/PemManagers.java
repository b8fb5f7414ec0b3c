package dev.minos.kv.pem;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The JDK's TLS objects for PEM files. Methods throw {@link IllegalArgumentException} as {@link PemFile} does. */
public final class PemManagers {
    static final String ALIAS = "own";
    private static final char[] NO_PASSWORD = new char[0];

    private PemManagers() {}

    /** Presents the certificate chain, whose first certificate must belong to the key. */
    public static KeyManager presenting(PemFile certificate, PemFile key) {
        List<X509Certificate> chain = certificate.certificates();
        PrivateKey secret = key.privateKey();
        if (!isPair(chain.get(0).getPublicKey(), secret)) {
            // Nothing else compares the two, and every handshake would fail without a usable reason.
            boolean misplaced = chain.stream().anyMatch(other -> isPair(other.getPublicKey(), secret));
            throw misplaced
                    ? certificate.problem("must start with the certificate of " + key + ", followed by its issuers")
                    : key.problem("does not belong to " + certificate + ": renew both");
        }
        try {
            KeyStore store = emptyStore();
            store.setKeyEntry(ALIAS, secret, NO_PASSWORD, chain.toArray(Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            return keys.getKeyManagers()[0];
        } catch (KeyStoreException e) {
            throw certificate.problem("is not a chain: each certificate must be followed by its issuer");
        } catch (GeneralSecurityException | IOException e) {
            throw key.problem("cannot be used: " + e.getMessage());
        }
    }

    /** Trusts every certificate of the file, and no other. */
    public static TrustManager trusting(PemFile authorities) {
        try {
            KeyStore store = emptyStore();
            for (X509Certificate authority : authorities.certificates()) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return trust.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw authorities.problem("cannot be used: " + e.getMessage());
        }
    }

    /**
     * @param keys null to present no certificate
     * @param trust null to trust the JDK's authorities
     */
    public static SSLContext context(@Nullable KeyManager keys, @Nullable TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys == null ? null : new KeyManager[] {keys},
                    trust == null ? null : new TrustManager[] {trust},
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private static boolean isPair(PublicKey known, PrivateKey secret) {
        if (known instanceof RSAKey open && secret instanceof RSAKey closed) {
            return open.getModulus().equals(closed.getModulus());
        }
        try {
            String algorithm = known.getAlgorithm();
            Signature signature = Signature.getInstance(algorithm.equals("EC") ? "SHA256withECDSA" : algorithm);
            byte[] anything = new byte[20];
            signature.initSign(secret);
            signature.update(anything);
            byte[] signed = signature.sign();
            signature.initVerify(known);
            signature.update(anything);
            return signature.verify(signed);
        } catch (GeneralSecurityException anotherAlgorithm) {
            return false;
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        return store;
    }
}
