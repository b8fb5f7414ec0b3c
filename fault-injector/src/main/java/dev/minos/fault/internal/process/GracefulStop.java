package dev.minos.fault.internal.process;

import dev.minos.fault.internal.support.Commands;
import java.time.Duration;
import java.util.List;

/**
 * How a node is asked to exit.
 *
 * @param signal one of {@link #SIGNALS}
 * @param within the time until SIGKILL follows
 */
public record GracefulStop(String signal, Duration within) {
    public static final List<String> SIGNALS = List.of("TERM", "INT", "QUIT", "HUP", "USR1", "USR2");
    public static final GracefulStop DEFAULT = new GracefulStop("TERM", Duration.ofSeconds(10));

    /** The key of the fact that names the nodes whose stop needed SIGKILL. */
    public static final String FORCED = "forced stop";

    /** The exit code after SIGKILL. */
    public static final int KILLED = 137;

    private static final String RESET =
            "env --default-signal true 2> /dev/null && exec env --default-signal=\"$0\" \"$@\"; exec \"$@\"";

    public GracefulStop {
        if (!SIGNALS.contains(signal)) {
            throw new IllegalArgumentException("'" + signal + "' is not a stop signal");
        }
    }

    public static GracefulStop bySigterm(Duration within) {
        return new GracefulStop(DEFAULT.signal, within);
    }

    public boolean isSigterm() {
        return signal.equals(DEFAULT.signal);
    }

    /** Lets the signal reach a command: a shell's background jobs ignore SIGINT, and a JVM's children block SIGQUIT. */
    public List<String> around(List<String> command) {
        return isSigterm() ? command : Commands.concat(List.of("/bin/sh", "-c", RESET, signal), command);
    }
}
