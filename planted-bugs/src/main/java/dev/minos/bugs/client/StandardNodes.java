package dev.minos.bugs.client;

import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemFactory;
import java.util.List;
import java.util.Set;

/** A system with the read modes and capabilities of Minos' own nodes. */
public abstract class StandardNodes implements SystemFactory {
    @Override
    public List<ReadMode> readModes() {
        return ReadMode.STANDARD;
    }

    @Override
    public Set<Capability> capabilities() {
        return Capability.STANDARD;
    }
}
