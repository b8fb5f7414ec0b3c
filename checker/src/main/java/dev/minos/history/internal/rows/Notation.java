package dev.minos.history.internal.rows;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The two ways to write a number: {@code 1,234.5} and {@code 1.234,5}. Both may group digits by spaces or apostrophes. */
enum Notation {
    POINT('.', ','),
    COMMA(',', '.');

    private static final int LONGEST = 100;

    private final char mark;
    private final Pattern form;

    Notation(char mark, char grouping) {
        this.mark = mark;
        String whole = "(?:\\d*|[1-9]\\d{0,2}(?:[" + grouping + " '\u2019\u00A0\u202F]\\d{3})+)";
        form = Pattern.compile("[+-]?(?=[" + mark + "]?\\d)" + whole + "(?:[" + mark + "]\\d*)?(?:[eE][+-]?\\d{1,3})?");
    }

    static Notation of(char mark) {
        return mark == ',' ? COMMA : POINT;
    }

    Notation other() {
        return this == POINT ? COMMA : POINT;
    }

    boolean isMarked(String text) {
        return text.indexOf(mark) >= 0;
    }

    /** Null if the text is not a number in this notation. */
    @Nullable
    BigDecimal parse(String text) {
        if (text.length() > LONGEST || !form.matcher(text).matches()) {
            return null;
        }
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == mark) {
                plain.append('.');
            } else if (Character.isLetterOrDigit(c) || c == '-' || c == '+') {
                plain.append(c);
            }
        }
        BigDecimal number = new BigDecimal(plain.toString());
        // Parsed from 19 digits (nanoseconds since 1970), it keeps a BigInteger that more than doubles its size.
        BigInteger digits = number.unscaledValue();
        return digits.bitLength() < Long.SIZE ? BigDecimal.valueOf(digits.longValue(), number.scale()) : number;
    }
}
