package dev.minos.kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TlsEnginesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "/lib/ld-musl-aarch64.so.1, true",
        "/usr/lib/x86_64-linux-musl/libc.so, true",
        "/usr/lib/x86_64-linux-gnu/libc.so.6, false",
        "/opt/musl-tools/libjvm.so, false"
    })
    void muslIsRecognizedByTheMappedLibraries(String library, boolean isMusl) throws IOException {
        String maps = "7f00-7f10 r--p 00000000 08:01 11 /opt/\u00ff/java\n7f20-7f30 r-xp 00000000 08:01 12 " + library;
        Path file = Files.writeString(directory.resolve("maps"), maps + "\n", StandardCharsets.ISO_8859_1);

        assertEquals(isMusl, TlsEngines.isMusl(file));
    }

    @Test
    void aSystemWithoutProcIsNotMusl() {
        assertFalse(TlsEngines.isMusl(directory.resolve("absent")));
    }
}
