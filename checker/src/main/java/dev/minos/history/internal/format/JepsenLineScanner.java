package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.edn.FormScanner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of {@link JepsenLineReader}: a client's event with a common form as its value and no error column, after
 * the name of Jepsen's logger or, in {@code history.txt}, at the start of the line. {@code FastPathProperties} holds it to
 * the general path. One thread.
 */
final class JepsenLineScanner {
    private static final String OLD_LOGGER = "jepsen.util -";
    private static final List<String> LOGGERS =
            List.of(OLD_LOGGER, "jepsen.util:", "jepsen.util", "jepsen.print:", "jepsen.print", "jepsen.print -");
    /** The general path's limit on the values of an event cannot be exceeded in such a line. */
    private static final int LONGEST_LINE = 1 << 21;

    private final FormScanner edn = new FormScanner(Syntax.EDN);
    private final Format format;

    JepsenLineScanner(Format format) {
        this.format = format;
    }

    /** Null leaves the line to the general path. */
    JepsenEvents.@Nullable Raw scan(byte[] line, int from, int to) {
        int type = firstKeyword(line, from, to);
        if (type < 0 || to - from > LONGEST_LINE) {
            return null;
        }
        int processEnd = beforeBlanks(line, from, type);
        int process = processEnd;
        while (process > from && line[process - 1] >= '0' && line[process - 1] <= '9') {
            process--;
        }
        int prefixEnd = beforeBlanks(line, from, process);
        String logger = prefixEnd < process ? logger(line, from, prefixEnd) : null;
        if (process == processEnd || (format == Format.JEPSEN_LOG ? logger == null : prefixEnd > from)) {
            return null;
        }
        JepsenEvents.Raw raw = new JepsenEvents.Raw(0);
        raw.failedCasObserves = OLD_LOGGER.equals(logger);
        edn.reset(line, process, processEnd);
        raw.process = edn.value();
        return raw.process != FormScanner.UNUSUAL && columns(line, from, type, to, raw) ? raw : null;
    }

    /** Reads the type, function and value. */
    private boolean columns(byte[] line, int from, int typeAt, int to, JepsenEvents.Raw raw) {
        edn.reset(line, typeAt, to);
        String type = edn.keyword().name();
        int f = nextColumn(line, to);
        if (f < 0 || line[f] != ':' || !JepsenEvents.isType(type)) {
            return false;
        }
        edn.reset(line, f, to);
        String function = edn.keyword().name();
        int value = nextColumn(line, to);
        if (value < 0
                || value - from > JepsenLineReader.LONGEST_PREFIX
                || function.isEmpty()
                || function.charAt(0) == ':'
                || ByteSearch.indexOf(line, value, to, '\t') < to) {
            return false;
        }
        edn.reset(line, value, to);
        raw.type = type;
        raw.f = function;
        raw.value = edn.value();
        return raw.value != FormScanner.UNUSUAL && edn.position() == to;
    }

    /** Where the next column starts, after at least one blank; -1 if there is none. */
    private int nextColumn(byte[] line, int to) {
        int at = edn.position();
        while (at < to && isBlank(line[at])) {
            at++;
        }
        return at == to || at == edn.position() ? -1 : at;
    }

    /** The first colon after a blank; -1 if there is none, or if a control character before it might be a blank too. */
    private static int firstKeyword(byte[] line, int from, int to) {
        for (int i = from; i < to; i++) {
            if (line[i] == ':' && i > from && isBlank(line[i - 1])) {
                return i;
            }
            if (line[i] < ' ' && line[i] != '\t') {
                return -1;
            }
        }
        return -1;
    }

    private static @Nullable String logger(byte[] line, int from, int to) {
        for (String logger : LOGGERS) {
            int start = to - logger.length();
            if (start >= from && matches(line, start, logger) && (start == from || isBlank(line[start - 1]))) {
                return logger;
            }
        }
        return null;
    }

    private static boolean matches(byte[] line, int start, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (line[start + i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static int beforeBlanks(byte[] line, int from, int to) {
        int at = to;
        while (at > from && isBlank(line[at - 1])) {
            at--;
        }
        return at;
    }

    private static boolean isBlank(byte c) {
        return c == ' ' || c == '\t';
    }
}
