package dev.minos.drivers.process;

import dev.minos.drivers.message.Lines;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.util.List;

/** A client program gave no usable response. The message completes "The client program". */
final class ProgramException extends IOException {
    private static final long serialVersionUID = 1L;

    enum Kind {
        /** It is still starting, or busy with a request that has timed out. */
        NOT_READY,
        SILENT,
        EXITED,
        /** It cannot be started or breaks the protocol, whatever the store does. */
        BROKEN
    }

    private final Kind kind;
    private final boolean wasSent;
    private final transient List<String> stderr;

    ProgramException(Kind kind, boolean wasSent, String message, List<String> stderr) {
        super(message);
        this.kind = kind;
        this.wasSent = wasSent;
        this.stderr = List.copyOf(stderr);
    }

    Kind kind() {
        return kind;
    }

    /** Whether the program may have seen the request. */
    boolean wasSent() {
        return wasSent;
    }

    /** For a history. */
    String reason() {
        String what = "the client program " + getMessage();
        return switch (kind) {
            case SILENT -> "timeout";
            case NOT_READY -> Sends.withheld(what);
            // A program may exit as it starts because the store is down.
            case EXITED -> wasSent ? what : Sends.notSent(what);
            case BROKEN -> wasSent ? what : Sends.withheld(Sends.ownWait(what));
        };
    }

    /** One line, with the end of stderr. */
    String summary() {
        List<String> last = stderr.subList(Math.max(0, stderr.size() - 3), stderr.size());
        return "the client program " + getMessage()
                + (last.isEmpty()
                        ? ""
                        : "; stderr: "
                                + String.join(
                                        " | ", last.stream().map(String::strip).toList()));
    }

    /** Several lines. */
    String details(String node) {
        return "The client program for " + node + " " + getMessage() + "." + Lines.ofStderr(stderr);
    }
}
