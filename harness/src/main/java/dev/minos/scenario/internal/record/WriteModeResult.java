package dev.minos.scenario.internal.record;

import dev.minos.scenario.LostWrites;
import java.util.List;
import java.util.Locale;

/**
 * What became of the writes of one write mode. Each went to a key of its own, or to a log of its client.
 *
 * @param durable whether the mode promises never to lose an acknowledged write; if so, a loss fails the run
 * @param checked how many of the acknowledged writes were found or proved lost after the run
 * @param keys those of the lost writes; their operations are indexes in the mode's own history
 */
public record WriteModeResult(
        String mode, boolean durable, long acknowledged, long checked, List<LostWrites.Key> keys) {
    public WriteModeResult {
        keys = List.copyOf(keys);
    }

    public long lost() {
        return new LostWrites(keys).count();
    }

    /** The guarantee as a system file spells it: {@code durable} or {@code none}. */
    public String guarantee() {
        return durable ? "durable" : "none";
    }

    /** Whether the mode broke its promise. */
    public boolean violated() {
        return durable && lost() > 0;
    }

    /** For example {@code 37 of 450 lost (allowed)}. */
    public String text() {
        if (checked == 0) {
            return acknowledged == 0 ? "none acknowledged" : "none of " + acknowledged + " read back";
        }
        return String.format(Locale.ROOT, "%d of %d lost", lost(), checked)
                + (lost() == 0 ? "" : durable ? " (unexpected)" : " (allowed)")
                + (checked < acknowledged ? ", " + (acknowledged - checked) + " more not read back" : "");
    }
}
