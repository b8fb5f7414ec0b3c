package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks the request {@code append}, and repeats one write. A second effect is only a warning, since it may be the store's bug. */
record RepeatCheck(Session session, Observer observer, boolean appends) {
    void run() throws DescriptionMismatchException {
        if (appends) {
            session.require(this::append);
        }
        String key = session.freshKey();
        String value = session.freshValue();
        Request write = new Request.Once(
                appends ? new Request.Append(key, value) : new Request.Write(key, value),
                UUID.randomUUID().toString());
        Exchange first = session.send(session.home(), write);
        String expected = appends ? value : session.freshValue();
        if (!appends) {
            session.write(key, expected);
        }
        Exchange second = session.send(session.home(), write);
        Exchange read = observer.await(key, expected);
        if (!first.isOk() || !second.isOk()) {
            Exchange refused = first.isOk() ? second : first;
            session.warn(Finding.ofRule(
                    "A repeated write must get the response of its first copy. " + Session.advice(refused), refused));
        } else if (read.returned(expected)) {
            session.note("a repeated " + write.f() + " was acknowledged twice, and took effect once");
        } else {
            session.warn(Finding.ofRequest(
                            "A repeated " + write.f()
                                    + " seems to have taken effect twice. Check that the store gets the"
                                    + " request's numbers where it expects them.",
                            second)
                    .shownBy(read));
        }
    }

    private @Nullable Finding append() {
        String key = session.freshKey();
        String expected = "";
        for (String value : List.of(session.freshValue(), session.freshValue())) {
            Exchange append = session.send(session.home(), new Request.Append(key, value));
            if (!append.isOk()) {
                return Finding.ofRule("The append was not acknowledged. " + Session.advice(append), append);
            }
            expected += value;
            Exchange read = observer.await(key, expected);
            if (!read.returned(expected) && observer.seesUpdates()) {
                return Finding.ofRequest(
                                "An append must add its value to the end of the key, without a separator, and create an absent key.",
                                append)
                        .shownBy(read);
            }
        }
        return null;
    }
}
