package dev.minos.history.internal.column;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class ValueTableProperties {
    /** Strings grow, shrink and branch, as the reads of a broken store do. */
    @Property(tries = 60)
    void stringsThatShareTheirStartStayDistinct(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ValueTable table = new ValueTable();
        List<String> strings = new ArrayList<>(List.of(""));
        ValueTable early = table.frozen();
        for (int step = 0; step < 200; step++) {
            String base = strings.get(Math.max(0, strings.size() - 1 - random.nextInt(3)));
            String text = random.nextInt(5) == 0
                    ? base.substring(0, Math.max(0, base.length() - random.nextInt(30)))
                    : base + "abä".substring(random.nextInt(3)).repeat(random.nextInt(30));
            strings.add(text);
            table.intern(text);
            early = step == 100 ? table.frozen() : early;
        }
        Map<String, Integer> ids = new HashMap<>();
        for (String text : strings.subList(1, strings.size())) {
            ids.putIfAbsent(text, ids.size() + 1);
            int id = table.intern(text);
            assertEquals(ids.get(text), id);
            assertEquals(text, (id < early.size() ? early : table).get(id));
            assertEquals(id, table.find(text));
            assertTrue(table.holds(id, text) && !table.holds(id - 1, text) && !table.holds(id, 1L));
        }
    }

    @Example
    void theReadsOfAppendedKeysTakeLinearMemory() {
        LongStrings strings = new LongStrings();
        String[] keys = new String[3];
        Arrays.fill(keys, "the same start ".repeat(9));
        int buffers = 0;
        for (int i = 0; i < 3000; i++) {
            keys[i % 3] += "x " + i + " y";
            byte[] read = keys[i % 3].getBytes(StandardCharsets.UTF_8);
            buffers = Math.max(buffers, strings.add(read, 0, read.length) + 1);
        }
        long bytes = 0;
        for (int i = 0; i < buffers; i++) {
            bytes += strings.buffer(i).length;
        }
        assertTrue(bytes < 5L * String.join("", keys).length(), bytes + " bytes");
    }
}
