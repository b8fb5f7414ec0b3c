package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks the write, and each read mode on a written, a missing and an overwritten key. Belongs to one thread. */
final class ReadWriteCheck {
    private static final Duration STRONG_PATIENCE = Duration.ofSeconds(6);
    private static final Duration WEAK_PATIENCE = Duration.ofSeconds(10);
    private static final Duration STARTUP_PATIENCE = Duration.ofSeconds(30);
    private static final Duration OVERWRITE_PATIENCE = Duration.ofSeconds(2);
    private static final Duration MIN_EFFECT_PATIENCE = Duration.ofMillis(500);
    /** A store may drop writes or cache misses, so further keys are written while a mode has returned none. */
    private static final Duration NEXT_WRITE = Duration.ofMillis(700);

    private final Session session;
    /** By mode, the first read that returned what was written. */
    private final Map<String, Sighting> sightings = new LinkedHashMap<>();

    private record Sighting(Exchange read, Duration lag) {}

    private record Written(Exchange write, String value, long nanos) {}

    ReadWriteCheck(Session session) {
        this.session = session;
    }

    Observer run() throws DescriptionMismatchException {
        readBack();
        for (String mode : session.modes()) {
            session.require(() -> missingKey(mode));
        }
        return overwrite(sighting(session.modes().get(0)));
    }

    private Sighting sighting(String mode) {
        return Objects.requireNonNull(sightings.get(mode));
    }

    private void readBack() throws DescriptionMismatchException {
        List<Written> writes = new ArrayList<>(List.of(write()));
        long since = session.now();
        while (true) {
            for (String mode : session.modes()) {
                Exchange miss = sightings.containsKey(mode) ? null : search(mode, writes);
                if (miss != null && session.hasPassed(since, patience(mode, miss))) {
                    throw Session.mismatch(notReadBack(writes.get(0), miss));
                }
            }
            if (sightings.size() == session.modes().size()) {
                return;
            }
            session.pause();
            if (session.hasPassed(writes.get(writes.size() - 1).nanos(), NEXT_WRITE)) {
                writes.add(write());
            }
        }
    }

    private Written write() throws DescriptionMismatchException {
        String value = session.freshValue();
        return new Written(session.write(session.freshKey(), value), value, session.now());
    }

    /** Null if a read in this mode returned a written value; otherwise the read of the first key at its node. */
    private @Nullable Exchange search(String mode, List<Written> writes) {
        Exchange first = null;
        List<String> nodes = writes.size() < 3 ? List.of(session.home()) : session.nodes();
        for (String node : nodes) {
            for (Written written : writes) {
                Exchange read = session.send(
                        node, new Request.Read(written.write().request().key(), mode));
                if (read.returned(written.value())) {
                    sightings.put(mode, new Sighting(read, Duration.ofNanos(session.now() - written.nanos())));
                    return null;
                }
                first = first == null ? read : first;
                if (!read.response().arrived()) {
                    break;
                }
            }
        }
        return first;
    }

    private Duration patience(String mode, Exchange miss) {
        if (miss.isTransient()) {
            return STARTUP_PATIENCE;
        }
        // Only "absent" can be lag; any other response to a key that was written once stays wrong.
        if (!miss.returned(null)) {
            return Duration.ofSeconds(3);
        }
        return session.isStrongest(mode) ? STRONG_PATIENCE : WEAK_PATIENCE;
    }

    private static Finding notReadBack(Written written, Exchange read) {
        String start = "The " + read.name() + " never returned the value " + Exchange.quoted(written.value())
                + " that was written. ";
        if (read.returned(null)) {
            return Finding.ofRequest(
                    start + "It finds no key: check the paths, bodies and rules of both requests.",
                    written.write(),
                    read);
        }
        if (read.response().status() > 0
                && (read.returned(written.value() + "\n") || read.returned(written.value() + "\r\n"))) {
            return Finding.ofRule(start + "A line break follows it: give the rule 'encoding: line'.", read);
        }
        return Finding.ofRule(
                start
                        + (read.means("ok")
                                ? "Check 'value' and 'encoding' of the rule, and the body of the write."
                                : Session.advice(read)),
                written.write(),
                read);
    }

    private @Nullable Finding missingKey(String mode) {
        Exchange read = session.send(sighting(mode).read().node(), new Request.Read(Session.MISSING_KEY, mode));
        return read.returned(null)
                ? null
                : Finding.ofRule(
                        "The " + read.name() + " of a key that was never written must mean 'absent'. Add a rule with"
                                + " 'means: absent' for this response, before any other rule that matches it.",
                        read);
    }

    private Observer overwrite(Sighting sighting) throws DescriptionMismatchException {
        Request.Read request = (Request.Read) sighting.read().request();
        String node = sighting.read().node();
        String old = sighting.read().reply().value();
        String value = session.freshValue();
        Exchange write = session.write(request.key(), value);
        long since = session.now();
        Exchange read = session.await(
                node, request, OVERWRITE_PATIENCE.plus(sighting.lag().multipliedBy(2)), one -> one.returned(value));
        boolean seesUpdates = read.returned(value);
        Duration lag = seesUpdates ? Duration.ofNanos(session.now() - since) : Duration.ZERO;
        Duration patience = MIN_EFFECT_PATIENCE.plus(lag.plus(sighting.lag()).multipliedBy(2));
        Observer observer = new Observer(session, node, request.mode(), patience, seesUpdates);
        if (read.returned(old)) {
            session.warn(Finding.ofRequest("An overwritten key still has its old value.", read, write));
        } else if (!seesUpdates) {
            session.require(() -> replaces(observer));
        }
        return observer;
    }

    /** A write that appends, for example, leaves a value that was never written. */
    private @Nullable Finding replaces(Observer observer) throws DescriptionMismatchException {
        String old = session.freshValue();
        String key = observer.keyWith(old);
        if (key == null) {
            return null;
        }
        String value = session.freshValue();
        Exchange write = session.write(key, value);
        Exchange read = observer.await(key, value);
        return read.returned(value) || read.returned(old)
                ? null
                : Finding.ofRequest(
                                "A write must replace the value. After " + Exchange.quoted(old) + " and "
                                        + Exchange.quoted(value) + " were written, the key has neither.",
                                write)
                        .shownBy(read);
    }
}
