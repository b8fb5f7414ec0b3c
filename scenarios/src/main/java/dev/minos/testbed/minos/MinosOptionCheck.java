package dev.minos.testbed.minos;

import dev.minos.system.internal.spi.NodeOptionCheck;
import dev.minos.yaml.YamlMap;
import java.util.Map;

/** Checks node options with the node's own command-line parser. */
public final class MinosOptionCheck implements NodeOptionCheck {
    @Override
    public void check(Map<String, String> options, int nodes, YamlMap scenario) {
        MinosOptions.Mistake mistake = MinosOptions.mistake(options, nodes);
        if (mistake != null) {
            throw scenario.map("node-options").mistake(mistake.option(), mistake.sentence());
        }
    }
}
