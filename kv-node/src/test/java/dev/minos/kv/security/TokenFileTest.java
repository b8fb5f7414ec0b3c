package dev.minos.kv.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.startup.TokenCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A malformed grant is refused, by {@code minos node token} and in the file; it never becomes a wider one. */
final class TokenFileTest {
    private static final String HASH = "ab".repeat(32);

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    private int generate(String scopes, String prefixes) {
        return new CommandLine(new TokenCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("--name", "app", "--scopes", scopes, "--prefixes", prefixes);
    }

    private List<TokenFile.Line> read(String text) throws IOException {
        return TokenFile.read(Files.writeString(directory.resolve("tokens"), text));
    }

    private void assertLine2IsRefused(String text) {
        String message = String.valueOf(
                assertThrows(IllegalArgumentException.class, () -> read(text)).getMessage());
        assertTrue(message.startsWith(directory.resolve("tokens") + ":2: "), message);
    }

    @Test
    void anUnreadableFileIsExplainedInWords() throws IOException {
        Path file = directory.resolve("tokens");
        Exception missing = assertThrows(IllegalArgumentException.class, () -> TokenFile.read(file));
        assertEquals("--tokens " + file + " cannot be read: no such file", missing.getMessage());

        Files.writeString(file, "app", StandardCharsets.UTF_16);
        Exception malformed = assertThrows(IllegalArgumentException.class, () -> TokenFile.read(file));
        assertEquals("--tokens " + file + " cannot be read: the text is not UTF-8", malformed.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ",,", "a/,", ",a/", "a/,,b/", "a/ b/", "%", "a%2", "%zz", "\u3000", "\u001f"})
    void malformedPrefixesAreRefused(String prefixes) {
        assertEquals(CommandLine.ExitCode.USAGE, generate("write", prefixes));
        assertEquals("", out.toString());
        assertLine2IsRefused("# tokens\napp " + HASH + " write " + prefixes + "\n");
    }

    @ParameterizedTest
    @CsvSource({"write,''", "write,' '", "'',write", "' ',write", "',',a/", "'write,',a/", "write,\uFFFD"})
    void anEmptyOptionDoesNotShiftTheColumns(String scopes, String prefixes) {
        assertEquals(CommandLine.ExitCode.USAGE, generate(scopes, prefixes));
        assertEquals("", out.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"write,read a/,b/", "WRITE a/,b/", "read,write b/,a/", "read,write a%2F,b/,b/,a/x"})
    void theSameRightsMayBeWrittenDifferently(String rights) throws IOException {
        List<TokenFile.Line> lines = read("app " + HASH + " read,write a/,b/\napp " + "cd".repeat(32) + " " + rights);
        assertEquals(lines.get(0).grant(), lines.get(1).grant());
    }

    @Test
    void oneTokenHasOneGrant() {
        assertLine2IsRefused("app " + HASH + " read a/\nother " + HASH + " write\n");
    }

    @Test
    void aGeneratedLineGrantsItsPrefixes() throws IOException {
        assertEquals(0, generate("write", "a/,%2C%20"));
        Grant grant = read("  " + out.toString().strip() + " \r\n").get(0).grant();

        assertTrue(grant.covers(", x".getBytes(StandardCharsets.UTF_8)));
        assertFalse(grant.covers("b/".getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"write a/", "read", "read b/", "read a/,b/", "read a", "read a/x", "none a/", "read,admin a/"})
    void aNameMayHaveSeveralTokensWithTheSameRights(String otherRights) throws IOException {
        String both = "app " + HASH + " read a/\napp " + "cd".repeat(32) + " ";
        assertEquals(2, read(both + "read  a/").size());
        assertLine2IsRefused(both + otherRights);
    }
}
