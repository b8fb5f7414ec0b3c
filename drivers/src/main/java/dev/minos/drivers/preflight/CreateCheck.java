package dev.minos.drivers.preflight;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import org.jspecify.annotations.Nullable;

/** Checks the creation of a missing key and of one that exists. */
record CreateCheck(Session session, Observer observer) {

    @Nullable
    Finding attempt() {
        String key = session.freshKey();
        String value = session.freshValue();
        Exchange create = session.send(session.home(), new Request.Cas(key, null, value));
        if (!create.isOk()) {
            return Finding.ofRule("The creation of a missing key must mean 'ok'. " + Session.advice(create), create);
        }
        Exchange read = observer.await(key, value);
        if (!read.returned(value)) {
            return Finding.ofRequest(
                            "The creation was classified as ok, but the key does not have the value "
                                    + Exchange.quoted(value) + ". Check the request and its rules.",
                            create)
                    .shownBy(read);
        }
        Exchange again = session.send(session.home(), new Request.Cas(key, null, session.freshValue()));
        if (!again.isMismatch()) {
            return Finding.ofRule(
                    "The creation of a key that exists must mean 'mismatch'. Check the condition of the request, and its rules.",
                    create,
                    again);
        }
        Reply.Actual actual = again.reply().refusal();
        return actual == null || value.equals(actual.value())
                ? null
                : Finding.ofRule(
                        "The key had the value " + Exchange.quoted(value)
                                + ", but the rule takes the current value to be " + Exchange.quoted(actual.value())
                                + ". Check its 'value' and 'encoding'.",
                        again);
    }
}
