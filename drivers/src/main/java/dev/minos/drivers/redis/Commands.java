package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.Template;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The commands of one request, as a system file writes them. A line is split into arguments before its placeholders are
 * filled, so that no key or value can add an argument.
 *
 * @param location file and line
 * @param given the values of the placeholders that are already known
 */
record Commands(List<Line> lines, String location, Map<String, String> given) {
    private static final Pattern WORD = Pattern.compile("\\G\\s*(?:\"([^\"]*)\"|'([^']*)'|([^\\s\"']\\S*))(?=\\s|$)");

    Commands {
        lines = List.copyOf(lines);
    }

    /** One command. */
    record Line(List<Template> words) {
        Line {
            words = List.copyOf(words);
        }

        String name() {
            return words.get(0).text().toUpperCase(Locale.ROOT);
        }

        /** Whether this argument is Lua, in which braces make a table. */
        private boolean isSource(int index) {
            return index == 1 && (name().equals("EVAL") || name().equals("EVAL_RO"));
        }

        List<String> placeholders() {
            List<String> names = new ArrayList<>();
            for (int i = 0; i < words.size(); i++) {
                names.addAll(isSource(i) ? List.of() : words.get(i).names());
            }
            return names;
        }

        RedisCommand fill(Map<String, String> values) {
            List<String> filled = new ArrayList<>();
            for (int i = 0; i < words.size(); i++) {
                filled.add(isSource(i) ? words.get(i).text() : words.get(i).fill(values));
            }
            return new RedisCommand(filled);
        }
    }

    /** Reads one command or a list of them; none if the key is absent. */
    static Commands read(YamlMap yaml, String key, List<String> names) {
        List<Line> lines = new ArrayList<>();
        for (String text : yaml.has(key) ? yaml.texts(key) : List.<String>of()) {
            lines.add(line(yaml, key, lines.size(), text.strip(), names));
        }
        Commands commands = new Commands(lines, yaml.location(key), Map.of());
        String blocks = lines.stream()
                .map(Line::name)
                .filter(List.of("WATCH", "MULTI", "EXEC")::contains)
                .collect(Collectors.joining(" "));
        if (!blocks.matches("((WATCH )*MULTI EXEC)?")) {
            throw yaml.mistake(key, "A request can have one MULTI, with any WATCH before it and one EXEC after it.");
        }
        return commands;
    }

    /** Reads commands that have no placeholders, so that braces are braces. */
    static List<RedisCommand> literal(YamlMap yaml, String key) {
        List<RedisCommand> commands = new ArrayList<>();
        for (String text : yaml.has(key) ? yaml.texts(key) : List.<String>of()) {
            commands.add(new RedisCommand(words(yaml, key, commands.size(), text.strip())));
        }
        return commands;
    }

    private static List<String> words(YamlMap yaml, String key, int entry, String text) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        int end = 0;
        while (word.find()) {
            words.add(word.group(word.group(1) != null ? 1 : word.group(2) != null ? 2 : 3));
            end = word.end();
        }
        if (end < text.length()) {
            throw yaml.mistake(key, entry, "A quoted argument must end with the same quote, followed by a space.");
        }
        if (words.isEmpty() || !words.get(0).matches("[A-Za-z][\\w.-]*")) {
            throw yaml.mistake(key, entry, "A command must begin with its name, as in 'GET {key}'.");
        }
        return words;
    }

    private static Line line(YamlMap yaml, String key, int entry, String text, List<String> names) {
        List<Template> words =
                words(yaml, key, entry, text).stream().map(Template::new).toList();
        Line line = new Line(words);
        for (int i = 1; i < words.size(); i++) {
            if (!line.isSource(i)) {
                Fields.checked(yaml, key, words.get(i).text(), names);
            } else if (words.get(i).names().stream().anyMatch(names::contains)) {
                throw yaml.mistake(
                        key,
                        entry,
                        "Placeholders are not filled inside a script. Pass them as arguments, and use KEYS and ARGV.");
            }
        }
        return line;
    }

    boolean uses(String placeholder) {
        return lines.stream().anyMatch(line -> line.placeholders().contains(placeholder));
    }

    /** Whether a command stands between the last WATCH and MULTI. */
    boolean readsUnderWatch() {
        return indexOf("WATCH") >= 0 && !lines.get(indexOf("MULTI") - 1).name().equals("WATCH");
    }

    /** The position of the first command of this name; -1 if there is none. */
    int indexOf(String name) {
        return lines.stream().map(Line::name).toList().indexOf(name);
    }

    /** The position of the last command that uses the placeholder; -1 if none does. */
    int lastUsing(String placeholder) {
        return lines.stream()
                .map(line -> line.placeholders().contains(placeholder))
                .toList()
                .lastIndexOf(true);
    }

    Commands with(Map<String, String> values) {
        return new Commands(lines, location, values);
    }

    List<RedisCommand> fill(Map<String, String> values) {
        Map<String, String> all = new HashMap<>(given);
        all.putAll(values);
        return lines.stream().map(line -> line.fill(all)).toList();
    }
}
