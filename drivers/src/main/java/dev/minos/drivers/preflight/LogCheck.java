package dev.minos.drivers.preflight;

import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Logs;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a poll in each mode finds a sent message at the offset that the send returned.
 *
 * @param writeMode null for the file's own send
 */
record LogCheck(
        Session session, List<ReadMode> modes, @Nullable String writeMode) {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final long MESSAGE = 900;

    @Nullable
    Finding attempt() {
        String key = session.freshKey();
        String start = writeMode == null ? "A send " : "A send in the mode '" + writeMode + "' ";
        Exchange send = session.send(session.home(), new Logs.Send(key, MESSAGE, writeMode));
        if (!(send.reply().data() instanceof Long offset)) {
            session.leaveHome();
            return Finding.ofRule(start + "was not acknowledged. " + Session.advice(send), send);
        }
        List<Object> entry = List.of(offset, MESSAGE);
        for (ReadMode mode : modes) {
            Logs.Poll request = new Logs.Poll(key, offset, mode.name());
            Exchange poll = session.await(session.home(), request, PATIENCE, one -> begins(one, entry));
            // If another node returns it, the file is right, and the run judges the store.
            if (!begins(poll, entry)
                    && session.nodes().stream().noneMatch(node -> begins(session.send(node, request), entry))) {
                return Finding.ofRequest(start + "was acknowledged, but a poll does not return " + entry + ".", send)
                        .shownBy(poll);
            }
        }
        return null;
    }

    private static boolean begins(Exchange poll, List<Object> entry) {
        return poll.reply().data() instanceof List<?> entries && entries.indexOf(entry) == 0;
    }
}
