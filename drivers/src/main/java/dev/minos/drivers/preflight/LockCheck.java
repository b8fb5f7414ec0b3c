package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks acquire and release. It does not wait for a lock to expire, which takes seconds in some stores. */
record LockCheck(Session session) {
    /** The lock outlasts the check, unless the store takes a number of seconds for milliseconds. */
    private static final Duration TTL = Duration.ofSeconds(30);

    @Nullable
    Finding attempt() {
        String key = session.freshKey();
        Exchange first = acquire(key);
        long token = first.reply().version();
        if (!first.isOk()) {
            return Finding.ofRule("The acquire of a free lock must mean 'ok'. " + Session.advice(first), first);
        }
        if (token < 0) {
            return Finding.ofRule("An acquire must return a fencing token. Check 'version' of the rule.", first);
        }
        session.pause();
        Exchange second = acquire(key);
        if (!second.isMismatch()) {
            return Finding.ofRule(
                    "The acquire of a lock that is held must mean 'mismatch'. Check the condition of the request, the unit"
                            + " of its time to live, and its rules.",
                    first,
                    second);
        }
        Exchange wrong = session.send(session.home(), new Request.Release(key, token + 1));
        Exchange third = acquire(key);
        if (third.isOk()) {
            return Finding.ofRequest(
                            "A release with another token freed the lock. Check how it passes {version}.", first, wrong)
                    .shownBy(third);
        }
        Exchange release = session.send(session.home(), new Request.Release(key, token));
        Exchange next = acquire(key);
        if (!release.isOk() || !next.isOk()) {
            return Finding.ofRule(
                            "A release with the token of the acquire must mean 'ok' and free the lock.", first, release)
                    .shownBy(next);
        }
        session.send(session.home(), new Request.Release(key, next.reply().version()));
        return next.reply().version() > token
                ? null
                : Finding.ofRule(
                        "The tokens of a lock must increase, but "
                                + next.reply().version() + " follows " + token + ". Check 'version' of the rule.",
                        first,
                        next);
    }

    private Exchange acquire(String key) {
        return session.send(session.home(), new Request.Acquire(key, session.freshValue(), TTL));
    }
}
