package dev.minos.history.internal.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table refuses too many names of fields before they fill a heap of 256 MB. */
class ManyFieldsTest {
    private static final long MOST_BYTES = 128 << 20;

    @ParameterizedTest
    @ValueSource(ints = {1, 20_000})
    void theLimitComesBeforeTheMemoryIsSpent(int namesPerRecord) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Table table = new Table(new Cells(null));
        long before = threads.getCurrentThreadAllocatedBytes();

        BadInput refusal = assertThrows(BadInput.class, () -> {
            for (int first = 0; first < 20_000; first += namesPerRecord) {
                Map<String, @Nullable Object> record = new HashMap<>();
                IntStream.range(first, first + namesPerRecord).forEach(name -> record.put("n" + name, 1L));
                table.add(first + 1, record);
            }
        });

        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertEquals(Limits.TOO_MANY_FIELDS, refusal.getMessage());
        assertTrue(bytes < MOST_BYTES, bytes + " bytes");
    }
}
