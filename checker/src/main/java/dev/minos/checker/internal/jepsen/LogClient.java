package dev.minos.checker.internal.jepsen;

import dev.minos.checker.internal.jepsen.KeyLog.Sighting;
import dev.minos.checker.internal.jepsen.LogFindings.Kind;
import dev.minos.history.History;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rules for the order of one process's sends and polls. It gets them in that order. One thread. */
final class LogClient {
    private final History history;
    private final LogFindings findings;

    /** By key: the last send, and the end of the last poll. */
    private final Map<String, Sighting> sent = new HashMap<>();

    private final Map<String, Sighting> polled = new HashMap<>();

    private boolean isSubscribed;

    LogClient(History history, LogFindings findings) {
        this.history = history;
        this.findings = findings;
    }

    /** The process keeps its place only in the keys that it is assigned. A final assign seeks to the beginning. */
    void assigned(int op, List<String> keys) {
        Set<String> kept = new HashSet<>(keys);
        sent.keySet().retainAll(kept);
        polled.keySet().retainAll(isSubscribed || history.isFinal(op) ? Set.of() : kept);
        isSubscribed = false;
    }

    /** Until the next assign, a rebalance may move the process between any two polls. */
    void subscribed() {
        isSubscribed = true;
    }

    /** @param shown where the message is known to be; only a poll shows that for an indeterminate send */
    void sent(int op, String key, KeyLog log, Sighting shown) {
        Sighting now = new Sighting(op, shown.offset(), shown.message());
        Sighting before = sent.put(key, now);
        if (before != null && now.offset() <= before.offset()) {
            findings.add(Kind.NONMONOTONIC_SEND, key, op, (proof, subject) -> {
                log.show(proof, before, now, shown);
                return "the sends of one client to " + subject + " did not advance: " + log.clause(before)
                        + ", and then " + log.clause(now)
                        + (shown.op() == op ? "" : ", as " + Proof.name(history, shown.op()) + " shows");
            });
        }
    }

    /**
     * As in Maelstrom, a poll is compared with the previous one that listed the key, and not if that list was empty.
     *
     * @param asked the offset that the poll asked for, if the history has it
     */
    void polled(int op, String key, KeyLog log, List<LogOperation.Entry> entries, @Nullable Long asked) {
        Sighting before = polled.remove(key);
        for (LogOperation.Entry entry : entries) {
            Sighting now = new Sighting(op, entry.offset(), entry.message());
            if (before != null) {
                follow(key, log, before, now);
            } else if (asked != null) {
                start(key, log, asked, now);
            }
            before = now;
            polled.put(key, now);
        }
    }

    private void follow(String key, KeyLog log, Sighting before, Sighting now) {
        Sighting next = log.from(before.offset() + 1);
        if (isSubscribed && before.op() != now.op()) {
            if (next == null || next.offset() != now.offset()) {
                findings.warn(
                        "unchecked-poll-jump",
                        () -> "the model kafka cannot check the order of polls after a subscribe, because a rebalance"
                                + " may move the consumer: in " + LogFindings.key(key) + ", " + log.clause(before)
                                + ", and next " + log.clause(now));
            }
            return;
        }
        if (now.offset() <= before.offset()) {
            findings.add(
                    Kind.NONMONOTONIC_POLL,
                    key,
                    now.op(),
                    (proof, subject) -> "the polls of one client did not advance in " + subject + ": "
                            + steps(proof, log, before, now));
            return;
        }

        if (next != null && next.offset() < now.offset()) {
            findings.add(Kind.POLL_SKIP, key, now.op(), (proof, subject) -> {
                String steps = steps(proof, log, before, now);
                log.show(proof, next);
                return "a client skipped a message of " + subject + ": " + steps + ", but " + log.clause(next);
            });
        }
    }

    private static String steps(Proof proof, KeyLog log, Sighting before, Sighting now) {
        if (before.op() == now.op()) {
            proof.with(now.op(), "returned " + before.place() + ", and next " + now.place());
            return log.clause(before) + ", and next " + now.place();
        }
        log.show(proof, before, now);
        return log.clause(before) + ", and next " + log.clause(now);
    }

    private void start(String key, KeyLog log, long asked, Sighting first) {
        Sighting due = log.from(asked);
        if (due == null || due.offset() != first.offset()) {
            findings.tolerate(
                    "wrong-poll-start",
                    () -> Proof.name(history, first.op()) + " asked for " + LogFindings.key(key) + " from offset "
                            + asked + " and began with offset " + first.offset()
                            + (due == null || first.offset() < asked ? "" : ", but " + log.clause(due)));
        }
    }
}
