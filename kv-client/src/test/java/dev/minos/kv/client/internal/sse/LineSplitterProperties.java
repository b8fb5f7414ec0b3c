package dev.minos.kv.client.internal.sse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;

final class LineSplitterProperties {
    @Property
    void linesDoNotDependOnHowTheBytesArrive(
            @ForAll @Chars({'a', 'é', '键', '\r', '\n'}) String text, @ForAll @IntRange(min = 1, max = 9) int size) {
        byte[] bytes = (text + "\nunfinished").getBytes(StandardCharsets.UTF_8);
        LineSplitter splitter = new LineSplitter();
        List<String> lines = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += size) {
            splitter.accept(ByteBuffer.wrap(bytes, at, Math.min(size, bytes.length - at)), lines::add);
        }
        assertEquals((text + "\n").lines().toList(), lines);
    }
}
