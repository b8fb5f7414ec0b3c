package dev.minos.drivers.external;

import dev.minos.drivers.driver.Fields;
import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs a command that undoes a fault unless it is dismissed first, however the JVM ends. It is a shell in a session of its
 * own that reads a pipe from the JVM, and gets the command as its arguments. Belongs to one thread at a time.
 */
final class Watchdog {
    /** A fault's command that is still running could take effect after it was undone, so it is awaited. */
    private static final String SCRIPT = """
            seconds=$1
            shift
            pid=none
            while read -r line; do
                [ "$line" = dismissed ] && exit
                pid=$line
            done
            sleep 1
            while [ "$seconds" -gt 0 ] && grep -qs '^State:.[^Z]' "/proc/$pid/status"; do
                seconds=$((seconds - 1))
                sleep 1
            done
            exec "$@"
            """;

    private final Command undo;
    private final Process shell;

    Watchdog(Command undo) throws IOException {
        this.undo = undo;
        String seconds = Long.toString(undo.timeout().toSeconds() + 1);
        List<String> script = List.of("/bin/sh", "-c", SCRIPT, "minos-watchdog", seconds);
        shell = new ProcessBuilder(Commands.detached(Fields.concat(script, undo.words())))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** The fault's command runs as this process. */
    void follow(long pid) {
        tell(Long.toString(pid));
    }

    void dismiss() {
        tell("dismissed");
        trigger();
    }

    /** Lets it run the command now. */
    void trigger() {
        try {
            shell.getOutputStream().close();
        } catch (IOException e) {
            // It has exited.
        }
    }

    /** Waits for the command, and kills one that hangs. */
    void await() {
        boolean ignored = Commands.awaitOrKill(shell, undo.timeout().plusSeconds(2), Commands.NEVER);
    }

    private void tell(String line) {
        try {
            OutputStream pipe = shell.getOutputStream();
            pipe.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            pipe.flush();
        } catch (IOException e) {
            // It was killed. Minos still undoes the fault itself.
        }
    }
}
