package dev.minos.history.internal.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Describes malformed JSON. Jackson's messages name its own classes and settings, and its exceptions have no error code, so
 * they are classified by their text; a message that is not recognized becomes "malformed JSON".
 */
public final class JsonErrors {
    private static final Pattern CODE = Pattern.compile("code (\\d{1,6})");
    private static final Pattern TOKEN = Pattern.compile("^(?:Unrecognized|Non-standard) token '([^']*)'");
    private static final Pattern CLOSER = Pattern.compile("^Unexpected close marker '(.)'");

    private JsonErrors() {}

    /** The cause, for a parser that read characters (one that reads bytes reports half characters). */
    public static String describe(JsonProcessingException e) {
        String message = String.valueOf(e.getOriginalMessage());
        if (e instanceof StreamConstraintsException) {
            return message.contains("nesting")
                    ? Limits.TOO_DEEP
                    : message.startsWith("Number") ? Limits.NUMBER_TOO_LONG : Limits.TOO_LONG;
        }
        if (message.startsWith("Unexpected end-of-input")) {
            return "the JSON ends before its closing quote or bracket";
        }
        Matcher token = TOKEN.matcher(message);
        if (token.find()) {
            return Lookalikes.orElse(
                    token.group(1),
                    BadInput.brief(token.group(1))
                            + " is not JSON; write a number, null, true, false or text in double quotes");
        }
        Matcher closer = CLOSER.matcher(message);
        if (closer.find()) {
            return "unexpected " + closer.group(1);
        }
        Matcher code = CODE.matcher(message);
        if (code.find()) {
            return character(Integer.parseInt(code.group(1)), message);
        }
        return message.contains("umeric") || message.contains("number") ? "a malformed number" : "malformed JSON";
    }

    private static String character(int c, String message) {
        String lookalike = Lookalikes.describe(c);
        if (lookalike != null) {
            return lookalike;
        }
        String shown = c > ' ' && c < 0x7f ? Character.toString(c) : String.format(Locale.ROOT, "character U+%04X", c);
        if (message.startsWith("Illegal unquoted")) {
            return c == '\n' || c == '\r'
                    ? "a line end inside a string; close the quote, or write \\n"
                    : "the control " + shown + " inside a string must be escaped";
        }
        if (message.contains("escape")) {
            return "a malformed escape in a string, at " + shown + "; write a backslash as \\\\";
        }
        return "unexpected " + shown + advice(c, message);
    }

    private static String advice(int c, String message) {
        if (c == '\'') {
            return "; JSON requires double quotes";
        }
        if (c == '/' || c == '#') {
            return "; JSON does not allow comments";
        }
        if (message.contains("expecting comma")) {
            return "; a comma or closing bracket is missing before it";
        }
        if (message.contains("expecting a colon")) {
            return "; a colon is missing before it";
        }
        if (c == '}' || c == ']') {
            return "; a value is missing before it, or there is a trailing comma";
        }
        return message.contains("field name") ? "; expected a field name in double quotes" : "";
    }
}
