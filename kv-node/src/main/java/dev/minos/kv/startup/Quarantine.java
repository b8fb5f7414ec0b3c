package dev.minos.kv.startup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.raft.Ending;
import dev.minos.kv.support.DurableFiles;
import dev.minos.kv.support.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps the reason why a node stopped as wrong in its data directory. Otherwise a supervisor would restart it, and it would
 * serve until it noticed again. Any thread.
 */
public record Quarantine(Path data, Ending next) implements Ending {
    private static final String NAME = "quarantine";

    /** @throws DataDirectory.UnusableException with the reason, if the node has stopped as wrong */
    public void requireNone() throws DataDirectory.UnusableException, IOException {
        Path file = data.resolve(NAME);
        if (Files.exists(file)) {
            String why = new String(Files.readAllBytes(file), UTF_8).strip();
            throw new DataDirectory.UnusableException(why + ". This directory is refused while " + file + " exists");
        }
    }

    @Override
    public synchronized void wrong(String why) {
        try {
            DurableFiles.replace(data.resolve(NAME), NAME + ".new", (why + "\n").getBytes(UTF_8));
            next.wrong(why);
        } catch (IOException e) {
            next.wrong(why + ". Do not restart it, because this could not be recorded: " + Reasons.ofRootCause(e));
        }
    }

    @Override
    public void broken(String why) {
        next.broken(why);
    }

    @Override
    public void removed() {
        next.removed();
    }
}
