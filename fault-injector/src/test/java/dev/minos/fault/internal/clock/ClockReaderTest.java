package dev.minos.fault.internal.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClockReaderTest {
    private static final long NOW = 1_700_000_000;

    @Test
    void nanosecondsAreAnIntegerAndMicrosecondsAFraction() {
        assertEquals(List.of(12_094L), ClockReader.millis("time=12:094933752"));
        assertEquals(List.of(12_094L), ClockReader.millis("time=12:94933752"));
        assertEquals(List.of(12_000L), ClockReader.millis("time=12:0"));
        assertEquals(List.of(12_094L, 13_500L), ClockReader.millis("time=12.094933\ntime=13,500000\n"));
    }

    @Test
    void warningsAroundATimeAreIgnored() {
        assertEquals(List.of(7_001L), ClockReader.millis("warning: Setting locale failed 1:2\ntime=7.001000\nbye"));
    }

    @Test
    void wholeSecondsAndOtherFormatsAreNoTime() {
        for (String output : List.of("time=12:%N", "time=12:N", "time=12:", "time=", "time=12:1234567890", "12094")) {
            assertEquals(List.of(), ClockReader.millis(output), output);
        }
    }

    @Test
    void aProgramMustPrintFractionsAndFollowTheFakedClock() throws IOException {
        LongFunction<String> exact = seconds -> "time=" + seconds + ".250000";
        LongFunction<String> coarse = seconds -> "time=" + seconds + ":%N";
        LongFunction<String> unfaked = seconds -> "time=" + NOW + ":250000000";

        assertEquals(ClockReader.DATE, find(Map.of("date", seconds -> "time=" + seconds + ":25", "perl", exact)));
        assertEquals(ClockReader.BUSYBOX, find(Map.of("date", coarse, "busybox", exact, "perl", exact)));
        assertEquals(ClockReader.PYTHON, find(Map.of("date", unfaked, "busybox", unfaked, "python3", exact)));
        assertNull(find(Map.of("date", coarse, "busybox", unfaked)));
    }

    /** On a machine with these programs, each of which prints something of the seconds that its clock shows. */
    private static @Nullable ClockReader find(Map<String, LongFunction<String>> programs) throws IOException {
        return ClockReader.find(
                command -> command.stream()
                        .filter(programs::containsKey)
                        .map(program -> programs.getOrDefault(program, seconds -> ""))
                        .map(program -> program.apply(command.contains("FAKETIME=+86400") ? NOW + 86_400 : NOW))
                        .findFirst()
                        .orElse("not found"),
                "libfaketime.so");
    }
}
