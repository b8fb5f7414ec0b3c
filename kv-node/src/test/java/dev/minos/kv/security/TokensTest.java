package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.http.access.Metrics;
import dev.minos.testing.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokensTest {
    @Test
    void aTokenIsRevokedAlthoughTheFileOfTheNodeTokenIsGone(@TempDir Path directory) throws Exception {
        Path clients = Files.writeString(directory.resolve("tokens"), line("revoked"));
        Path nodes = Files.createFile(directory.resolve("secret"));
        try (Tokens tokens = new Tokens(clients, nodes, () -> {
            if (!Files.exists(nodes)) {
                throw new IllegalArgumentException("--node-token cannot be read");
            }
            return List.of("secret");
        })) {
            assertNotNull(tokens.find("revoked"));
            Files.delete(nodes);
            Files.writeString(clients, line("new"));

            Await.until("the new token is accepted", () -> tokens.find("new") != null);
            assertNull(tokens.find("revoked"));
            assertEquals(Grant.NODE, tokens.find("secret"));
            assertEquals("secret", tokens.nodeToken());
        }
    }

    @Test
    void aFailedReloadIsExportedAndRetriedWithoutAnotherChange(@TempDir Path directory) throws Exception {
        Path clients = Files.createFile(directory.resolve("tokens"));
        Path nodes = Files.createFile(directory.resolve("secret"));
        AtomicReference<List<String>> readable = new AtomicReference<>(List.of("revoked"));
        try (Tokens tokens =
                new Tokens(clients, nodes, () -> Objects.requireNonNull(readable.get(), "cannot be read"))) {
            readable.set(null);
            Files.writeString(nodes, "new");
            tokens.look();
            tokens.look();
            assertTrue(metrics(tokens).contains("\nminos_tokens_reload_failed 1"));

            readable.set(List.of("new"));
            tokens.look();
            assertNull(tokens.find("revoked"));
            assertTrue(metrics(tokens).contains("\nminos_tokens_reload_failed 0"));
        }
    }

    @Test
    void aChangeThatKeepsSizeAndTimeIsSeen(@TempDir Path directory) throws Exception {
        FileTime fixed = FileTime.fromMillis(1000);
        Path clients = Files.setLastModifiedTime(Files.writeString(directory.resolve("tokens"), line("old")), fixed);
        try (Tokens tokens = new Tokens(clients, null, List::of)) {
            Files.setLastModifiedTime(Files.writeString(clients, line("new")), fixed);
            tokens.look();
            tokens.look();
            assertNull(tokens.find("old"));
            assertNotNull(tokens.find("new"));
        }
    }

    private static String metrics(Tokens tokens) {
        return new String(new Metrics(null, tokens).text(List.of()), StandardCharsets.UTF_8);
    }

    private static String line(String token) {
        return "app " + HexFormat.of().formatHex(Tokens.hash(token)) + " read\n";
    }
}
