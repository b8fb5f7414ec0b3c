package dev.minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CheckProgressTest {
    private final StringWriter terminal = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();
    private final CheckProgress progress = new CheckProgress(new PrintWriter(terminal), nanos::get);

    @Test
    void aShortCheckPrintsNothing() {
        progress.begin(Path.of("h.edn"), 1, 1);
        progress.reading(100).accept(50);
        lineAfter(Duration.ofMillis(400));
        progress.end();
        lineAfter(Duration.ofSeconds(5));
        assertEquals("", terminal.toString());
    }

    @Test
    void aLongCheckShowsEachStepAndLeavesNoLine() {
        progress.begin(Path.of("h.edn"), 2, 3);
        progress.reading(8_000_000).accept(2_000_000);
        assertEquals("[2/3] h.edn: reading, 25% of 8.0 MB (1 s)", lineAfter(Duration.ofSeconds(1)));
        progress.checking("quorum", 1_200).accept(7);
        assertEquals("[2/3] h.edn: checking quorum, 7 of 1,200 keys (2 s)", lineAfter(Duration.ofSeconds(1)));
        progress.checking(null, 1);
        assertEquals("[2/3] h.edn: checking (3 s)", lineAfter(Duration.ofSeconds(1)));
        progress.close();
        assertEquals("", lineAfter(Duration.ofSeconds(1)));
    }

    /** What the terminal shows. */
    private String lineAfter(Duration time) {
        nanos.addAndGet(time.toNanos());
        progress.tick();
        return terminal.toString().replaceAll("(?s).*\r\033\\[K", "").replaceAll("\033\\[\\?7[lh]", "");
    }
}
