package dev.minos.system.internal.spi;

import dev.minos.yaml.YamlMap;
import java.util.Map;

/** Checks a scenario's node options against Minos' own nodes. Their adapter provides it through {@code ServiceLoader}. */
public interface NodeOptionCheck {
    /**
     * Throws the mistake of the first option that a cluster of this size cannot start with.
     *
     * @param scenario the file that the options were read from
     */
    void check(Map<String, String> options, int nodes, YamlMap scenario);
}
