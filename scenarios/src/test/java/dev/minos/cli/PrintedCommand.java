package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits the options that {@code minos check} prints into words, as a shell does. */
final class PrintedCommand {
    private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\\\\.|[^\\s'])++");

    private static final Pattern YES = Pattern.compile("if so: +(--.*) \\(");

    private PrintedCommand() {}

    static boolean endsOutput(String output) {
        return lastLine(output).startsWith("minos check ");
    }

    /** Returns the words after the file in the command that ends the output. */
    static List<String> options(String output) {
        assertTrue(endsOutput(output), output);
        List<String> words = words(lastLine(output));
        return words.subList(3, words.size());
    }

    static boolean hasAdvice(String output) {
        return endsOutput(output) || YES.matcher(output).find();
    }

    /** Returns the options of a user who runs the printed command or answers yes, with this meaning in each gap. */
    static List<String> followed(List<String> options, String output, String meaning) {
        String filled = output.replace("MEANING=", meaning + "=");
        if (endsOutput(output)) {
            return options(filled);
        }
        Matcher yes = YES.matcher(filled);
        assertTrue(yes.find(), output);
        return Stream.concat(options.stream(), words(yes.group(1)).stream()).toList();
    }

    static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> word.group().replaceAll("'([^']*)'|\\\\(.)", "$1$2"))
                .toList();
    }

    private static String lastLine(String output) {
        return output.lines().reduce("", (earlier, later) -> later);
    }
}
