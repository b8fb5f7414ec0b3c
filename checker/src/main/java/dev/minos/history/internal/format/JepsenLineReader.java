package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import dev.minos.history.internal.text.Lookalikes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads Jepsen's {@code history.txt} and the operations in its logs: {@code process TAB :type TAB :f TAB value [TAB
 * error]}, in a log after the logger's prefix. The value is EDN, with tabs and line ends escaped. The error is printed as it
 * is, so it may be any text and run over several lines. One thread, one file.
 */
public final class JepsenLineReader {
    /** Process, type and f; some old logs have spaces for tabs. A printed map's {@code :type :ok :f} is no operation. */
    private static final Pattern OPERATION =
            Pattern.compile("(?<!\\S)(\\d++|:(?!type\\s)\\S++)\\s++(:(?i:invoke|ok|fail|info))\\s++(:?[^\\s:]\\S*+)");

    /** The start of a line of {@code history.txt}: even if the rest is damaged, it does not continue an error. */
    private static final Pattern PROCESS_COLUMN =
            Pattern.compile("(\\d++|:nemesis)(\t:|\t(invoke|ok|fail|info)\t|\u00A0)");

    private static final Pattern LOGGER = Pattern.compile("\\bjepsen\\.(util|print|core)(:| -)?\\s++\\z");
    /** Only in logs of this old layout does a cas that fails without an error mean that the value differed. */
    private static final Pattern OLD_LOGGER = Pattern.compile("\\bjepsen\\.util -\\s++\\z");

    /** Not EDN, but plainly one value: {@code 3-41}, {@code 10.0.0.1}. */
    private static final Pattern WORD = Pattern.compile("[\\w.:+-]++");

    static final int LONGEST_PREFIX = 4096;

    private final LineSource lines;
    private final @Nullable JepsenLineScanner scanner;
    private final JepsenEvents events;
    private final Format format;
    /** Whether the last operation ended in free text, which the next lines may continue. */
    private boolean continues;

    private boolean sawLogger;

    /** The format is {@link Format#JEPSEN_TXT} or {@link Format#JEPSEN_LOG}. */
    public JepsenLineReader(InputStream in, ReadOptions reading, Format format, BlockOptions options) {
        this.format = format;
        events = new JepsenEvents(reading, format, false, false);
        lines = new LineSource(in, options);
        scanner = options.scans() ? new JepsenLineScanner(format) : null;
    }

    static boolean isText(String sample) {
        return OPERATION.matcher(sample.stripLeading()).lookingAt();
    }

    static boolean isLog(String sample) {
        return sample.lines().anyMatch(line -> operation(line) != null);
    }

    public HistoryDraft read() throws IOException {
        while (lines.next()) {
            JepsenEvents.Raw scanned = scanner == null ? null : scanner.scan(lines.buffer(), lines.from(), lines.to());
            try {
                if (scanned != null) {
                    addScanned(scanned);
                } else if (format == Format.JEPSEN_LOG) {
                    addLogLine(lines.text());
                } else {
                    addTextLine(lines.text());
                }
            } catch (IllegalArgumentException e) {
                throw new BadInput(lines.line(), String.valueOf(e.getMessage()));
            }
        }
        return events.build();
    }

    private void addScanned(JepsenEvents.Raw raw) {
        raw.line = lines.line();
        continues = false;
        sawLogger |= format == Format.JEPSEN_LOG;
        events.add(raw);
    }

    private static @Nullable Matcher operation(String line) {
        String lower = line.toLowerCase(Locale.ROOT);
        if (!lower.contains(":in") && !lower.contains(":ok") && !lower.contains(":fail")) {
            return null; // most lines of a log, at a fraction of the pattern's cost
        }
        Matcher match = OPERATION.matcher(line).region(0, Math.min(line.length(), LONGEST_PREFIX));
        return match.find() ? match : null;
    }

    private void addTextLine(String line) throws IOException {
        Matcher match = operation(line);
        if (match != null && line.substring(0, match.start()).isBlank()) {
            events.add(event(line, match));
        } else if (!line.isBlank()
                && (!continues || PROCESS_COLUMN.matcher(line).lookingAt())) {
            throw new IllegalArgumentException(
                    Lookalikes.orElse(line, "expected process, :type, :f and value, separated by tabs"));
        } else {
            refuseDisguised(line);
        }
    }

    private void addLogLine(String line) throws IOException {
        Matcher match = operation(line);
        if (match == null) {
            refuseDisguised(line);
            return;
        }
        // Nodes' output and the analysis at the end of a log may quote operations.
        String prefix = line.substring(0, match.start());
        boolean logged = LOGGER.matcher(prefix).find();
        sawLogger |= logged;
        if (logged || (!sawLogger && !prefix.contains(" stderr]"))) {
            JepsenEvents.Raw raw = event(line, match);
            raw.failedCasObserves = OLD_LOGGER.matcher(prefix).find();
            events.add(raw);
        }
    }

    /** A line that is skipped must not be an operation with non-breaking spaces. */
    private static void refuseDisguised(String line) {
        if (line.indexOf('\u00A0') >= 0 && operation(line.replace('\u00A0', ' ')) != null) {
            throw new IllegalArgumentException(Lookalikes.describe('\u00A0'));
        }
    }

    private JepsenEvents.Raw event(String line, Matcher match) throws IOException {
        JepsenEvents.Raw raw = new JepsenEvents.Raw(lines.line());
        raw.process = new EdnReader(match.group(1)).next();
        raw.type = new EdnText(match.group(2));
        String rest = line.substring(match.end()).strip();
        int tab = rest.indexOf('\t');
        String value = tab < 0 ? rest : rest.substring(0, tab);
        raw.error = tab < 0 ? null : error(rest.substring(tab + 1).strip());
        raw.f = new EdnText(match.group(3));
        try {
            Object f = new EdnReader(match.group(3)).next();
            raw.f = f == EdnReader.END ? raw.f : f;
            readValue(raw, value);
            continues = raw.error != null || line.endsWith("\t");
        } catch (IllegalArgumentException e) {
            // The nemesis prints sentences, and old logs put the reason for a failure in place of the value.
            boolean checked = raw.process instanceof Long && match.group(2).matches("(?i):invoke|:ok");
            if (Limits.isExceeded(e) || (checked && !WORD.matcher(value).matches())) {
                throw e;
            }
            raw.value = value;
            continues = !checked || raw.error != null;
        }
        return raw;
    }

    /** Where spaces separate the columns, the error is whatever follows the first form. */
    private static void readValue(JepsenEvents.Raw raw, String column) throws IOException {
        EdnReader reader = new EdnReader(column);
        Object form = reader.next();
        String rest = reader.rest().strip();
        boolean sentence =
                !rest.isEmpty() && form instanceof EdnText word && !word.text().startsWith(":");
        if (sentence) {
            raw.value = column;
        } else if (form != EdnReader.END) {
            raw.value = form;
            raw.error = rest.isEmpty() ? raw.error : error(rest);
        }
    }

    private static Object error(String text) {
        boolean quoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
        return quoted ? text.substring(1, text.length() - 1) : new EdnText(text);
    }
}
