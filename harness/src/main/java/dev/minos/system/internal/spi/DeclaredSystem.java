package dev.minos.system.internal.spi;

import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import java.util.List;
import java.util.Set;

/** A cluster that reports its factory's read modes and capabilities, so that a class declares them only once. */
public final class DeclaredSystem extends ForwardingSystem implements StoreTraits.Source {
    private final List<ReadMode> readModes;
    private final Set<Capability> capabilities;
    private final StoreTraits traits;

    private DeclaredSystem(SystemUnderTest system, SystemFactory factory) {
        super(system);
        this.readModes = factory.readModes().stream()
                .map(mode -> withBoundOf(system, mode))
                .toList();
        this.capabilities = Set.copyOf(factory.capabilities());
        this.traits = TraitNames.parse(readModes, capabilities);
    }

    /** A staleness bound may depend on node options, which only the cluster knows. */
    private static ReadMode withBoundOf(SystemUnderTest system, ReadMode declared) {
        return ReadMode.named(system.readModes(), declared.name())
                .map(ReadMode::maxStaleness)
                .map(declared::withMaxStaleness)
                .orElse(declared);
    }

    /** The cluster itself if it already agrees with its factory. */
    public static SystemUnderTest of(SystemUnderTest system, SystemFactory factory) {
        boolean agrees = system.readModes().equals(factory.readModes())
                && system.capabilities().equals(factory.capabilities());
        return agrees ? system : new DeclaredSystem(system, factory);
    }

    @Override
    public List<ReadMode> readModes() {
        return readModes;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public StoreTraits traits() {
        return traits;
    }

    @Override
    public boolean showsReplicas() {
        return super.showsReplicas()
                && ReadMode.withRole(readModes, ReadMode.Role.NODE_LOCAL).isPresent();
    }
}
