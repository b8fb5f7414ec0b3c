package dev.minos.scenario.internal.describe.file;

import dev.minos.yaml.YamlMap;
import java.time.Duration;

/** Values that occur in several parts of a scenario file. */
final class Fields {
    private Fields() {}

    static Duration positive(YamlMap yaml, String key) {
        Duration duration = yaml.duration(key);
        if (duration.isZero()) {
            throw yaml.mistake(key, "'" + key + "' must be greater than zero.");
        }
        return duration;
    }
}
