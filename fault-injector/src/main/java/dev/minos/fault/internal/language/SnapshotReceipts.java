package dev.minos.fault.internal.language;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a snapshot that a node has received from one that it takes or sends. */
public final class SnapshotReceipts {
    /** Marks a receipt in a pattern of {@code log.snapshot}. */
    public static final String GROUP = "(?<received>";
    /** Marks it in the detail of an event, as {@code events.jsonl} and {@code Trigger.matcher} promise. */
    private static final String PREFIX = "received: ";

    private SnapshotReceipts() {}

    public static boolean areShownBy(List<Pattern> patterns) {
        return patterns.stream().anyMatch(pattern -> pattern.pattern().contains(GROUP));
    }

    /** The detail of the event that a snapshot's log line is. The line's own words cannot make it a receipt. */
    public static String detail(List<Pattern> patterns, String line) {
        for (Pattern pattern : patterns) {
            Matcher matcher = pattern.matcher(line);
            if (areShownBy(List.of(pattern)) && matcher.find() && matcher.group("received") != null) {
                return PREFIX + line;
            }
        }
        return isReceipt(line) ? "logged: " + line : line;
    }

    public static boolean isReceipt(String detail) {
        return detail.startsWith(PREFIX);
    }
}
