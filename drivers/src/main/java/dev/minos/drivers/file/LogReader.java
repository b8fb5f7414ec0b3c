package dev.minos.drivers.file;

import dev.minos.system.LogRules;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads {@code log}. */
public final class LogReader {
    private LogReader() {}

    public static LogRules log(YamlMap yaml) {
        yaml.allowing(List.of("crash", "allow", "snapshot"));
        List<LogRules.Allowed> allowed = new ArrayList<>();
        if (yaml.has("allow")) {
            for (YamlMap one : yaml.maps("allow")) {
                one.allowing(List.of("line", "because", "faults"));
                Set<String> faults = one.has("faults") ? Set.copyOf(one.texts("faults")) : Set.of();
                allowed.add(new LogRules.Allowed(
                        pattern(one, "line", one.text("line")), faults, false, one.text("because")));
            }
        }
        return LogRules.general().with(patterns(yaml, "crash"), allowed).withSnapshots(patterns(yaml, "snapshot"));
    }

    private static List<Pattern> patterns(YamlMap yaml, String key) {
        return yaml.has(key)
                ? yaml.texts(key).stream().map(text -> pattern(yaml, key, text)).toList()
                : List.of();
    }

    private static Pattern pattern(YamlMap yaml, String key, String text) {
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw yaml.mistake(key, "'" + text + "' is not a valid regular expression: " + e.getDescription() + ".");
        }
    }
}
