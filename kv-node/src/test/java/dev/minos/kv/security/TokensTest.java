package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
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

    private static String line(String token) {
        return "app " + HexFormat.of().formatHex(Tokens.hash(token)) + " read\n";
    }
}
