package dev.minos.drivers.compose;

import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.ssh.SshConnection;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A lasting Bash that reads commands from its input, so that a command costs milliseconds where the engine's {@code exec}
 * would cost tenths of a second. It ends with its input, and so also with a testbed that is killed. Threads take turns.
 */
final class SidecarShell implements AutoCloseable {
    private final String mark = UUID.randomUUID() + " ";
    private final ExecutorService reader = Executors.newSingleThreadExecutor(Threads.named("compose-sidecar"));
    private final Process process;
    private final BufferedReader output;

    /** @param command starts Bash, wherever that runs */
    SidecarShell(List<String> command) throws IOException {
        this.process = Commands.builder(command)
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .redirectErrorStream(true)
                .start();
        this.output = process.inputReader(StandardCharsets.UTF_8);
    }

    /** An interrupt does not end the wait, since faults must still be healed. After an exception the shell is closed. */
    synchronized SshConnection.Output execute(String command, Duration patience) throws IOException {
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append("(eval " + SshConnection.quote(command) + ") </dev/null 2>&1; printf '\\n" + mark
                            + "%d\\n' $?\n")
                    .flush();
        } catch (IOException ended) {
            // Its output says why.
        }
        try {
            if (reader.isShutdown()) {
                throw new IOException("the sidecar has ended");
            }
            return CompletableFuture.supplyAsync(this::answer, reader)
                    .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            close();
            throw e.getCause() instanceof UncheckedIOException failure
                    ? new IOException(failure.getMessage(), failure)
                    : new IOException("the sidecar does not respond", e);
        }
    }

    private SshConnection.Output answer() {
        StringBuilder text = new StringBuilder();
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(mark)) {
                    return new SshConnection.Output(
                            Integer.parseInt(line.substring(mark.length())),
                            text.toString().strip());
                }
                text.append(line).append('\n');
            }
            throw new IOException(("the sidecar has ended: " + text).strip().replace('\n', ' '));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    synchronized boolean isOpen() {
        return !reader.isShutdown() && process.isAlive();
    }

    /** Returns once it has been told to end. */
    @Override
    public synchronized void close() {
        reader.shutdown();
        try {
            process.getOutputStream().close();
        } catch (IOException ended) {
            // Nothing is left to end.
        }
    }

    void awaitEnd() {
        boolean ignored = Commands.awaitOrKill(process, Duration.ofSeconds(10), Commands.NEVER);
    }
}
