package dev.minos.scenario.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.internal.spi.Secrets;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MaskedTextTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
            verdict.json | violated | {"outcome": "violated", "trace": ["violated"]} | {"outcome": "violated", "trace": ["***"]}
            faults.jsonl | kill | {"fault":"kill n1","reason":"a\\nkill"} | {"fault":"kill n1","reason":"a\\n***"}
            verdict.json | a"b-long | {"sentence":"got a\\"b-l… or a\\"b-long"} | {"sentence":"got ***… or ***"}
            verdict.json | abcdefghij-klmnopqrstuvwxyz | {"sentence":"an abcde"} | {"sentence":"an abcde"}
            verdict.json | a"b\\ä | {"sentence":"got a\\\\\\"b\\\\\\\\\\\\u00e4"} | {"sentence":"got ***"}
            junit.xml | name | <a name="a name">the name</a> | <a name="a ***">the ***</a>
            junit.xml | a&b<c | <a>a&amp;b&lt;c</a> | <a>***</a>
            verdict.json | opensesame1 | {"sentence":"b3BlbnNlc2FtZTE="} | {"sentence":"***E="}
            verdict.json | opensesame1 | {"sentence":"Basic cm9vdDpvcGVuc2VzYW1lMQ=="} | {"sentence":"Basic cm9vdDp***Q=="}
            verdict.json | opensesame1 | {"sentence":"Basic Ym9iOm9wZW5zZXNhbWUx"} | {"sentence":"Basic Ym9iOm***"}
            verdict.json | Zq7x9Kp2 | {"sentence":"Basic bWU6WnE3eDlLcDI="} | {"sentence":"Basic bWU6***I="}
            verdict.json | Zq7x9Kp2 | {"sentence":"Basic cm9vdDpacTd4OUtwMg=="} | {"sentence":"Basic cm9vdDp***g=="}
            verdict.json | abcdefghij-klmnopqrstuvwxyz | {"Bearer abcdefghij-klmnop": 1} | {"Bearer ***": 1}
            """)
    void secretsAreMaskedAndDataStays(String name, String secret, String text, String expected) {
        MaskedText masked = new MaskedText(new Secrets(Stream.of(secret)));

        assertEquals(expected, name.endsWith(".xml") ? masked.xml(text) : masked.json(text));
    }
}
