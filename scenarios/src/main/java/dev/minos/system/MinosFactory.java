package dev.minos.system;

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
