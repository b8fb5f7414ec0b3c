package dev.minos.fault.internal.support;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One step by which a store changes its files. Its text is the argument of the {@code file} trigger that holds it, such as
 * {@code fsync . following rename snapshot}.
 *
 * @param path {@linkplain #masked masked}
 * @param previous the operation and path of the step before it in the same file or directory, or {@link #START}. Empty if
 *     the operation has already taken effect
 */
public record FileStep(String operation, String path, String previous) {
    public static final String FSYNC = "fsync";
    public static final List<String> OPERATIONS = List.of("create", "write", FSYNC, "rename", "truncate", "delete");
    /** Only a read that misses the page cache is seen. It follows the start or another read, and no change follows it. */
    public static final String READ = "read";

    public static final String FOLLOWING = "following";
    public static final String START = "start";

    /** Precedes the text in the detail of an event. */
    public static final String BEFORE = "before ";

    /** The key of the step in the evidence of a fault that struck there. */
    public static final String EVIDENCE = "step";

    private static final String NUMBER = "(?<!\\p{Alnum})(?:\\p{Alpha}*+\\d\\p{Alnum}*+"
            + "|(?:[a-f]{4,}+|(?<=\\.)(?!db\\b)[a-f]{2,3}+)(?!\\p{Alnum}))";
    private static final Pattern NUMBERS = Pattern.compile(NUMBER + "(?:[-_.]" + NUMBER + ")*");
    private static final Pattern SPECIAL = Pattern.compile("[^\\w./-]");

    /** Reads {@link #text}. */
    public static FileStep parse(String text) {
        String[] words = text.split(" ", 4);
        return new FileStep(words[0], words.length > 1 ? words[1] : "", words.length > 3 ? words[3] : "");
    }

    /** A path as one word that is the same in every run, and that as a glob matches only itself. */
    public static String masked(String path) {
        return path.isEmpty() ? "." : withoutNumbers(SPECIAL.matcher(path).replaceAll("_"));
    }

    public static String withoutNumbers(String text) {
        return NUMBERS.matcher(text).replaceAll("N");
    }

    public String text() {
        return operation + " " + path + (previous.isEmpty() ? "" : " " + FOLLOWING + " " + previous);
    }

    /** The moment at which the step is held, for a sentence. */
    public String moment() {
        return previous.isEmpty()
                ? "after " + noun()
                : "after "
                        + (previous.equals(START)
                                ? "the node's start"
                                : parse(previous).noun()) + ", before " + noun();
    }

    private String noun() {
        String action = switch (operation) {
            case "create" -> "the creation of ";
            case "write" -> "a write to ";
            case "rename" -> "the rename to ";
            case "truncate" -> "the truncation of ";
            case "delete" -> "the deletion of ";
            default -> "the " + operation + " of ";
        };
        return action + (path.equals(".") ? "the data directory" : "'" + path + "'");
    }
}
