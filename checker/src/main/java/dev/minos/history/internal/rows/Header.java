package dev.minos.history.internal.rows;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The header of a table, or the field names of a JSON object, matched to columns. Instances are immutable. */
public final class Header {
    private static final Pattern NOT_A_LETTER = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final String UNIT =
            "(ns|nanos|nanoseconds|us|μs|micros|microseconds|ms|millis|milliseconds|s|secs?|seconds)";
    /**
     * The names of time columns, such as {@code start_time_ms}, {@code Start (ms)}, {@code startedAt} and
     * {@code t_start}. The suffix {@code _ts} is no unit.
     */
    private static final Pattern TIME = Pattern.compile("(?:t|ts|time)?("
            + String.join("|", Column.START.names()) + "|" + String.join("|", Column.END.names()) + "|"
            + String.join("|", Column.DURATION.names())
            + ")(?:timestamp|time|ts|at)?(?:utc)?" + UNIT + "?");

    private static final Pattern UNIT_SUFFIX = Pattern.compile("(?:[\\W_]|(?<=[a-z])(?=[A-Z]))((?i)" + UNIT + ")\\W?$");

    private static final List<Column> USUAL =
            List.of(Column.PROCESS, Column.F, Column.KEY, Column.VALUE, Column.START, Column.END);

    private final List<String> names;
    /** The position of each column, by its ordinal; -1 if it is absent. */
    private final int[] positions = new int[Column.values().length];

    private final List<String> ignored = new ArrayList<>();
    /** The positions of all columns of errors, such as a code and a message, in order of preference. */
    final List<Integer> errors = new ArrayList<>();

    private @Nullable String repeated;

    /** Matches the names to columns. Case, spaces and punctuation in the names do not matter. */
    public Header(List<String> names) {
        this.names = List.copyOf(names);
        List<String> plain = names.stream().map(Header::plain).toList();
        List<String> stems = new ArrayList<>(plain.stream().map(Header::stem).toList());
        Arrays.fill(positions, -1);
        for (Column column : Column.values()) {
            for (String name : isSuperfluous(column) ? List.<String>of() : column.names()) {
                int at = stems.indexOf(name);
                if (at >= 0) {
                    positions[column.ordinal()] = has(column) ? position(column) : at;
                    stems.set(at, "");
                    repeated = Collections.frequency(plain, plain.get(at)) > 1 ? names.get(at) : repeated;
                    if (column != Column.ERROR) {
                        break;
                    }
                    errors.add(at);
                }
            }
        }
        for (int i = 0; i < stems.size(); i++) {
            if (!stems.get(i).isEmpty()) {
                ignored.add(names.get(i));
            }
        }
    }

    private boolean isSuperfluous(Column column) {
        return column == Column.DURATION && has(Column.START) && has(Column.END);
    }

    /** Returns the unit at the end of a name, such as {@code _ms}; the result is empty if there is none. */
    public static String unitSuffix(String name) {
        Matcher unit = UNIT_SUFFIX.matcher(name);
        return unit.find() ? "_" + plain(unit.group(1)) : "";
    }

    /** Returns whether the header has a column, or a duration from which that time follows. */
    boolean gives(Column column) {
        return switch (column) {
            case START, END -> has(column) || (has(Column.DURATION) && (has(Column.START) || has(Column.END)));
            default -> has(column);
        };
    }

    /** Returns the column of this name, or null if there is none. */
    public static @Nullable Column columnOf(String name) {
        return Arrays.stream(Column.values())
                .filter(new Header(List.of(name))::has)
                .findFirst()
                .orElse(null);
    }

    /** Returns the lower-case letters and digits of a name or keyword. */
    public static String plain(String name) {
        if (isPlain(name)) {
            return name;
        }
        String folded = Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
        return NOT_A_LETTER.matcher(folded).replaceAll("");
    }

    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if ((c < 'a' || c > 'z') && (c < '0' || c > '9')) {
                return false;
            }
        }
        return true;
    }

    private static String stem(String plain) {
        Matcher time = TIME.matcher(plain);
        return time.matches() ? time.group(1) : plain;
    }

    /** Returns the power of ten that converts the named unit to nanoseconds, or -1 if it is no unit. */
    static int unitExponent(String unit) {
        return switch (plain(unit)) {
            case "ns", "nanos", "nanoseconds" -> 0;
            case "us", "μs", "micros", "microseconds" -> 3;
            case "ms", "millis", "milliseconds" -> 6;
            case "s", "sec", "secs", "seconds" -> 9;
            default -> -1;
        };
    }

    /**
     * Returns the power of ten that converts the unit in the name of a time column to nanoseconds, or -1 if the name
     * has no unit.
     */
    int unitExponent(Column column) {
        Matcher time = TIME.matcher(plain(name(column)));
        return time.matches() && time.group(2) != null ? unitExponent(time.group(2)) : -1;
    }

    public boolean has(Column column) {
        return position(column) >= 0;
    }

    /** Returns whether the header has the columns that every table needs. */
    boolean isComplete() {
        return has(Column.F) && gives(Column.START) && gives(Column.END);
    }

    /**
     * Returns whether the header is meant for operations, even if one of the usual columns is missing or misspelled.
     */
    public boolean isOfOperations() {
        return isComplete() || USUAL.stream().filter(this::has).count() == USUAL.size() - 1;
    }

    /** Returns the position of the column, from 0, or -1 if it is absent. */
    public int position(Column column) {
        return positions[column.ordinal()];
    }

    /** Returns the column's name in the file. */
    public String name(Column column) {
        return has(column) ? names.get(position(column)) : column.label();
    }

    List<String> names() {
        return names;
    }

    /** Returns how many columns were recognized. */
    int known() {
        return (int) Arrays.stream(positions).filter(at -> at >= 0).count();
    }

    /** Returns the names that were not recognized as columns. */
    public List<String> ignored() {
        return ignored;
    }

    /** Returns a recognized name that occurs twice, or null. */
    @Nullable
    String repeated() {
        return repeated;
    }
}
