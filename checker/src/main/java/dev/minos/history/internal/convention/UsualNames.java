package dev.minos.history.internal.convention;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names that recorders usually give to functions, and the words with which they describe responses. The table
 * "Usual names" of docs/reference/history-format.md lists the same.
 */
public final class UsualNames {
    private static final Map<String, String> FUNCTIONS = byName(Map.ofEntries(
            Map.entry("read", "r get load select members"),
            Map.entry("write", "w put set store"),
            Map.entry("delete", "del"),
            Map.entry("cas", "compareandset compareandswap"),
            Map.entry("inc", "incr increment"),
            Map.entry("dec", "decr decrement"),
            Map.entry("enqueue", "enq push offer"),
            Map.entry("dequeue", "deq pop take"),
            Map.entry("acquire", "lock trylock"),
            Map.entry("release", "unlock"),
            Map.entry("contains", "has ismember"),
            Map.entry("txn", "transaction")));

    private static final Map<String, String> PARTS = Map.of(
            "read", "get|read|fetch|lookup",
            "write", "set|put|write|update|upsert|insert",
            "delete", "delete|remove",
            "enqueue", "push|publish|produce",
            "dequeue", "pop|consume|receive");

    /** These patterns match words in lower case and without punctuation. */
    private static final Pattern SUCCESS = Pattern.compile("ok|success|succeeded|committed|20[014]|00000");

    private static final Pattern ABSENCE = Pattern.compile(
            ".*(notfound|(not|nt)exist|nosuch(key|element|file|row)"
                    + "|enoent|nonode|nokey|(?<!\\d)404(?!\\d)).*|(redis)?nil|(queue)?empty|exhausted|nomessages?|absent|miss(ing)?|nothit");

    private static final Pattern NO_RESPONSE = Pattern.compile(
            ".*(timeout|timedout|deadline|unavailable|connection|leader).*|5\\d\\d|08\\d{3}|eof|unknown|indeterminate");

    private static final Pattern REFUSAL = Pattern.compile(
            "fail|failed|failure|aborted|rejected|conflict|preconditionfailed|409|412|40001|not(applied|committed|stored)");

    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");

    private UsualNames() {}

    private static String plain(String text) {
        return PUNCTUATION.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private static Map<String, String> byName(Map<String, String> byFunction) {
        Map<String, String> functions = new HashMap<>();
        byFunction.forEach((f, names) -> Stream.of(names.split(" ", -1)).forEach(name -> functions.put(name, f)));
        return Map.copyOf(functions);
    }

    /** Returns the function that a name in lower case usually means, or else the name. */
    static String function(String name) {
        return FUNCTIONS.getOrDefault(name.replace("_", "").replace("-", ""), name);
    }

    /** Returns the function that a part of an unknown name suggests, for a proposal, or null if there is none. */
    public static @Nullable String resembled(String name) {
        String plain = plain(name);
        List<String> found = PARTS.keySet().stream()
                .filter(f -> plain.matches(".*(" + PARTS.get(f) + ").*"))
                .toList();
        return found.size() == 1 && !plain.matches(".*(if|and|nx).*") ? found.get(0) : null;
    }

    /** Returns the function that a name means beside the other functions of its history, which have their standard names. */
    public static String among(String f, Collection<String> others) {
        boolean hasDequeues = others.contains("dequeue") || others.contains("poll");
        return switch (f) {
            case "poll" -> others.contains("enqueue") || others.contains("add") ? "dequeue" : f;
            case "add" -> hasDequeues ? "enqueue" : f;
            case "insert" -> others.contains("contains") ? "add" : f;
            case "delete" -> others.contains("contains") ? "remove" : f;
            case "remove" -> others.contains("write") ? "delete" : f;
            default -> f;
        };
    }

    /**
     * Returns what a content of a field usually means, or null if that is unknown. A flag speaks by the name of its field, so
     * {@code found: false} is "not found". This meaning is only proposed or tried, and never applied without the user.
     */
    public static @Nullable Meaning meaning(String field, String content) {
        String name = field.substring(field.lastIndexOf('.') + 1);
        String word = plain(
                switch (content) {
                    case "true" -> name;
                    case "false" -> "not" + name;
                    default -> content;
                });
        if (SUCCESS.matcher(word).matches()) {
            return Meaning.OK;
        } else if (NO_RESPONSE.matcher(word).matches()) {
            return content.equals("false") ? null : Meaning.INFO;
        } else if (ABSENCE.matcher(word).matches()) {
            return word.startsWith("notnot") ? null : Meaning.ABSENT;
        }
        return REFUSAL.matcher(word).matches() ? Meaning.FAIL : null;
    }
}
