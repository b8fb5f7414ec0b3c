package dev.minos.testbed.minos;

import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Rig;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Declares Minos' own nodes, as any other class declares its store: {@code --system minos}. */
public final class MinosFactory implements SystemFactory {
    @Override
    public List<ReadMode> readModes() {
        return ReadMode.STANDARD;
    }

    @Override
    public Set<Capability> capabilities() {
        return Capability.STANDARD;
    }

    @Override
    public SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        return new MinosSystem(nodes, directory, nodeOptions, seed, rig);
    }
}
