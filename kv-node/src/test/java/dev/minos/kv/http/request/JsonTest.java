package dev.minos.kv.http.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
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
    void onlyUtf8IsReadWithOrWithoutByteOrderMark() {
        String value = "\u00fc" + Character.toString(0x1f600);
        for (String mark : List.of("", "\uFEFF")) {
            assertEquals(Map.of("k", value), ServerJson.batch((mark + "{\"k\":\"" + value + "\"}").getBytes(UTF_8), 1));
            for (String charset : List.of("UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE")) {
                byte[] body = (mark + "{\"id\":\"1\"}").getBytes(Charset.forName(charset));
                assertTrue(rejection(body).contains("UTF-8"), charset);
            }
        }
    }

    @Test
    void shortAndRepeatedInputIsRejected() {
        for (String body : List.of("", "{", "\0", "\0\0", "{}{}", "[]", "{\"id\":\"1\",\"id\":\"2\"}")) {
            assertTrue(rejection(body.getBytes(UTF_8)).startsWith("the body "), body);
        }
    }
}
