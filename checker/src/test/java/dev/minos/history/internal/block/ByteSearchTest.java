package dev.minos.history.internal.block;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

    @Test
    void rangesAreComparedInFullAndNoFurther() {
        for (int length = 0; length < 20; length++) {
            byte[] exact = new byte[length];
            Arrays.fill(exact, (byte) -2);
            byte[] within = new byte[length + 12];
            Arrays.fill(within, (byte) 7);
            System.arraycopy(exact, 0, within, 3, length);
            assertTrue(ByteSearch.equal(exact, 0, within, 3, length));
            for (int at = 0; at < length; at++) {
                byte[] other = exact.clone();
                other[at]++;
                assertFalse(ByteSearch.equal(other, 0, within, 3, length));
            }
        }
    }
}
