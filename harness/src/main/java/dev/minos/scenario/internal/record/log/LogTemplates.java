package dev.minos.scenario.internal.record.log;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts log lines by template: the line with every word that contains a digit masked. The class is thread-safe. */
public final class LogTemplates {
    private static final int LENGTH = 160;
    private static final int MOST_TEMPLATES = 1000;
    private static final int RARE = 20;

    private final Map<String, Integer> counts = new HashMap<>();

    public synchronized void add(String line) {
        String template = of(line);
        if (!template.isEmpty() && (counts.size() < MOST_TEMPLATES || counts.containsKey(template))) {
            counts.merge(template, 1, (count, one) -> Math.min(count + one, RARE + 1));
        }
    }

    public synchronized SortedMap<String, Integer> rare() {
        SortedMap<String, Integer> rare = new TreeMap<>(counts);
        rare.values().removeIf(count -> count > RARE);
        return rare;
    }

    /**
     * Returns the template of a line. Masked words merge with their masked neighbours, so that a time or an address is
     * one {@code #}.
     */
    public static String of(String line) {
        StringBuilder template = new StringBuilder();
        int maskEnd = -1;
        for (int from = 0; from < line.length() && template.length() <= LENGTH; ) {
            int to = from;
            boolean hasDigit = false;
            for (; to < line.length() && Character.isLetterOrDigit(line.charAt(to)); to++) {
                hasDigit |= Character.isDigit(line.charAt(to));
            }
            if (!hasDigit) {
                to = Math.max(to, from + 1);
                template.append(line, from, to);
            } else if (maskEnd >= 0 && template.length() - maskEnd <= 1) {
                template.setLength(maskEnd);
            } else {
                maskEnd = template.append('#').length();
            }
            from = to;
        }
        return shortened(template.toString().strip(), LENGTH);
    }

    /** Returns the start of a node's text, without the characters that could disturb a terminal or a page. */
    public static String printable(String text, int length) {
        return shortened(text, length).replace('\t', ' ').replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?")
                + (text.length() > length ? "..." : "");
    }

    public static String shortened(String text, int length) {
        return text.length() <= length
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
    }
}
