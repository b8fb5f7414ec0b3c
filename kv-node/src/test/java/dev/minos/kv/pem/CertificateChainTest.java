package dev.minos.kv.pem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.Issued;
import dev.minos.kv.security.Tls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CertificateChainTest {
    @TempDir
    Path directory;

    private final Issued root;

    CertificateChainTest() throws Exception {
        root = Issued.authority("root", null, 50);
    }

    private Tls leaf(int days, Extension... extensions) throws Exception {
        return Issued.issue("node", root, days, extensions).install(directory, List.of(root));
    }

    private static List<String> problems(Tls tls) {
        return LoadedKeys.of(tls).chain().problems(Instant.now()).stream()
                .map(problem -> (problem.isFatal() ? "fatal: " : "warning: ") + problem.text())
                .toList();
    }

    private static void assertProblem(String start, Tls tls) {
        List<String> problems = problems(tls);
        assertTrue(problems.size() == 1 && problems.get(0).startsWith(start), problems.toString());
    }

    @Test
    void bothEndsOfAConnectionMustBePermitted() throws Exception {
        assertEquals(
                List.of(),
                problems(leaf(9, Issued.usage(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth))));
        assertEquals(List.of(), problems(leaf(9, Issued.usage(KeyPurposeId.anyExtendedKeyUsage))));
        assertProblem("fatal: lacks a usage", leaf(9, Issued.usage(KeyPurposeId.id_kp_serverAuth)));
        assertProblem("fatal: lacks a usage", leaf(9, Issued.usage(KeyPurposeId.id_kp_clientAuth)));
        assertProblem(
                "fatal: lacks a usage",
                leaf(9, Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyAgreement))));
    }

    @Test
    void theDatesOfTheWholeChainAreChecked() throws Exception {
        assertProblem("fatal: expired at", leaf(-1));
        assertProblem("warning: is not valid before", leaf(101));
        Issued expired = Issued.authority("middle", root, -1);
        assertProblem(
                "fatal: has an issuer, CN=middle, that expired",
                Issued.issue("node", expired, 9).install(directory, List.of(root), expired));
    }

    @Test
    void aBrokenChainIsNamed() throws Exception {
        Issued noAuthority = Issued.issue("middle", root, 9);
        Issued node = Issued.issue("node", noAuthority, 9);
        assertProblem("warning: has no chain", node.install(directory, List.of(root)));
        assertProblem("fatal: is rejected", node.install(directory, List.of(root), noAuthority));
    }

    @Test
    void nothingThatAHandshakeAcceptsIsFatal() throws Exception {
        Issued pinned = Issued.issue("node", root, -1, Issued.usage(KeyPurposeId.id_kp_serverAuth));
        assertProblem("warning: expired", pinned.install(directory, List.of(pinned)));
        Issued expired = Issued.authority("old", null, -1);
        assertProblem(
                "warning: has an issuer, CN=old",
                Issued.issue("node", expired, 9).install(directory, List.of(expired)));
    }

    @Test
    void theExpiryIsTheEarliestOfTheChainInUse() throws Exception {
        assertEquals(root.expiry(), leaf(60).expiry());
        Issued middle = Issued.authority("middle", root, 5);
        Issued former = Issued.authority("root", null, -1);
        Tls tls = Issued.issue("node", middle, 9).install(directory, List.of(former, root), middle);
        assertEquals(middle.expiry(), tls.expiry());
        assertEquals(List.of(), problems(tls));
    }

    @Test
    void theFilesAreReadOnlyOnce() throws Exception {
        Tls tls = leaf(60);
        for (Path file : List.of(tls.certificate(), tls.key(), tls.authority())) {
            Files.delete(file);
        }
        assertNotNull(tls.client());
        assertNotNull(tls.mutual());
        assertEquals(root.expiry(), tls.expiry());
    }

    @Test
    void equalPathsKeepTheirOwnCertificates() throws Exception {
        Tls first = leaf(2);
        Tls renewed = leaf(5);
        assertEquals(3, Tls.class.getRecordComponents().length);
        assertEquals(first, renewed);
        assertTrue(first.expiry().isBefore(renewed.expiry()));
    }
}
