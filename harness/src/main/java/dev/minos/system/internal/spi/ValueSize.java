package dev.minos.system.internal.spi;

import dev.minos.yaml.YamlMap;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The range of sizes, in bytes, to which values are padded. A padded value is {@code Z}, its size, {@code Z}, the value,
 * {@code Z}, and letters and digits that follow from those two. No part of it can pass for a whole value or a number.
 */
public record ValueSize(int least, int most) {
    public static final String KEY = "value-size";

    /** Values are stored as they are. */
    public static final ValueSize NONE = new ValueSize(0, 0);

    /** Begins the description that replaces a damaged value. */
    public static final String DAMAGED = "damaged value ";

    public static final int LARGEST = 8 << 20;

    private static final int SHOWN = 20;
    /** Every byte is an index into these letters and digits. */
    private static final byte[] ALPHABET = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXY"
            .repeat(5)
            .getBytes(StandardCharsets.ISO_8859_1);

    private static final Pattern SIZE = Pattern.compile("(\\d{1,10}) ?(B|KiB|MiB|GiB|)");
    private static final Pattern DAMAGE = Pattern.compile(DAMAGED + ".*? bytes");
    private static final Pattern HEAD = Pattern.compile("Z(\\d{1,7})Z");

    /** Reads a size or a range; {@link #NONE} if the key is absent. */
    public static ValueSize read(YamlMap yaml) {
        if (!yaml.has(KEY)) {
            return NONE;
        }
        String[] ends = yaml.text(KEY).split("\\.\\.", 2);
        ValueSize size = new ValueSize(bytes(ends[0]), bytes(ends[ends.length - 1]));
        if (size.least < 1 || size.least > size.most || size.most > LARGEST) {
            throw yaml.mistake(
                    KEY, "'" + KEY + "' must be a size from 1 to 8MiB, or an ascending range such as 100..64KiB.");
        }
        return size;
    }

    /** The bytes of a size such as {@code 100} or {@code 4KiB}; 0 if it is none. */
    public static int bytes(String text) {
        Matcher size = SIZE.matcher(text.strip());
        return size.matches()
                ? (int) Math.scalb(
                        Double.parseDouble(size.group(1)), 10 * "BKMG".indexOf((size.group(2) + "B").charAt(0)))
                : 0;
    }

    public boolean pads() {
        return most > 0;
    }

    /** Sizes are log-uniform. A value of a key is always padded alike, so that a compare-and-set can expect it. */
    public String padded(String key, Object value) {
        if (!pads()) {
            return value.toString();
        }
        double share = new SplittableRandom((key + " " + value).hashCode()).nextDouble();
        return filled(value.toString(), (int) Math.round(least * StrictMath.pow((double) most / least, share)));
    }

    private static String filled(String value, int size) {
        String head = "Z" + size + "Z" + value + "Z";
        SplittableRandom random = new SplittableRandom(head.hashCode());
        byte[] padding = new byte[Math.max(0, size - head.length())];
        long bits = 0;
        for (int i = 0; i < padding.length; i++) {
            bits = (i & 7) == 0 ? random.nextLong() : bits >>> Byte.SIZE;
            padding[i] = ALPHABET[(int) bits & 0xff];
        }
        return head.concat(new String(padding, StandardCharsets.ISO_8859_1));
    }

    /** The value without its padding; if it is damaged, a description, which checkers report as never written. */
    public String plain(String stored) {
        if (!pads()) {
            return stored;
        }
        Matcher parts = HEAD.matcher(stored);
        int end = stored.lastIndexOf('Z');
        if (!parts.lookingAt() || end < parts.end()) {
            return stored.length() <= SHOWN ? stored : damaged(stored, stored.length() + " unknown bytes");
        }
        String value = stored.substring(parts.end(), end);
        String whole = filled(value, Integer.parseInt(parts.group(1)));
        if (whole.equals(stored)) {
            return value;
        }
        int at = Arrays.mismatch(whole.toCharArray(), stored.toCharArray());
        String how = at == stored.length() ? "truncated to " : "wrong after ";
        return damaged(value, how + at + " of " + whole.length() + " bytes");
    }

    private static String damaged(String value, String how) {
        return DAMAGED + value.substring(0, Math.min(SHOWN, value.length())).replaceAll("[^!-~]|_", "?") + ": " + how;
    }

    /** The first description of damage in the result of a read, however it is nested. */
    public static Optional<String> damageIn(@Nullable Object result) {
        return DAMAGE.matcher(String.valueOf(result)).results().findFirst().map(found -> "the " + found.group());
    }

    /** As {@link #read} takes it. */
    public String text() {
        return least == most ? String.valueOf(most) : least + ".." + most;
    }
}
