package dev.minos.drivers.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.ShippedSystems;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SystemTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "headers: {Authorization: Bearer sesame}",
                "headers: {Authorization: Basic bWU6c2VzYW1l}",
                "headers: {X-Api-Key: sesame}",
                "headers: {X-Consul-Token: sesame}",
                "headers: {Cookie: session=sesame}",
                "get: '/kv/{key}?token=sesame&level={mode}'",
                "body: '{\"key\": \"{key}\", \"password\": \"sesame\"}'",
                "command: [store, --password, sesame, --data, '{data}']",
                "command: [store, --auth-token=sesame]",
                "command: [sh, -c, 'DB_PASS=sesame exec store']",
                "ready: [curl, -u, 'me:sesame', '{http}']",
                "ready: [curl, -H, 'Authorization: Token sesame', '{http}']",
                "environment: {AWS_SECRET_ACCESS_KEY: sesame}",
                "files: {a.conf: \"port 1\\nrequirepass sesame\\n\"}",
                "files: {a.toml: \"password = 'sesame'\"}",
                "files: {token.txt: sesame}",
                "url: 'jdbc:postgresql://me:sesame@{sql}/db'",
                "properties: {user: me, password: sesame}",
                "connect: [AUTH sesame, SELECT 1]",
                "connect: [AUTH me sesame]",
                "auth: {digest: 'me:sesame'}"
            })
    void aSecretIsFoundAndTheCopyIsStillYaml(String text) {
        SystemText file = SystemText.of("a.yaml", text);

        assertEquals("got ***", file.secrets().masked("got sesame"));
        assertFalse(file.copy().contains("sesame") || file.copy().contains("bWU6"), file::copy);
        assertEquals(
                YamlMap.parse("a", text).keys(), YamlMap.parse("a", file.copy()).keys());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: [store, --max-keys, 100000, --key-prefix, registers, --token-file, /etc/token, --no-auth, --fast]",
                "headers: {Idempotency-Key: '{id}', Authorization: 'Bearer {secret:TOKEN}'}",
                "command: [sh, -c, 'store --password \"$PASSWORD\"']",
                "command: [sh, -c, 'mkdir -p data; mkdir -p logs/node1; store -p 8080 -p 127.0.0.1:80 -p {http} -p2p-port 1']",
                "items: {key: name, token: /header/revision}"
            })
    void aFileWithoutSecretsIsCopiedAsItIs(String text) {
        assertEquals(text, SystemText.of("a.yaml", text).copy());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[store, -p, Example4711]", "[mysqld, -pExample4711]", "[sh, -c, 'store -p Example4711']"})
    void aPasswordAfterItsShortOptionIsFound(String command) {
        String copy = SystemText.of("a.yaml", "command: " + command).copy();

        assertTrue(copy.startsWith("command: " + command.replace("Example4711", "MASKED")), copy);
    }

    @Test
    void aPasswordThatIsAlsoAWordOfTheFileIsMaskedOnlyAsAValue() {
        String text = """
                name: postgres
                environment: {DB_PWD: %s, DB_PASS: %s}
                command: [postgres, --password, %2$s]
                requests: {write: &write {put: /write}, cas: *write}
                """;
        SystemText file = SystemText.of("a.yaml", text.formatted("write", "postgres"));

        assertTrue(file.copy().startsWith(text.formatted("MASKED", "MASKED")), file::copy);
        assertEquals(
                "No write in runs/postgres: DB_PWD=*** {'a': '***'}",
                file.secrets().masked("No write in runs/postgres: DB_PWD=write {'a': 'postgres'}"));
    }

    @Test
    void noShippedFileHasASecret() {
        ShippedSystems.all().forEach(system -> assertEquals(system.text(), system.copy(), system.name()));
    }

    @Test
    void onlyTheSecretsOfAnOriginalMayChange(@TempDir Path directory) throws IOException {
        Path original = Files.writeString(directory.resolve("a.yaml"), "password: second\n");
        Path copy = Files.writeString(
                directory.resolve("copy.yaml"),
                SystemText.of(original.toString(), "password: first\n").copy());
        assertEquals(original, SystemText.original(copy));

        Files.writeString(original, "password: second\nnodes: 1\n");
        assertTrue(assertThrows(FileMistakeException.class, () -> SystemText.original(copy))
                .toString()
                .contains("has changed"));
    }
}
