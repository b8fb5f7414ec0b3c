package dev.minos.cli.internal.support;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the usual command lines of the commands that scripts call often, because building picocli's model takes longer than
 * they run. A command takes the options that it knows. If anything like an option remains (an unknown or repeated one,
 * {@code --}, a value with a leading dash or a quote), picocli reads the line instead, so it alone reports errors of syntax.
 */
public final class PlainArguments {
    /** Null where a word has been taken. */
    private final @Nullable String[] words;

    public PlainArguments(String... words) {
        this.words = words.clone();
    }

    /** Takes the first remaining word if it is this one. */
    public boolean command(String name) {
        for (String word : words) {
            if (word != null) {
                return word.equals(name) && flag(name);
            }
        }
        return false;
    }

    /** Takes an option without a value. Returns whether it was given. */
    public boolean flag(String name) {
        for (int i = 0; i < words.length; i++) {
            if (name.equals(words[i])) {
                words[i] = null;
                return true;
            }
        }
        return false;
    }

    /** Takes an option and its value; null if it was not given. */
    public @Nullable String value(String name) {
        for (int i = 0; i + 1 < words.length; i++) {
            String value = words[i + 1];
            if (name.equals(words[i]) && value != null && !value.startsWith("-") && value.indexOf('"') < 0) {
                words[i] = null;
                words[i + 1] = null;
                return value;
            }
        }
        return null;
    }

    public String value(String name, String otherwise) {
        String value = value(name);
        return value == null ? otherwise : value;
    }

    /** Takes an option whose value is a list with commas. */
    public List<String> values(String name) {
        String value = value(name);
        return value == null ? List.of() : List.of(value.split(","));
    }

    /** The remaining words; none if picocli must read the line. */
    public List<String> parameters() {
        List<String> parameters = new ArrayList<>();
        for (String word : words) {
            if (word != null) {
                if (word.startsWith("-")) {
                    return List.of();
                }
                parameters.add(word);
            }
        }
        return parameters;
    }
}
