package dev.minos.search.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's command for other people. No list of names covers all secrets, so it shows only what cannot be one. */
final class CommandText {
    private static final String MASK = "***";
    private static final Pattern OPTION = Pattern.compile("--[\\w.-]+|-\\w|-(?!X)[a-zA-Z][a-zA-Z_.-]*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[\\w|:-]+}");
    private static final Pattern ASSIGNMENT = Pattern.compile("([\\w.:-]+=)(.*)", Pattern.DOTALL);
    /** A program, a file or a class, or a flag of a JVM. */
    private static final Pattern NAME = Pattern.compile("[\\w/{}.][\\w/{}.-]*|-X[\\w:+-]+");
    /** An amount, a switch, or a place that begins with a placeholder. */
    private static final Pattern HARMLESS =
            Pattern.compile("\\d{1,9}[a-zA-Z]{0,3}|true|false|yes|no|on|off|(\\w+://)?\\{[\\w|-]+}[\\w/{}:.,-]*");

    private static final Pattern OF_SECRET = Pattern.compile("(?i)token|pass|pw|pin|secret|key|auth");

    private CommandText() {}

    static String withoutSecrets(List<String> words) {
        List<String> shown = new ArrayList<>();
        String before = "";
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            Matcher assignment = ASSIGNMENT.matcher(word);
            if (OPTION.matcher(word).matches()) {
                // Some programs take a password as -pWORD. A name such as -peers shows by the value that follows it.
                boolean hasValue = i + 1 < words.size()
                        && HARMLESS.matcher(words.get(i + 1)).matches();
                shown.add(word.matches("-p.+") && !hasValue ? MASK : word);
            } else if (assignment.matches()
                    && (word.startsWith("-") || !OPTION.matcher(before).matches())) {
                shown.add(assignment.group(1) + value(assignment.group(1), assignment.group(2)));
            } else if (OPTION.matcher(before).matches()
                    || OF_SECRET.matcher(before).find()) {
                shown.add(value(before, word));
            } else {
                shown.add(NAME.matcher(word).matches() ? word : MASK);
            }
            before = assignment.matches() ? "" : word;
        }
        return String.join(" ", shown);
    }

    private static String value(String option, String value) {
        boolean isHarmless =
                HARMLESS.matcher(value).matches() && !OF_SECRET.matcher(option).find();
        return isHarmless || PLACEHOLDER.matcher(value).matches() ? value : MASK;
    }
}
