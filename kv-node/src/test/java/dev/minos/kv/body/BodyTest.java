package dev.minos.kv.body;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BodyTest {
    private static final int[] CHARACTERS = {
        0, 1, 8, 9, 10, 13, 31, ' ', '"', '/', '\\', 'a', 127, 0xfc, 0x2028, 0x1f600
    };

    @Test
    void slicesOfAnySizeParseToTheStoredValues() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(1 << random.nextInt(14)), 0, CHARACTERS.length)
                    .forEach(i -> text.appendCodePoint(CHARACTERS[i]));
            byte[] binary = new byte[random.nextInt(1 << random.nextInt(14))];
            random.nextBytes(binary);
            JsonBody.Stored stored = new JsonBody.Stored(text.toString().getBytes(UTF_8), Encoding.JSON_STRING);
            Body body = JsonBody.of(Map.of(
                    "text", stored, "list", List.of(stored, new JsonBody.Stored(binary, Encoding.BASE64), 7, stored)));

            byte[] sent = inSlices(body, Encoding.LEAST_ROOM + random.nextInt(40));

            assertEquals(body.length(), sent.length);
            assertArrayEquals(body.toArray(), sent);
            ObjectMapper mapper = new ObjectMapper();
            String plain = text.toString();
            JsonNode expected = mapper.valueToTree(Map.of(
                    "text", plain, "list", List.of(plain, Base64.getEncoder().encodeToString(binary), 7, plain)));
            assertEquals(expected, mapper.readTree(sent));
        }
    }

    private static byte[] inSlices(Body body, int size) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] slice = new byte[size];
        for (Body.Reader reader = body.reader(); !reader.isAtEnd(); ) {
            ByteBuffer buffer = ByteBuffer.wrap(slice);
            reader.fill(buffer);
            all.write(slice, 0, buffer.position());
        }
        return all.toByteArray();
    }

    @Test
    void escapingDoesNotMultiplyWhatABodyHolds() {
        for (int size : new int[] {1 << 20, 1 << 10}) {
            JsonBody.Stored zeros = new JsonBody.Stored(new byte[size], Encoding.JSON_STRING);
            Body body = JsonBody.of(Map.of("values", Collections.nCopies((1 << 20) / size, zeros)));
            assertTrue(body.length() > 6 << 20);
            assertTrue(body.heapBytes() >= 1 << 20 && body.heapBytes() < 1_300_000, () -> "" + body.heapBytes());
        }
    }

    @Test
    void malformedUtf8IsFoundWhereverItStands() {
        for (String hex : List.of("c080", "c1bf", "e080af", "f08080af", "eda080", "f4908080", "80", "e282", "ff")) {
            byte[] bad = HexFormat.of().parseHex(hex);
            assertFalse(Utf8.isValid(bad), hex);
            byte[] late = ByteBuffer.allocate(5000 + bad.length).put(5000, bad).array();
            assertEquals(5000, Utf8.firstMalformed(late), hex);
        }
        assertTrue(Utf8.isValid(new byte[0]));
        assertTrue(Utf8.isValid(("a" + Character.toString(0x1f600).repeat(3000)).getBytes(UTF_8)));
    }
}
