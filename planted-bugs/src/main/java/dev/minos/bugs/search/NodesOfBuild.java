package dev.minos.bugs.search;

import dev.minos.bugs.client.StandardNodes;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.minos.Build;
import dev.minos.testbed.minos.MinosSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Minos' nodes from the source tree that the property {@code minos.build} names, so that the present search can be measured on
 * the real bugs of a release.
 */
public final class NodesOfBuild extends StandardNodes {
    @Override
    public SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        String tree = System.getProperty("minos.build");
        if (tree == null) {
            throw new IOException("Name a built source tree of Minos with -Dminos.build=DIRECTORY.");
        }
        // The launchers of both trees name the class archive after the JVM.
        Path archive = Path.of(tree, "scenarios", "target")
                .resolve(Build.own().archive().getFileName())
                .toAbsolutePath();
        Build build = new Build(Build.at(tree).classPath(), archive, List.of());
        return new MinosSystem(nodes, directory, nodeOptions, seed, rig, build);
    }
}
