package dev.minos.kv.http.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JsonTest {
    private static String rejection(byte[] body) {
        return assertThrows(BadRequestException.class, () -> ServerJson.fields(body, List.of("id", "addr")))
                .sentence();
    }

    @Test
    void anUnknownFieldGetsTheNearestNameOrAllNames() {
        assertEquals("unknown field \"adr\". Did you mean 'addr'?", rejection("{\"adr\":1}".getBytes(UTF_8)));
        assertEquals("unknown field \"ADDR\". Did you mean 'addr'?", rejection("{\"ADDR\":1}".getBytes(UTF_8)));
        assertEquals("unknown field \"location\". Known: addr, id.", rejection("{\"location\":1}".getBytes(UTF_8)));
    }

    @Test
    void everyUnicodeEncodingIsReadWithAndWithoutByteOrderMark() {
        String value = "\u00fc" + Character.toString(0x1f600);
        for (String charset : List.of("UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE")) {
            for (String mark : List.of("", "\uFEFF")) {
                byte[] body = (mark + "{\"k\":\"" + value + "\"}").getBytes(Charset.forName(charset));
                assertEquals(Map.of("k", value), ServerJson.batch(body, 1), charset);
            }
        }
    }

    @Test
    void aLoneSurrogateInUtf16IsNotReplaced() {
        byte[] body = HexFormat.of().parseHex("007b0022006900640022003a0022d8000022007d");
        assertEquals("the body is not valid UTF-16BE at byte 14", rejection(body));
    }

    @Test
    void shortAndRepeatedInputIsRejected() {
        for (String body : List.of("", "{", "\0", "\0\0", "{}{}", "[]", "{\"id\":\"1\",\"id\":\"2\"}")) {
            assertTrue(rejection(body.getBytes(UTF_8)).startsWith("the body "), body);
        }
    }
}
