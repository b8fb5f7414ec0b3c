package dev.minos.checker.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.minos.checker.Models;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyHistories;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.measure.internal.key.Key;
import dev.minos.checker.measure.internal.metric.Measures;
import dev.minos.checker.measure.internal.metric.RecentVersionSearch;
import dev.minos.checker.measure.internal.metric.SequentialSearch;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/** The searches of the measures stop at their memory limit, although they have all the time and steps they want. */
class SearchMemoryTest {
    private static final long MIB = 1 << 20;

    @Test
    void theVersionSearchGivesUpWhenItsStatesDoNotFit() {
        Key key = concurrentWritesThenReads(7);

        assertEquals(Answer.YES, RecentVersionSearch.decide(key.h, 7, memory(64 * MIB)));
        assertEquals(Answer.UNKNOWN, RecentVersionSearch.decide(key.h, 7, memory(MIB / 16)));
    }

    @Test
    void aVersionSearchOfBillionsOfStatesStaysNearItsLimit() {
        Key key = concurrentWritesThenReads(40);

        long before = allocatedBytes();
        assertEquals(Answer.UNKNOWN, RecentVersionSearch.decide(key.h, 16, memory(4 * MIB)));
        assertAllocatedLessThan(8 * MIB, before);
    }

    @Test
    void theVersionSearchIsNotChargedForStatesThatItHasDropped() {
        HistoryBuilder history = History.builder();
        for (long value = 0; value < 5_000; value++) {
            history.invoke(1, "write", "x", value).ok(1).invoke(2, "read", "x").ok(2, value);
        }

        assertEquals(Answer.YES, RecentVersionSearch.decide(key(history).h, 2, memory(MIB / 16)));
    }

    @Test
    void theSequentialSearchGivesUpWhenItsConfigurationsDoNotFit() {
        Key key = concurrentWritesThenReads(200);

        assertEquals(Measures.SEQUENTIAL, SequentialSearch.decide(key, memory(64 * MIB)));
        assertEquals(
                Sequential.Answer.UNKNOWN,
                SequentialSearch.decide(key, memory(MIB)).answer());
    }

    /** Every crashed client is a new process; one expansion of 40,000 of them would take gigabytes. */
    @Test
    void theSequentialSearchCountsAnExpansionBeforeItMakesIt() {
        Key key = concurrentWritesThenReads(20_000);

        long before = allocatedBytes();
        assertEquals(
                Sequential.Answer.UNKNOWN,
                SequentialSearch.decide(key, SearchBudget.unlimited()).answer());
        assertAllocatedLessThan(64 * MIB, before);
    }

    /** Writes that all overlap, then a read of each value by a process of its own. */
    private static Key concurrentWritesThenReads(int writes) {
        HistoryBuilder history = History.builder();
        for (int process = 0; process < writes; process++) {
            history.invoke(process, "write", "x", (long) process);
        }
        for (int process = 0; process < writes; process++) {
            history.ok(process);
        }
        for (int value = 0; value < writes; value++) {
            history.invoke(writes + value, "read", "x").ok(writes + value, (long) value);
        }
        return key(history);
    }

    private static Key key(HistoryBuilder builder) {
        History history = builder.build();
        KeyHistories forms = new KeyHistories(history, history.byKey(), FailedCas.MISMATCH, Models.KV);
        return new Key(history, forms.of(0), Key.reads(history));
    }

    private static SearchBudget memory(long bytes) {
        return SearchBudget.until(() -> 0, Long.MAX_VALUE, bytes);
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private static void assertAllocatedLessThan(long bytes, long before) {
        long allocated = allocatedBytes() - before;
        assertTrue(allocated < bytes, () -> "allocated " + allocated + " bytes");
    }
}
