package dev.minos.kv.startup;

/** How a node's process ends, in the numbers of sysexits(3). */
public enum ExitCode {
    OK(0),
    USAGE(64),
    /** The data directory is foreign, newer, in use, corrupt, outdated or gone. */
    DATA(65),
    /** An address is taken or does not resolve, or the cluster did not take this node in. */
    UNAVAILABLE(69),
    /** The node could not start or go on: a full disk, a bug. */
    BROKEN(70),
    /** Asked to stop by a signal: 128 + SIGTERM, as shells say it. */
    TERMINATED(143);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
