package dev.minos.fault.internal.life;

/**
 * One fact about the processes of a node.
 *
 * @param nanos on the clock of {@link System#nanoTime}
 * @param logBytes the size of the node's log; the fact holds for the lines that end beyond it
 * @param number the exit code, or the number that pairs a fault with its healing; otherwise 0
 * @param fault the fault that it concerns; otherwise empty
 */
public record ProcessEvent(Kind kind, long nanos, long logBytes, int number, String fault) {
    public static final int ANY_CODE = -1;

    public enum Kind {
        STARTED,
        /** A graceful stop was requested, with whichever signal. */
        SIGTERM,
        SIGKILL,
        /** The process was asked to exit without a signal, such as by its removal from the cluster. */
        EXIT_REQUESTED,
        EXITED,
        MET_ERROR,
        DAMAGED,
        REPAIRED,
        /** The process is a new member that has not joined yet. */
        JOINING,
        /** The process has exited during a restart, for a reason that the store's description allows. */
        REFUSED,
        /** A fault keeps the process from its peers. */
        CUT_OFF,
        /** No fault keeps it from its peers any more. */
        RECONNECTED,
        FAULT_HERE,
        FAULT_ELSEWHERE,
        HEALED,
        /** The process served a request, or reported that it was ready while it could reach its peers. */
        CAME_UP,
        /** The process acknowledged a write. */
        WROTE,
        /** The process reported that it was ready while the cluster acknowledged writes. */
        FOLLOWED
    }
}
