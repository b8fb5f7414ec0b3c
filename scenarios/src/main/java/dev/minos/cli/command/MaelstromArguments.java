package dev.minos.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a command line that was copied from Maelstrom's users into one of Minos, before it is parsed. */
public final class MaelstromArguments {
    /** Every hyphen and dash of Unicode, the soft hyphen, and the minus signs. */
    private static final String DASH = "[\\p{Pd}\\u00ad\\u02d7\\u2043\\u2212\\u2796]";

    /** Copying can also put invisible characters in front. */
    private static final Pattern OPTION = Pattern.compile("[\\p{Z}\\p{Cf}]*" + DASH + "+(\\p{Alpha}[^=]*)(=.*)?");

    private MaelstromArguments() {}

    /** @param told hears of each change that the user should know of */
    public static List<String> translated(List<String> typed, Consumer<String> told) {
        // These two pass words that are no options on to the program, which would hide a misspelt option.
        if (typed.isEmpty() || !List.of("maelstrom", "search").contains(typed.get(0))) {
            return typed;
        }
        List<String> words = new ArrayList<>(typed);
        for (int i = 1; i < words.size() && !words.get(i).equals("--"); i++) {
            words.set(i, withPlainDashes(words.get(i), told));
        }
        boolean serves = words.size() > 1 && words.subList(0, 2).equals(List.of("maelstrom", "serve"));
        return serves ? serve(words.subList(2, words.size()), told) : words;
    }

    private static String withPlainDashes(String word, Consumer<String> told) {
        Matcher option = OPTION.matcher(word);
        if (!option.matches() || word.substring(0, option.end(1)).matches("\\p{ASCII}*")) {
            return word;
        }
        String name = option.group(1).replaceAll(DASH, "-");
        String plain = (name.length() == 1 ? "-" : "--") + name + word.substring(option.end(1));
        if (!plain.equals(word)) {
            told.accept("'" + word + "' does not have plain dashes; it is read as '" + plain + "'");
        }
        return plain;
    }

    /** {@code minos serve}, with Maelstrom's port and the names of its options. */
    private static List<String> serve(List<String> options, Consumer<String> told) {
        List<String> words = new ArrayList<>(List.of("serve"));
        for (int i = 0; i < options.size(); i++) {
            String word = options.get(i);
            if (word.matches("-b|--host(=.*)?")) {
                told.accept("the host is ignored: runs are served on loopback only");
                i += word.contains("=") ? 0 : 1;
            } else {
                words.add(word.equals("-p") ? "--port" : word);
            }
        }
        if (words.stream().noneMatch(word -> word.matches("--port(=.*)?"))) {
            words.add(1, "--port=8080");
        }
        return words;
    }
}
