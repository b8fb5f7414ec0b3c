package dev.minos.scenario.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.minos.fault.internal.support.Trees;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MaskedFilesTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
            history.jsonl | 3-17 | {"value":"3-17","error":"no 3-17"} | {"value":"3-17","error":"no ***"}
            verdict.json | violated | {"outcome": "violated", "trace": ["violated"]} | {"outcome": "violated", "trace": ["***"]}
            faults.jsonl | kill | {"fault":"kill n1","reason":"a\\nkill"} | {"fault":"kill n1","reason":"a\\n***"}
            verdict.json | a"b-long | {"sentence":"got a\\"b-l… or a\\"b-long"} | {"sentence":"got ***… or ***"}
            log-templates.json | sesame | {"sesame": 1} | {"***": 1}
            log-templates.json | abcdefghij-klmnopqrstuvwxyz | {"Bearer abcdefghij-klmnop": 1} | {"Bearer ***": 1}
            verdict.json | abcdefghij-klmnopqrstuvwxyz | {"sentence":"an abcde"} | {"sentence":"an abcde"}
            nodes/n1/node.log | it's "pw" | 'it\\'s "pw"' | '**********'
            nodes/n1/node.log | p/ä "x\\y | "p/\\u00e4 \\"x\\\\y" | "***************"
            nodes/n1/node.log | p/ä x | p%2f%C3%A4%20x b'p/\\xc3\\xa4 x' p&#47;&#xE4;+x | ************** b'************' **************
            verdict.json | a"b\\ä | {"sentence":"got a\\\\\\"b\\\\\\\\\\\\u00e4"} | {"sentence":"got ***"}
            junit.xml | name | <a name="a name">the name</a> | <a name="a ***">the ***</a>
            junit.xml | a&b<c | <a>a&amp;b&lt;c</a> | <a>***</a>
            scenario.yaml | kill | plan: [kill n1] | plan: [kill n1]
            nodes/n1/node.log | größe | é größe é | é ******* é
            verdict.json | opensesame1 | {"sentence":"b3BlbnNlc2FtZTE="} | {"sentence":"***E="}
            verdict.json | opensesame1 | {"sentence":"Basic cm9vdDpvcGVuc2VzYW1lMQ=="} | {"sentence":"Basic cm9vdDp***Q=="}
            verdict.json | opensesame1 | {"sentence":"Basic Ym9iOm9wZW5zZXNhbWUx"} | {"sentence":"Basic Ym9iOm***"}
            nodes/n1/a.json | sesame | {"key":"sesame"} | {"key":"******"}
            nodes/n1/data/journal | sesame | other | other
            nodes/n1/node.log | Zq7x9Kp2 | a\\r\\nZq7x9Kp2 me%3AZq7x9Kp2 xZq7x9Kp2y | a\\r\\n******** me%3A******** x********y
            nodes/n1/node.log | sesame | \\nsesame %3Asesame \\x00sesame sesames | \\n****** %3A****** \\x00****** sesames
            verdict.json | Zq7x9Kp2 | {"sentence":"Basic bWU6WnE3eDlLcDI="} | {"sentence":"Basic bWU6***I="}
            verdict.json | Zq7x9Kp2 | {"sentence":"Basic cm9vdDpacTd4OUtwMg=="} | {"sentence":"Basic cm9vdDp***g=="}
            """)
    void secretsAreMaskedAndDataStays(String name, String secret, String text, String expected, @TempDir Path run)
            throws IOException {
        Path file = run.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text + "\n");

        new MaskedFiles(new Secrets(Stream.of(secret), List.of())).maskAll(run, Assertions::fail);

        assertEquals(expected + "\n", Files.readString(file));
    }

    @Test
    void aFileOfTheStoresDataThatHasASecretLeavesTheRunUnchanged(@TempDir Path run) throws IOException {
        Path data = Files.createDirectories(run.resolve("nodes/n1/data/wal"));
        Path journal = Files.writeString(data.resolve("journal"), "login sesame");
        List<String> told = new ArrayList<>();

        new MaskedFiles(new Secrets(Stream.of("sesame"), List.of())).maskAll(run, told::add);

        assertFalse(Files.exists(journal));
        assertEquals(1, told.size(), told::toString);
        Path kept = Path.of(told.get(0).replaceFirst(".* to ", ""));
        try {
            assertEquals("login sesame", Files.readString(kept.resolve("nodes/n1/data/wal/journal")));
        } finally {
            Trees.remove(kept);
        }
    }

    @Test
    void aLineThatAKillHasTornIsMaskedAndStaysTorn(@TempDir Path run) throws IOException {
        Path history = Files.writeString(
                run.resolve("history.jsonl"), "{\"error\":\"bad sesame-42\"}\n{\"error\":\"bad sesame-42");

        new MaskedFiles(new Secrets(Stream.of("sesame-42"), List.of())).maskAll(run, Assertions::fail);

        assertEquals("{\"error\":\"bad ***\"}\n{\"error\":\"bad ***", Files.readString(history));
    }

    @Test
    void aNodesFileIsMaskedWhateverItsName(@TempDir Path run) throws Exception {
        Path home = Files.createDirectories(run.resolve("nodes/n1"));
        String script =
                "for name in scenario.yaml run.json \"$(printf 'bad\\377')\"; do printf sesame-42 >\"$name\"; done";
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", script)
                        .directory(home.toFile())
                        .start()
                        .waitFor());

        new MaskedFiles(new Secrets(Stream.of("sesame-42"), List.of())).maskAll(run, Assertions::fail);

        try (Stream<Path> files = Files.list(home)) {
            List<Path> all = files.toList();
            assertEquals(3, all.size(), all::toString);
            for (Path file : all) {
                assertEquals("*********", Files.readString(file), file::toString);
            }
        }
    }
}
