package dev.minos.drivers.driver;

import com.fasterxml.jackson.core.JsonPointer;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The kinds of values in a system file: templates, JSON pointers, words from a list, maps. */
public final class Fields {
    private Fields() {}

    public static Map<String, String> where(YamlMap yaml) {
        return named(yaml, "where", key -> {
            YamlMap map = yaml.map("where");
            checkedPlace(map, key, key);
            return map.text(key);
        });
    }

    public static List<String> places(YamlMap yaml, String key) {
        List<String> places = yaml.has(key) ? yaml.texts(key) : List.of();
        places.forEach(place -> checkedPlace(yaml, key, place));
        return places;
    }

    public static @Nullable String placeOrNull(YamlMap yaml, String key) {
        return yaml.has(key) ? place(yaml, key) : null;
    }

    public static String place(YamlMap yaml, String key) {
        return checkedPlace(yaml, key, yaml.text(key));
    }

    private static String checkedPlace(YamlMap yaml, String key, String place) {
        try {
            checked(yaml, key, place, List.of("key"));
            return JsonPointer.compile(place).toString();
        } catch (IllegalArgumentException e) {
            throw yaml.mistake(key, "'" + place + "' is not a JSON pointer, such as /kvs/0/value.");
        }
    }

    public static <T> T word(YamlMap yaml, String key, T[] values, Function<T, String> text, @Nullable T otherwise) {
        if (otherwise != null && !yaml.has(key)) {
            return otherwise;
        }
        String word = yaml.text(key);
        for (T value : values) {
            if (text.apply(value).equals(word)) {
                return value;
            }
        }
        throw yaml.mistake(
                key,
                "'" + word + "' is not a valid value here."
                        + Suggestion.of(word, Arrays.stream(values).map(text).toList()));
    }

    public static <T> Map<String, T> named(YamlMap yaml, String key, Function<String, T> value) {
        Map<String, T> named = new LinkedHashMap<>();
        if (yaml.has(key)) {
            yaml.map(key).keys().forEach(name -> named.put(name, value.apply(name)));
        }
        return named;
    }

    /** As many as there are, and be it none. */
    public static List<Template> words(YamlMap yaml, String key, List<String> names) {
        return yaml.texts(key).stream()
                .map(text -> checked(yaml, key, text, names))
                .toList();
    }

    public static List<Template> templates(YamlMap yaml, String key, List<String> names) {
        List<Template> templates = words(yaml, key, names);
        if (templates.isEmpty()) {
            throw yaml.mistake(key, "'" + key + "' is empty.");
        }
        return templates;
    }

    public static Template template(YamlMap yaml, String key, List<String> names) {
        return checked(yaml, key, yaml.text(key), names);
    }

    public static Template checked(YamlMap yaml, String key, String text, List<String> names) {
        Template template = new Template(text);
        for (String name : template.names()) {
            if (!names.contains(name) && !Template.mayBeText(name)) {
                throw yaml.mistake(
                        key, "The placeholder '{" + name + "}' is not available here." + suggestion(name, names));
            }
        }
        for (String form : template.forms()) {
            if (!Template.FORM_NAMES.contains(form)) {
                throw yaml.mistake(
                        key,
                        "There is no placeholder format '" + form + "'." + Suggestion.of(form, Template.FORM_NAMES));
            }
        }
        return template;
    }

    /** For a wrong port, the nearest spelling would be {@code host} or another word that is no port. */
    private static String suggestion(String name, List<String> names) {
        List<String> ports = names.stream()
                .filter(known -> known.endsWith("-port") && !known.startsWith("first-"))
                .map(known -> "{" + known + "}")
                .toList();
        return name.endsWith("port") && !name.startsWith("first-") && !ports.isEmpty()
                ? " The port numbers are " + String.join(", ", ports) + "."
                : Suggestion.of(name, names);
    }

    public static InetSocketAddress address(YamlMap yaml, String key) {
        String text = yaml.text(key);
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || text.contains("/") || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65535) {
            throw yaml.mistake(key, "'" + text + "' is not a valid address: write host:port.");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
    }

    public static List<String> concat(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
