package dev.minos.drivers.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.LogRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoggedExceptionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            up;Exception in thread T:;TRACE;KeyError: 'a';up;TRACE;OSError     | 5): KeyError: 'a'
            TRACE;OSError;up;TRACE;KeyError: 'a';up                            | 7): KeyError: 'a'
            Refused; at A.a(A:1);Exception in thread "t" Bug; at B.b(B:1);up   | 3): Exception in thread "t" Bug
            Outer; at A.a(A:1);Caused by: Bug; at B.b(B:1); at C.c(C:1);up     | 3): Caused by: Bug
            up;thread 'raft' panicked at a.rs:1:2:;up                          | 2): thread 'raft' panicked at a.rs:1:2:
            http: panic serving a client: nil map;goroutine 7                  | 1): http: panic serving a client: nil map
            up;error: n2 is not up yet                                         | none
            """)
    void theFirstUncaughtExceptionOrElseTheLastIsShownWithItsLine(String log, String expected, @TempDir Path home)
            throws IOException {
        String lines = log.replace("TRACE", "Traceback (most recent call last):;  File \"a.py\", line 1");
        Files.writeString(home.resolve("node.log"), lines.replace(';', '\n'));
        assertEquals(
                expected,
                LoggedException.of("n1", home, LogRules.general())
                        .orElse("none")
                        .replaceFirst("n1 .*node.log:", ""));
    }
}
