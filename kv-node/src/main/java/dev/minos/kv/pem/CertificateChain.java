package dev.minos.kv.pem;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Checks a node's own certificate as another node would. The JDK checks neither the dates nor the usage of a certificate
 * that it trusts directly, and other nodes may trust other CAs, so not every problem is fatal. Immutable.
 */
public final class CertificateChain {
    // RFC 5280, section 4.2.1.12.
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private final X509Certificate[] presented;
    private final X509TrustManager trust;
    /** The certificate and its issuers. Other certificates in the files, such as a former CA, do not matter. */
    private final List<X509Certificate> path = new ArrayList<>();

    /**
     * @param text continues a sentence that starts with the certificate's file
     * @param isFatal whether other nodes reject the certificate until it is replaced
     */
    public record Problem(String text, boolean isFatal) {}

    /** Takes the results of {@link PemManagers}. */
    public CertificateChain(X509KeyManager keys, X509TrustManager trust) {
        this.presented = keys.getCertificateChain(PemManagers.ALIAS);
        this.trust = trust;
        for (X509Certificate next = presented[0]; next != null && !path.contains(next); next = issuer(next)) {
            path.add(next);
        }
    }

    private @Nullable X509Certificate issuer(X509Certificate certificate) {
        Stream<X509Certificate> trusted = Stream.of(trust.getAcceptedIssuers())
                .sorted(Comparator.comparing(CertificateChain::end).reversed());
        return Stream.concat(trusted, Stream.of(presented))
                .filter(issuer -> hasSigned(issuer, certificate))
                .findFirst()
                .orElse(null);
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherKey) {
            return false;
        }
    }

    public Instant expiry() {
        return path.stream().map(CertificateChain::end).min(Instant::compareTo).orElseThrow();
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    public List<Problem> problems(Instant now) {
        String rejection = rejection();
        // The other nodes can trust a self-signed certificate only directly.
        boolean isRejected = rejection != null && !hasSigned(presented[0], presented[0]);
        List<Problem> problems = new ArrayList<>();
        for (X509Certificate certificate : path) {
            String which = certificate.equals(presented[0])
                    ? ""
                    : "has an issuer, " + certificate.getSubjectX500Principal() + ", that ";
            Instant start = certificate.getNotBefore().toInstant();
            if (now.isAfter(end(certificate))) {
                problems.add(new Problem(which + "expired at " + end(certificate) + ": renew it", isRejected));
            } else if (now.isBefore(start)) {
                problems.add(new Problem(which + "is not valid before " + start + ": check the clock", false));
            }
        }
        if (isRejected && !permitsBothEnds(presented[0])) {
            problems.add(new Problem(
                    "lacks a usage that the members of a cluster need: its extended key usage must permit both"
                            + " serverAuth and clientAuth, and its key usage digitalSignature",
                    true));
        }
        if (rejection != null && problems.isEmpty()) {
            // With a chain to a trusted CA, the certificate itself is at fault.
            boolean isAnchored = Stream.of(trust.getAcceptedIssuers()).anyMatch(path::contains);
            problems.add(
                    isAnchored
                            ? new Problem("is rejected by the TLS handshake: " + rejection, isRejected)
                            : new Problem(
                                    "has no chain to a CA in --tls-ca, so nodes with that file do not trust it: add the certificate of "
                                            + path.get(path.size() - 1).getIssuerX500Principal(),
                                    false));
        }
        return problems;
    }

    private @Nullable String rejection() {
        try {
            // The key exchange has this name in TLS 1.3.
            trust.checkServerTrusted(presented, "UNKNOWN");
            trust.checkClientTrusted(presented, "UNKNOWN");
            return null;
        } catch (CertificateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static boolean permitsBothEnds(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            boolean maySign = certificate.getKeyUsage() == null || certificate.getKeyUsage()[0];
            return maySign
                    && (usages == null
                            || usages.contains(ANY_USAGE)
                            || usages.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH)));
        } catch (CertificateException malformed) {
            return false;
        }
    }
}
