package dev.minos.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node's addresses and directory, which outlast its runs, and how its next run starts. A node is embedded unless a test
 * asks for a process, which costs seconds of processor time. One thread starts it; any may query it.
 */
public final class TestNode {
    /** Runs every node as a process of another build, to show that a test fails there. */
    private static final @Nullable String OTHER_BUILD = System.getProperty("minos.node.classpath");

    public final String id;
    public final String http = address();
    public final String raft = address();
    final String failpoints = address();
    final Path data;

    private boolean isProcess;
    private boolean hasFailpoints;
    private @Nullable String build = OTHER_BUILD;
    private Function<Path, List<String>> jvmFlags = NodeJvm::flags;
    private volatile @Nullable NodeRun run;

    TestNode(String id, Path data) {
        this.id = id;
        this.data = data;
    }

    private static String address() {
        return "127.0.0.1:" + FreePorts.next();
    }

    /** A process of this build, for a test that kills or pauses the node, reads its log or depends on its heap. */
    public void runAsProcess() {
        isProcess = true;
        build = OTHER_BUILD;
    }

    public void runEmbedded() {
        isProcess = false;
        build = OTHER_BUILD;
    }

    /** A process of the build with this class path. */
    public void runBuild(String classPath) {
        build = classPath;
    }

    /** A process with the heap and compiler of {@code minos node}. */
    public void runAsServer() {
        runAsProcess();
        jvmFlags = NodeJvm::servingFlags;
    }

    /** A process, because some failpoints affect the whole JVM. */
    public void runWithFailpoints() {
        runAsProcess();
        hasFailpoints = true;
    }

    void launch(List<String> flags) throws IOException {
        if (isAlive()) {
            throw new IllegalStateException(id + " is still running");
        }
        List<String> arguments = new ArrayList<>(List.of("--id", id, "--http", http, "--raft", raft));
        arguments.addAll(List.of("--data", data.toString()));
        arguments.addAll(flags);
        if (hasFailpoints) {
            arguments.addAll(List.of("--failpoints", failpoints));
        }
        if (isProcess || build != null) {
            NodeClasses classes = build == null ? NodeClasses.OWN : NodeClasses.withoutArchive(build);
            run = new NodeProcess(
                    jvmFlags.apply(classes.archive()), classes.path(), arguments, data.resolveSibling(id + ".log"));
        } else {
            run = EmbeddedNode.launch(id, arguments);
        }
    }

    /** Its current or last run. */
    public NodeRun run() {
        return Objects.requireNonNull(run, id + " was never started");
    }

    /** Fails for an embedded node, so that no test passes on an empty log or mistakes a shutdown for a crash. */
    public NodeProcess process() {
        if (run() instanceof NodeProcess process) {
            return process;
        }
        throw new IllegalStateException(id + " is embedded; call runAsProcess() before it starts");
    }

    boolean isAlive() {
        return run != null && run().isAlive();
    }

    /** Whether it is worth a request. */
    boolean isRunning() {
        return isAlive() && !(run instanceof NodeProcess process && process.isPaused());
    }

    String output() {
        return run == null ? "" : run().output();
    }

    /** Ends its run in the quickest way. An embedded node may take a moment longer. */
    void discard() throws InterruptedException {
        if (run instanceof NodeProcess process) {
            process.kill();
        } else if (run != null) {
            run().terminate();
        }
    }
}
