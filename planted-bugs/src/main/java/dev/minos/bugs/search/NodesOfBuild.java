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
 * the real bugs of a release. The property {@code minos.node.archive} must name that tree's class archive.
 */
public final class NodesOfBuild extends StandardNodes {
    @Override
    public SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        String tree = System.getProperty("minos.build");
        if (tree == null) {
            throw new IOException("Name a built source tree of Minos with -Dminos.build=DIRECTORY.");
        }
        Build build = new Build(Build.at(tree).classPath(), Build.own().archive(), List.of());
        return new MinosSystem(nodes, directory, nodeOptions, seed, rig, build);
    }
}
