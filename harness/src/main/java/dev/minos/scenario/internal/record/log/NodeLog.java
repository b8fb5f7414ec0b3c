package dev.minos.scenario.internal.record.log;

import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What one node logged, by the run's clock: the lines that a page carries. A line is dated by the first date and time in
 * it, which comes from the node's own clock. One without is dated by its arrival, unless it arrived with a dated line
 * before it, as a stack trace does. In a run that recorded no arrivals it always belongs to the line before it.
 *
 * @param total how many lines the file has that are not blank
 */
public record NodeLog(String node, int total, List<Line> lines) {
    private static final Pattern DATE = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)(?:[.,](\\d{1,9}))?\\s?(Z|[+-]\\d\\d:?\\d\\d)?");
    /** A date further into a line than this is part of what the line says. */
    private static final int DATE_WITHIN = 80;

    /** A longer line is cut one character after this. */
    public static final int LINE_LENGTH = 240;
    /** A log is shortened while it is read whenever it has this many lines, to a size of fewer than half as many. */
    private static final int MOST_KEPT = 100_000;

    private static final int SHORTENED_BYTES = 1_000_000;

    private static final long AROUND_NANOS = Duration.ofSeconds(1).toNanos();

    public NodeLog {
        lines = List.copyOf(lines);
    }

    /** One line without its date, or several that say the same one after the other; {@code nanos} on the run's clock. */
    public record Line(long nanos, String text, int times) {
        private boolean isAgain(long when, String what) {
            return text.equals(what) && when - nanos < AROUND_NANOS;
        }

        private Line again() {
            return new Line(nanos, text, times + 1);
        }

        private boolean isTrouble() {
            return text.contains("WARN") || text.contains("ERROR") || text.contains("Exception");
        }
    }

    /**
     * Reads the log of a node. It is empty if the run does not say when it started, so that no line can be dated.
     *
     * @param moments those around which a very long log keeps its lines
     */
    public static NodeLog of(RunDirectory run, String started, String node, List<Long> moments) throws IOException {
        // What a run calls its nodes is only text; it must not lead out of the run.
        if (!node.matches("[A-Za-z0-9_-]{1,64}")) {
            return new NodeLog(node, 0, List.of());
        }
        NavigableMap<Long, Long> arrivals =
                arrivals(run.path().resolve(RunEvents.LOG_TIMES)).getOrDefault(node, new TreeMap<>());
        try {
            return read(run.nodes().resolve(node).resolve("node.log"), node, Instant.parse(started), arrivals, moments);
        } catch (DateTimeParseException noLineCanBeDated) {
            return new NodeLog(node, 0, List.of());
        }
    }

    /** Returns when this line was first logged; empty if it was not. */
    public OptionalLong timeOf(String logged) {
        String text = undated(logged.stripTrailing()).strip();
        String start = text.substring(0, Math.min(text.length(), LINE_LENGTH / 2));
        return lines.stream()
                .filter(line -> line.text.strip().startsWith(start))
                .mapToLong(Line::nanos)
                .findFirst();
    }

    /** Returns at most so many lines within a second of the moment, the nearest ones, in their order. */
    public List<Line> near(long nanos, int most) {
        List<Line> nearest = lines.stream()
                .filter(line -> Math.abs(line.nanos - nanos) <= AROUND_NANOS)
                .sorted(Comparator.comparingLong(line -> Math.abs(line.nanos - nanos)))
                .limit(most)
                .toList();
        return nearest.stream().sorted(Comparator.comparingLong(Line::nanos)).toList();
    }

    /** Returns, for each node, when its log was first seen to have each size. A log that shrank was started anew. */
    static Map<String, NavigableMap<Long, Long>> arrivals(Path file) throws IOException {
        Map<String, NavigableMap<Long, Long>> all = new HashMap<>();
        RunFiles.lines(file, line -> {
            NavigableMap<Long, Long> sizes =
                    all.computeIfAbsent(line.path("node").asText(), node -> new TreeMap<>());
            long bytes = line.path("bytes").asLong();
            long nanos = line.path("time").asLong();
            sizes.remove(Long.MAX_VALUE);
            if (!sizes.isEmpty() && bytes < sizes.lastKey()) {
                sizes.clear();
            }
            sizes.putIfAbsent(bytes, nanos);
            // Lines after the last look are dated by it.
            sizes.put(Long.MAX_VALUE, nanos);
        });
        return all;
    }

    /**
     * Reads the log of a node, oldest line first. The result is empty where there is no log. Of a long log, the lines
     * around the moments stay.
     */
    static NodeLog read(Path file, String node, Instant started, NavigableMap<Long, Long> arrivals, List<Long> moments)
            throws IOException {
        Reading reading = new Reading(started, arrivals, moments);
        if (Files.isRegularFile(file)) {
            // Whatever bytes a node has written, and however long a line, its log must not keep the page from being
            // made.
            try (InputStream in = Files.newInputStream(file)) {
                byte[] buffer = new byte[1 << 16];
                for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                    for (int i = 0; i < length; i++) {
                        reading.add(buffer[i]);
                    }
                }
            }
            reading.endLine();
        }
        return reading.log(node);
    }

    private static final class Reading {
        private final Instant started;
        private final NavigableMap<Long, Long> arrivals;
        private final List<Long> moments;
        private final byte[] line = new byte[4 * (LINE_LENGTH + DATE_WITHIN)];
        private List<Line> lines = new ArrayList<>();
        private int length;
        private int total;
        private long position;
        private long nanos;
        /** Lines that end up to here arrived together with the one before. */
        private long arrivedBytes;

        private long arrivedNanos = Long.MIN_VALUE;

        Reading(Instant started, NavigableMap<Long, Long> arrivals, List<Long> moments) {
            this.started = started;
            this.arrivals = arrivals;
            this.moments = moments;
        }

        void add(byte next) {
            position++;
            if (next == '\n') {
                endLine();
            } else if (length < line.length) {
                line[length++] = next;
            }
        }

        void endLine() {
            String whole = new String(line, 0, length, StandardCharsets.UTF_8).stripTrailing();
            length = 0;
            Map.Entry<Long, Long> arrival = position > arrivedBytes ? arrivals.ceilingEntry(position) : null;
            if (arrival != null) {
                arrivedBytes = arrival.getKey();
                arrivedNanos = arrival.getValue();
                nanos = arrivedNanos;
            }
            nanos = Objects.requireNonNullElse(nanos(whole, started, arrivedNanos), nanos);
            total += whole.isEmpty() ? 0 : 1;
            String text = undated(whole);
            text = text.substring(0, Math.min(LINE_LENGTH + 1, text.length()));
            Line last = lines.isEmpty() ? null : lines.get(lines.size() - 1);
            if (last != null && last.isAgain(nanos, text)) {
                lines.set(lines.size() - 1, last.again());
            } else if (!text.isEmpty()) {
                lines.add(new Line(nanos, text, 1));
            }
            if (lines.size() == MOST_KEPT) {
                lines = new ArrayList<>(
                        log("").shortened(moments, SHORTENED_BYTES).lines());
            }
        }

        NodeLog log(String node) {
            lines.sort(Comparator.comparingLong(Line::nanos));
            return new NodeLog(node, total, lines);
        }
    }

    /** Returns the line without its leading date, because the page shows the time in its own way. */
    private static String undated(String line) {
        Matcher date = DATE.matcher(line);
        return date.lookingAt() ? line.substring(date.end()).strip() : line;
    }

    /**
     * Returns when a line was written, since the start of the run, or null where it does not say. A timestamp in whole
     * seconds gives the moment of that second that is nearest to the line's arrival.
     */
    static @Nullable Long nanos(String line, Instant started, long arrivedNanos) {
        Matcher date = DATE.matcher(line.length() > DATE_WITHIN ? line.substring(0, DATE_WITHIN) : line);
        if (!date.find()) {
            return null;
        }
        String fraction = date.group(3) == null ? "" : "." + date.group(3);
        String text = date.group(1) + "T" + date.group(2) + fraction;
        String zone = date.group(4);
        try {
            Instant instant = zone == null
                    ? LocalDateTime.parse(text).atZone(ZoneId.systemDefault()).toInstant()
                    : OffsetDateTime.parse(
                                    text + (zone.length() == 5 ? zone.substring(0, 3) + ":" + zone.substring(3) : zone))
                            .toInstant();
            long nanos = Duration.between(started, instant).toNanos();
            return fraction.isEmpty() ? Math.max(nanos, Math.min(arrivedNanos, nanos + 999_999_999)) : nanos;
        } catch (DateTimeParseException | ArithmeticException e) {
            return null;
        }
    }

    /**
     * Returns at most about so many bytes of the log: first the lines nearest to these moments, which take turns, then
     * warnings and errors, then a part of the rest.
     */
    public NodeLog shortened(List<Long> moments, int bytes) {
        BitSet kept = new BitSet();
        int left = bytes / 4 + takeNear(moments, bytes - bytes / 4, kept);
        left = take(i -> lines.get(i).isTrouble(), left, kept);
        take(i -> true, left, kept);
        return new NodeLog(node, total, kept.stream().mapToObj(lines::get).toList());
    }

    /**
     * Keeps the lines near the moments: four lines after a moment for each one before it, because a line arrives after
     * it was written. Returns the bytes left.
     */
    private int takeNear(List<Long> moments, int bytes, BitSet kept) {
        int[] starts = moments.stream().mapToInt(this::firstFrom).toArray();
        int left = bytes;
        // Five steps in a row reach both ways.
        for (int step = 0, lastNear = 0; left > 0 && step - lastNear <= 5; step++) {
            for (int m = 0; m < starts.length && left > 0; m++) {
                int i = starts[m] + (step % 5 == 4 ? -1 - step / 5 : step - step / 5);
                if (i >= 0 && i < lines.size() && Math.abs(lines.get(i).nanos() - moments.get(m)) <= AROUND_NANOS) {
                    lastNear = step;
                    left -= kept.get(i) ? 0 : size(lines.get(i));
                    kept.set(i);
                }
            }
        }
        return left;
    }

    /** Returns the index of the first line at or after this time. */
    private int firstFrom(long nanos) {
        Comparator<Line> laterIfEqual = (line, key) -> line.nanos() < key.nanos() ? -1 : 1;
        return -1 - Collections.binarySearch(lines, new Line(nanos, "", 0), laterIfEqual);
    }

    /** Keeps the lines of a part, evenly spaced if the part is too long. Returns the bytes that are left. */
    private int take(IntPredicate isOfPart, int bytes, BitSet kept) {
        int[] part = IntStream.range(0, lines.size())
                .filter(i -> !kept.get(i) && isOfPart.test(i))
                .toArray();
        int wanted = IntStream.of(part).map(i -> size(lines.get(i))).sum();
        int every = wanted <= bytes ? 1 : wanted / Math.max(1, bytes) + 1;
        int left = bytes;
        for (int k = 0; k < part.length && left > 0; k += every) {
            kept.set(part[k]);
            left -= size(lines.get(part[k]));
        }
        return Math.max(0, left);
    }

    private static int size(Line line) {
        return Math.min(LINE_LENGTH, line.text().length()) * 2 + 20;
    }

    /** Returns how many lines of the file are not in this log. */
    public int left() {
        return total - lines.stream().mapToInt(Line::times).sum();
    }
}
