package dev.minos.drivers.jdbc;

import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A statement of a system file. Its placeholders become bound parameters, so no key or value is ever part of its text.
 *
 * @param location file and line
 * @param text with {@code ?} for each placeholder
 * @param parameters the placeholders' names, in order
 */
record Sql(String location, String text, List<String> parameters) {
    /** A quoted string or name, a comment, or a placeholder. */
    private static final Pattern TOKEN =
            Pattern.compile("'[^']*'|\"[^\"]*\"|--[^\\n]*|/\\*.*?\\*/|\\{([a-z-]+)(\\|[a-z0-9]+)?}", Pattern.DOTALL);

    Sql {
        parameters = List.copyOf(parameters);
    }

    /** The statements of a key, which may be absent; they take no parameters. */
    static List<Sql> optional(YamlMap yaml, String key) {
        return yaml.has(key) ? all(yaml, key, List.of()) : List.of();
    }

    /** One statement or a list. Each must use all of these placeholders. */
    static List<Sql> all(YamlMap yaml, String key, List<String> names) {
        List<Sql> all = new ArrayList<>();
        for (String text : yaml.texts(key)) {
            try {
                all.add(parse(yaml.location(key), text, names));
            } catch (IllegalArgumentException e) {
                throw yaml.mistake(key, all.size(), String.valueOf(e.getMessage()));
            }
        }
        if (all.isEmpty()) {
            throw yaml.mistake(key, "'" + key + "' is empty.");
        }
        return List.copyOf(all);
    }

    static Sql one(YamlMap yaml, String key, List<String> names) {
        List<Sql> all = all(yaml, key, names);
        if (all.size() > 1) {
            throw yaml.mistake(key, "'" + key + "' must be a single statement.");
        }
        return all.get(0);
    }

    private static Sql parse(String location, String template, List<String> names) {
        if (template.isBlank()) {
            throw new IllegalArgumentException("The statement is empty.");
        }
        List<String> parameters = new ArrayList<>();
        String text = TOKEN.matcher(template.strip()).replaceAll(token -> {
            String name = token.group(1);
            if (name == null) {
                requireNoneQuoted(token.group(), names);
                return Matcher.quoteReplacement(token.group());
            }
            if (!names.contains(name) || token.group(2) != null) {
                throw new IllegalArgumentException("The placeholder '" + token.group() + "' is not available here."
                        + (names.isEmpty() ? "" : Suggestion.of(name, names)));
            }
            parameters.add(name);
            return "?";
        });
        for (String name : names) {
            if (!parameters.contains(name)) {
                throw new IllegalArgumentException("The statement must use {" + name + "}.");
            }
        }
        return new Sql(location, text, parameters);
    }

    private static void requireNoneQuoted(String token, List<String> names) {
        for (String name : names) {
            if ((token.startsWith("'") || token.startsWith("\"")) && token.contains("{" + name + "}")) {
                throw new IllegalArgumentException(
                        "{" + name + "} is a bound parameter: write it without SQL quotes around it.");
            }
        }
    }

    /** Binds a {@code Long} as a number and anything else as text. */
    void bind(PreparedStatement statement, Map<String, ?> values) throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            Object value = Objects.requireNonNull(values.get(parameters.get(i)));
            if (value instanceof Long number) {
                statement.setLong(i + 1, number);
            } else {
                statement.setString(i + 1, value.toString());
            }
        }
    }

    /** For messages: the text and its parameters. */
    String shown(Map<String, ?> values) {
        return parameters.isEmpty()
                ? text
                : text + " " + parameters.stream().map(values::get).toList();
    }
}
