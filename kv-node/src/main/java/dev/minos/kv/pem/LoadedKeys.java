package dev.minos.kv.pem;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.apache.ratis.thirdparty.com.google.common.collect.MapMaker;

/** What a node's PEM files held when its {@code Tls} was created. That record has no field for it. Any thread. */
public record LoadedKeys(X509KeyManager keys, X509TrustManager trust) {
    /** Weak keys are compared by identity, so a second record with the same paths has its own entry. */
    private static final Map<Record, LoadedKeys> LOADED =
            new MapMaker().weakKeys().makeMap();

    /** Reads the files, and keeps their content as long as {@code tls} is reachable. */
    public static void load(Record tls, Path certificate, Path key, Path authority) {
        var keys = PemManagers.presenting(new PemFile("--tls-cert", certificate), new PemFile("--tls-key", key));
        var trust = PemManagers.trusting(new PemFile("--tls-ca", authority));
        LOADED.put(tls, new LoadedKeys((X509KeyManager) keys, (X509TrustManager) trust));
    }

    public static LoadedKeys of(Record tls) {
        return Objects.requireNonNull(LOADED.get(tls));
    }

    public CertificateChain chain() {
        return new CertificateChain(keys, trust);
    }
}
