package dev.minos.cli.support;

import dev.minos.fault.internal.support.Durations;
import dev.minos.yaml.internal.Suggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Converts and checks the values of options. Each method returns the value or throws a {@link UsageException}.
 */
public final class OptionValues {
    private OptionValues() {}

    /** A positive time. */
    public static Duration duration(String option, String text) {
        return duration(option, text, "30s or 5m");
    }

    public static Duration duration(String option, String text, String examples) {
        return duration(option, text, examples, Duration.ofNanos(Long.MAX_VALUE));
    }

    public static Duration duration(String option, String text, Duration longest) {
        return duration(option, text, "30s or 5m", longest);
    }

    private static Duration duration(String option, String text, String examples, Duration longest) {
        try {
            Duration duration = Durations.parse(text);
            if (!duration.isZero() && duration.compareTo(longest) <= 0) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            // The message below names the option.
        }
        throw new UsageException(option + " is '" + text + "', expected a time such as " + examples + ".");
    }

    public static int within(String option, int value, int least, int most) {
        if (value < least || value > most) {
            throw new UsageException(option + " is " + value + ", expected " + least + " to " + most + ".");
        }
        return value;
    }

    public static void requirePositive(String option, long value) {
        if (value < 1) {
            throw new UsageException(option + " is " + value + ", expected at least 1.");
        }
    }

    /** A port to listen on; 0 is any free one. */
    public static int port(int port) {
        if (port < 0 || port > 65_535) {
            throw new UsageException(port + " is not a valid port.");
        }
        return port;
    }

    public static void requireDirectory(Path path) {
        if (!Files.isDirectory(path)) {
            throw new UsageException("There is no directory " + path + ".");
        }
    }

    /** The value whose text is the word; {@code what} is the noun for such values. */
    public static <T> T named(String what, String word, List<T> values, Function<T, String> text) {
        List<String> known = values.stream().map(text).toList();
        if (!known.contains(word)) {
            throw new UsageException("There is no " + what + " '" + word + "'." + Suggestion.of(word, known));
        }
        return values.get(known.indexOf(word));
    }

    /** The values whose texts are among the words, in their own order; all of them if there are no words. */
    public static <T> List<T> someOf(String option, List<String> words, List<T> values, Function<T, String> text) {
        List<String> known = values.stream().map(text).toList();
        if (!known.containsAll(words)) {
            throw new UsageException(option + " is '" + String.join(",", words) + "', expected some of "
                    + String.join(",", known) + ".");
        }
        return values.stream()
                .filter(value -> words.isEmpty() || words.contains(text.apply(value)))
                .toList();
    }
}
