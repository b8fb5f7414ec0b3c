package dev.minos.drivers.file;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.ExactlyOnce;
import dev.minos.drivers.driver.Routing;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a store's traits. A file can claim only what its requests provide, and by default it claims all of that. */
public final class CapabilityReader {
    /** The capabilities that have a request of the same name. */
    public static final List<Capability> OF_REQUESTS = List.of(Capability.CAS, Capability.DELETE);

    /** The capabilities that a file with {@code capabilities} has only if it lists them. */
    public static final List<Capability> OPTIONAL = List.of(
            Capability.CAS,
            Capability.DELETE,
            Capability.RANGE,
            Capability.TTL,
            Capability.WATCH,
            Capability.TRANSACTIONS,
            Capability.MEMBERSHIP,
            Logs.CAPABILITY);

    public static final String MAX_VALUE = "max-value";

    private static final String KEY = "capabilities";

    private CapabilityReader() {}

    public static StoreTraits traits(YamlMap file, Driver driver) {
        Set<Capability> capabilities = new HashSet<>(driver.capabilities());
        if (file.has("leads")) {
            capabilities.add(Capability.LEADER);
        }
        YamlMap routed = driver.routing().declaration();
        if (file.truth(Capability.SHARDED.name())) {
            if (routed != null) {
                throw routed.mistake(Routing.KEY, "'at: primary' needs one leader, but the file says 'sharded: true'.");
            }
            capabilities.add(Capability.SHARDED);
            capabilities.remove(Capability.LEADER);
        }
        if (routed != null && !capabilities.contains(Capability.LEADER)) {
            throw routed.mistake(
                    Routing.KEY, "'at: primary' needs a status that names the leader, or a command 'leads'.");
        }
        if (file.has("log") && file.map("log").has("snapshot")) {
            capabilities.add(Capability.SNAPSHOT_LOG);
        }
        Promises promises = PromiseReader.read(file);
        if (PromiseReader.expiresByWallClock(file)) {
            capabilities.add(Capability.EXPIRES_BY_WALL_CLOCK);
        }
        capabilities.addAll(ExactlyOnce.read(file, driver));
        PromiseReader.minTtl(file).map(TraitNames::minTtl).ifPresent(capabilities::add);
        PromiseReader.recoverWithin(file).map(TraitNames::recoverWithin).ifPresent(capabilities::add);
        StoreTraits traits = new StoreTraits(capabilities, promises, driver.transactionClaims(), maxValue(file));
        if (file.has(KEY)) {
            List<String> names = file.texts(KEY);
            for (int i = 0; i < names.size(); i++) {
                String name = names.get(i);
                if (TraitNames.of(traits).stream()
                        .noneMatch(provided -> provided.name().equals(name))) {
                    throw file.mistake(KEY, i, whyNot(name, Drivers.of(file).name()));
                }
            }
            capabilities.removeIf(capability -> OPTIONAL.contains(capability) && !names.contains(capability.name()));
        }
        return traits.with(capabilities);
    }

    private static @Nullable Integer maxValue(YamlMap file) {
        if (!file.has(MAX_VALUE)) {
            return null;
        }
        int bytes = ValueSize.bytes(file.text(MAX_VALUE));
        if (bytes == 0) {
            throw file.mistake(MAX_VALUE, "'" + MAX_VALUE + "' must be a size, such as 255 or 512KiB.");
        }
        return bytes;
    }

    private static String whyNot(String name, String driver) {
        if (name.equals(Capability.SNAPSHOT_LOG.name())) {
            return "The capability '" + name + "' needs patterns under 'log.snapshot'.";
        }
        List<String> known = Stream.concat(Capability.STANDARD.stream(), OPTIONAL.stream())
                .map(Capability::name)
                .distinct()
                .sorted()
                .toList();
        if (!known.contains(name)) {
            return "There is no capability '" + name + "'." + Suggestion.of(name, known);
        }
        Capability capability = new Capability(name);
        if (OF_REQUESTS.contains(capability)) {
            return "The capability '" + name + "' needs a request '" + name + "' under 'requests'.";
        }
        if (capability.equals(Capability.LEADER)) {
            return "The capability 'leader' needs "
                    + (driver.equals("http") ? "a 'leader' pointer under 'status'" : "a driver that finds the leader")
                    + ", or a command 'leads'.";
        }
        return OPTIONAL.contains(capability)
                ? "This file has no request for '" + name + "'; docs/reference/drivers/" + driver
                        + ".md lists the requests of its driver."
                : "A system file has no request for '" + name + "'; a SystemFactory class can provide it.";
    }
}
