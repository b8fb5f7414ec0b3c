package dev.minos.history.internal.block;

/** A position in the bytes of JSON or EDN, and the tokens that the two have in common. One thread. */
public class ByteCursor {
    /** The result of {@link #whole} for any other token. */
    public static final long NO_NUMBER = Long.MIN_VALUE;

    /** So many digits can overflow a long only into its sign. */
    private static final int MOST_DIGITS = 19;

    /** How the values are written. */
    public enum Syntax {
        EDN,
        JSON
    }

    protected final boolean json;
    protected byte[] bytes = {};
    protected int at;
    protected int end;
    protected int lineEnds;

    protected ByteCursor(Syntax syntax) {
        json = syntax == Syntax.JSON;
    }

    /** Starts on {@code buffer[from, to)}. */
    public final void reset(byte[] buffer, int from, int to) {
        bytes = buffer;
        at = from;
        end = to;
        lineEnds = 0;
    }

    public final int position() {
        return at;
    }

    /** How many line ends were skipped after the last reset. */
    public final int lineEnds() {
        return lineEnds;
    }

    /** The next byte; -1 at the end. */
    protected final int peek() {
        return at < end ? bytes[at] & 0xff : -1;
    }

    /** Skips white space, which in EDN includes commas, and returns the next byte; -1 at the end. */
    public final int skipBlanks() {
        byte[] b = bytes;
        for (int i = at; i < end; i++) {
            byte c = b[i];
            if (c > ',' || (c != ' ' && !isRareBlank(i))) {
                at = i;
                return c & 0xff;
            }
            lineEnds += c == '\n' ? 1 : 0;
        }
        at = end;
        return -1;
    }

    private boolean isRareBlank(int i) {
        byte c = bytes[i];
        return c == ',' ? !json : c == '\n' || c == '\t' || (c == '\r' && i + 1 < end && bytes[i + 1] == '\n');
    }

    /** Consumes white space, and then the character if it is next. */
    public final boolean take(char c) {
        boolean found = peek() == c || skipBlanks() == c;
        at += found ? 1 : 0;
        return found;
    }

    /** Consumes what stands between two elements; false if that does not separate them. */
    protected final boolean separator() {
        int from = at;
        boolean hasComma = json && take(',');
        skipBlanks();
        return json ? hasComma : at > from;
    }

    /** Consumes the string whose quote is the next byte, if it is ASCII and has no escapes. */
    protected final boolean skipString() {
        int close = ByteSearch.endOfPlainText(bytes, at + 1, end);
        boolean isPlain = close < end && bytes[close] == '"';
        at = isPlain ? close + 1 : at;
        return isPlain;
    }

    /** Consumes the literal if it is next. The caller requires a separator or a bracket after it. */
    protected final boolean skip(String literal) {
        for (int i = 0; i < literal.length(); i++) {
            if (at + i == end || bytes[at + i] != literal.charAt(i)) {
                return false;
            }
        }
        at += literal.length();
        return true;
    }

    /** Consumes a whole number, or nothing. The caller requires a separator or a bracket after it. */
    protected final long whole() {
        byte[] b = bytes;
        int firstDigit = peek() == '-' ? at + 1 : at;
        int i = firstDigit;
        long number = 0;
        for (int digit; i < end && (digit = b[i] - '0') >= 0 && digit <= 9; i++) {
            number = number * 10 + digit;
        }
        int digits = i - firstDigit;
        if (digits == 0 || digits > MOST_DIGITS || number < 0 || (digits > 1 && b[firstDigit] == '0')) {
            return NO_NUMBER;
        }
        number = firstDigit > at ? -number : number;
        at = i;
        return number;
    }
}
