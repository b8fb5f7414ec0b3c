package dev.minos.history.internal.rows;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Completes the times of rows that have a duration in place of their end or their start.
 *
 * <p>A recorder rounds a duration, and an interval that is too short could convict a correct store. So each interval is longer
 * by one unit of the duration's last digit, but only up to the neighbouring operation of its process. Instances are for one
 * thread.
 */
final class Durations {
    private final Rows rows;
    private final ExactTimes stated;

    /** It is 0 if the rows state their starts, and 1 if they state their ends. */
    private final int side;

    Durations(Rows rows, ExactTimes stated) {
        this.rows = rows;
        this.stated = stated;
        side = rows.has(Column.START) ? 0 : 1;
    }

    static boolean replaceATime(Rows rows) {
        return rows.has(Column.DURATION) && rows.has(Column.START) != rows.has(Column.END);
    }

    /** Returns the power of ten that converts durations to the unit of the times. That unit is -1 if it is unknown. */
    int shift(long timeUnitNanos, boolean areStatedAlike) {
        Row first = rows.stream()
                .filter(row -> row.header().has(Column.DURATION))
                .findFirst()
                .orElseThrow();
        int own = first.header().unitExponent(Column.DURATION);
        if (own >= 0 && timeUnitNanos >= 0) {
            return own - (int) Math.round(Math.log10((double) timeUnitNanos));
        } else if (own >= 0) {
            throw first.bad(Column.DURATION, "the times have no unit, so state that with --time-unit");
        } else if (!areStatedAlike) {
            throw first.bad(
                    Column.DURATION,
                    "its unit is unknown; end the name in the unit, as in duration_ms, or say"
                            + " with --field duration=NAME that it is the unit of the times");
        }
        return 0;
    }

    /** Returns the starts and the ends of all rows. */
    ExactTimes complete(int shift, Notation notation) {
        @Nullable BigDecimal[] derived = new BigDecimal[rows.size()];
        ProcessNumbers processes = new ProcessNumbers(rows);
        Map<Integer, BigDecimal> neighbours = new HashMap<>();
        BigDecimal direction = BigDecimal.valueOf(side == 0 ? 1 : -1);
        int[] order = stated.sorted();
        for (int i = 0; i < order.length; i++) {
            int event = order[side == 0 ? order.length - 1 - i : i];
            BigDecimal time = stated.get(event).multiply(direction);
            BigDecimal neighbour = neighbours.put(processes.of(event / 2), time);
            BigDecimal duration = duration(rows.get(event / 2), notation);
            if (duration != null) {
                BigDecimal least = time.add(duration.scaleByPowerOfTen(shift));
                BigDecimal most = least.add(duration.ulp().min(BigDecimal.ONE).scaleByPowerOfTen(shift));
                derived[event / 2] = (neighbour == null ? most : most.min(neighbour.max(least))).multiply(direction);
            }
        }
        ExactTimes all = new ExactTimes(2 * rows.size());
        for (int event = 0; event < 2 * rows.size(); event++) {
            all.add(event % 2 == side ? stated.get(event) : derived[event / 2]);
        }
        return all;
    }

    /** Returns null if the operation has no end. */
    private @Nullable BigDecimal duration(Row row, Notation notation) {
        String text = row.text(Column.DURATION);
        if (side == 0 && (text == null || Timeline.isNoTime(text))) {
            return null;
        }
        BigDecimal duration = text == null ? null : notation.parse(text);
        duration = duration == null && text != null ? notation.other().parse(text) : duration;
        if (duration == null || duration.signum() < 0) {
            throw row.bad(
                    Column.DURATION, "expected a number from 0" + (side == 0 ? ", or nothing if there is no end" : ""));
        }
        return duration;
    }
}
