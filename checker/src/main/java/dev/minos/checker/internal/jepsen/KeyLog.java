package dev.minos.checker.internal.jepsen;

import static dev.minos.checker.internal.invariant.Tally.text;

import dev.minos.checker.internal.jepsen.LogFindings.Kind;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the responses show of one key's log, and the rules that hold whichever client got them. One thread. */
final class KeyLog {
    /** The response to {@code op} had this message at this offset. */
    record Sighting(int op, long offset, @Nullable Object message) {
        String place() {
            return "message " + text(message) + " at offset " + offset;
        }
    }

    /** What is known of one message. Of several sightings, the one that ended first is kept. */
    private static final class Message {
        int send = -1;

        @Nullable
        Sighting seen;

        @Nullable
        Sighting polled;
    }

    private final History history;
    private final LogFindings findings;
    private final String key;
    private final Map<@Nullable Object, Message> messages = new LinkedHashMap<>();

    /** The sighting that ended first. */
    private final NavigableMap<Long, Sighting> byOffset = new TreeMap<>();

    KeyLog(History history, LogFindings findings, String key) {
        this.history = history;
        this.findings = findings;
        this.key = key;
    }

    void sent(int op, @Nullable Object message) {
        known(message).send = op;
    }

    private Message known(@Nullable Object message) {
        return messages.computeIfAbsent(message, unused -> new Message());
    }

    /** Call it in the order of completion. */
    void saw(Sighting now) {
        Sighting sameOffset = byOffset.putIfAbsent(now.offset, now);
        if (sameOffset != null && !Objects.equals(sameOffset.message, now.message)) {
            conflict(Kind.INCONSISTENT_OFFSETS, sameOffset, now, "two messages at one offset");
        }
        Message message = known(now.message);
        if (message.seen == null) {
            message.seen = now;
        } else if (message.seen.offset != now.offset) {
            conflict(Kind.DUPLICATE_MESSAGE, message.seen, now, "one message at two offsets");
        }
        if (message.polled == null && history.f(now.op).equals(LogOperation.POLL)) {
            message.polled = now;
        }
    }

    private void conflict(Kind kind, Sighting before, Sighting now, String what) {
        findings.add(kind, key, now.op, (proof, subject) -> {
            if (before.op == now.op) {
                proof.with(now.op, fact(before) + " and " + now.place());
            }
            show(proof, before, now);
            return subject + " has " + what + ": " + clause(before) + ", and " + clause(now);
        });
    }

    /** The first known message at this offset or after it. */
    @Nullable
    Sighting from(long offset) {
        Map.Entry<Long, Sighting> next = byOffset.ceilingEntry(offset);
        return next == null ? null : next.getValue();
    }

    @Nullable
    Sighting of(@Nullable Object message) {
        return known(message).seen;
    }

    /** A polled message needs a send that did not fail and began before the poll ended. */
    void checkPolled() {
        for (Message message : messages.values()) {
            Sighting poll = message.polled;
            int send = message.send;
            if (poll == null) {
                continue;
            }
            if (send < 0) {
                findings.add(Kind.UNEXPECTED_MESSAGE, key, poll.op, (proof, subject) -> {
                    show(proof, poll);
                    return "in " + subject + ", " + clause(poll) + ", but no client sent that message to this key";
                });
            } else if (history.outcome(send) == Outcome.FAIL) {
                wrongSend(Kind.ABORTED_READ, poll, send, "definitely failed");
            } else if (history.completed(poll.op) < history.invoked(send)) {
                wrongSend(Kind.FUTURE_READ, poll, send, "began after the poll had ended");
            }
        }
    }

    private void wrongSend(Kind kind, Sighting poll, int send, String what) {
        findings.add(kind, key, poll.op, (proof, subject) -> {
            show(proof.with(send, "the only send of message " + text(poll.message) + "; " + what), poll);
            return "in " + subject + ", " + clause(poll) + ", but its only send, " + Proof.name(history, send) + ", "
                    + what;
        });
    }

    /**
     * An acknowledged message must be polled.
     *
     * @param lastPoll the last final poll to begin that may have asked for this key, with any outcome; -1 if there is none
     * @return how many messages are missing only because no such poll began after their acknowledgement
     */
    int checkAcknowledged(int lastPoll) {
        Sighting highest = messages.values().stream()
                .map(message -> message.polled)
                .filter(Objects::nonNull)
                .reduce((a, b) -> b.offset > a.offset ? b : a)
                .orElse(null);
        int untested = 0;
        for (Message message : messages.values()) {
            int op = message.send;
            if (op < 0 || history.outcome(op) != Outcome.OK || message.polled != null) {
                continue;
            }
            Sighting acknowledged = Objects.requireNonNull(message.seen);
            if (highest != null && highest.offset > acknowledged.offset) {
                findings.add(Kind.LOST_MESSAGE, key, op, (proof, subject) -> {
                    show(proof, acknowledged, highest);
                    return neverPolled(subject, acknowledged) + ", although " + clause(highest);
                });
            } else if (lastPoll >= 0 && history.invoked(lastPoll) > history.completed(op)) {
                findings.add(Kind.UNSEEN_MESSAGE, key, op, (proof, subject) -> unseen(proof, acknowledged, lastPoll));
            } else {
                untested++;
            }
        }
        return untested;
    }

    private String unseen(Proof proof, Sighting acknowledged, int lastPoll) {
        String end = history.outcome(lastPoll) == Outcome.OK
                ? "did not return it"
                : "did not succeed" + (history.error(lastPoll) == null ? "" : ": " + history.error(lastPoll));
        show(proof.with(lastPoll, "a poll that could have returned it; " + end), acknowledged);
        return neverPolled(LogFindings.key(key), acknowledged) + ". One that could have, "
                + Proof.name(history, lastPoll) + ", began afterwards and " + end;
    }

    private String neverPolled(String subject, Sighting acknowledged) {
        return "in " + subject + ", " + clause(acknowledged) + ", but no poll returned it";
    }

    void show(Proof proof, Sighting... sightings) {
        for (Sighting sighting : sightings) {
            proof.with(sighting.op, fact(sighting));
        }
    }

    /** "the poll by process 1 (#12) returned message 3 at offset 2". */
    String clause(Sighting sighting) {
        return Proof.name(history, sighting.op) + " " + fact(sighting);
    }

    private String fact(Sighting sighting) {
        return (history.f(sighting.op).equals(LogOperation.POLL) ? "returned " : "stored ") + sighting.place();
    }
}
