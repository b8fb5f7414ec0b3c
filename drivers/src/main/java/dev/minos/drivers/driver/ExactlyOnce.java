package dev.minos.drivers.driver;

import dev.minos.system.Capability;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.yaml.YamlMap;
import java.util.HashSet;
import java.util.Set;

/** Reads {@code promises.exactly-once}, which is true, false, or the time for which the store remembers a write. */
public final class ExactlyOnce {
    public static final String KEY = "exactly-once";

    private static final String PROMISES = "promises";

    private ExactlyOnce() {}

    public static boolean isPromised(YamlMap file) {
        YamlMap promises = file.has(PROMISES) ? file.map(PROMISES) : null;
        return promises != null && promises.has(KEY) && (isTime(promises) || promises.truth(KEY));
    }

    private static boolean isTime(YamlMap promises) {
        return promises.text(KEY).matches("\\d.*");
    }

    /** Returns the capabilities that stand for the promise. */
    public static Set<Capability> read(YamlMap file, Driver driver) {
        if (!isPromised(file)) {
            return Set.of();
        }
        YamlMap promises = file.map(PROMISES);
        Set<String> writes = driver.repeatableWrites();
        if (!writes.contains("write") && !writes.contains("append")) {
            throw promises.mistake(
                    KEY,
                    "The store cannot recognize a repeated write. With the driver http or redis, add"
                            + " {client-id} and {sequence}, or {request-id}, to the request 'write' or 'append'.");
        }
        Set<Capability> names = new HashSet<>(Set.of(TraitNames.EXACTLY_ONCE));
        writes.forEach(f -> names.add(TraitNames.exactlyOnce(f)));
        if (isTime(promises)) {
            names.add(TraitNames.remembers(promises.duration(KEY)));
        }
        return names;
    }
}
