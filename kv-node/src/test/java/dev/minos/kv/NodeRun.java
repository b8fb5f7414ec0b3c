package dev.minos.kv;

/** A node from one start to its exit: a {@link NodeProcess} or an {@link EmbeddedNode}. */
public interface NodeRun {
    /** Begins the shutdown that SIGTERM asks for, and does not wait for it. */
    void terminate();

    boolean isAlive();

    /** Valid after the exit. */
    int exitCode();

    /** Why it exited, if it failed. A process also has its log here. */
    String output();
}
