package dev.minos.history.internal.block;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ByteSearchTest {
    @Test
    void everyByteIsClassifiedAtEveryPosition() {
        byte[] bytes = new byte[22];
        for (int c = 0; c < 256; c++) {
            for (int at = 0; at < bytes.length; at++) {
                Arrays.fill(bytes, (byte) '#');
                bytes[at] = (byte) c;
                int found = at < 1 || at > 20 ? 20 : at;
                boolean plain = c >= ' ' && c < 0x80 && c != '"' && c != '\\';
                assertEquals(plain ? 20 : found, ByteSearch.endOfPlainText(bytes, 1, 20));
                assertEquals(c == '\n' ? found : 20, ByteSearch.indexOf(bytes, 1, 20, '\n'));
            }
        }
    }
}
