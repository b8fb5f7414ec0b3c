package dev.minos.drivers.preflight;

import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Checks that a watch starts after its cursor, keeps to its prefix, and reports what the writes acknowledged. */
record WatchCheck(Session session, ProbeTarget target) {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Nullable
    Finding attempt() throws DescriptionMismatchException {
        String stem = session.freshKey();
        String prefix = stem + ".";
        Exchange first = session.write(prefix + "a", session.freshValue());
        if (first.reply().version() < 0) {
            return Finding.ofRule(
                    "A watch is checked against the versions of writes. Add 'version' to the rule.", first);
        }
        List<Exchange> changes = new ArrayList<>(List.of(session.write(prefix + "b", session.freshValue())));
        session.write(stem + "x", session.freshValue());
        if (target.has(Capability.DELETE)) {
            changes.add(session.send(session.home(), new Request.Delete(prefix + "a")));
        }
        changes.add(session.write(prefix + "b", session.freshValue()));
        String cursor = Long.toString(first.reply().version());
        try (EventStream stream = target.watch(session.home(), prefix, cursor, PATIENCE)) {
            for (Exchange change : changes) {
                String mistake = mistake(stream, change);
                if (mistake != null) {
                    return finding(mistake, change, stream instanceof Traced traced ? traced.latest() : null);
                }
            }
            if (stream instanceof Traced traced && traced.latest() != null) {
                session.report(Objects.requireNonNull(traced.latest()));
            }
            return null;
        } catch (IOException e) {
            return finding("could not be opened: " + Excerpt.of(String.valueOf(e.getMessage())), first, null);
        }
    }

    private static Finding finding(String mistake, Exchange change, @Nullable Exchange watch) {
        String sentence = "The watch " + mistake + ". Check its start, its bounds, its rules and 'items'.";
        return watch == null ? Finding.ofRequest(sentence, change) : Finding.ofRequest(sentence, change, watch);
    }

    private static @Nullable String mistake(EventStream stream, Exchange change) {
        String value = change.request() instanceof Request.Write write ? write.value() : null;
        long version = change.reply().version();
        String expected =
                text(value == null ? "delete" : "put", change.request().key(), value);
        EventStream.Told told;
        try {
            told = nextEvent(stream);
        } catch (IOException e) {
            return "ended before the " + expected + ": " + Excerpt.of(String.valueOf(e.getMessage()));
        }
        if (told == null) {
            return "did not deliver the " + expected;
        }
        String actual = text(String.valueOf(told.kind()), told.key(), told.value());
        if (!actual.equals(expected)) {
            return "delivered the " + actual + " in place of the " + expected;
        }
        return version < 0 || version == told.version()
                ? null
                : "delivered the " + actual + " at version " + told.version() + ", not at version " + version;
    }

    private static EventStream.@Nullable Told nextEvent(EventStream stream) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try {
            for (long left = PATIENCE.toNanos(); left > 0; left = deadline - System.nanoTime()) {
                EventStream.Told told = stream.next(Duration.ofNanos(left));
                if (told == null || told.kind() != null) {
                    return told;
                }
            }
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    private static String text(String kind, String key, @Nullable String value) {
        return kind + " of " + Excerpt.of(key) + (value == null ? "" : " = " + Exchange.quoted(value));
    }
}
