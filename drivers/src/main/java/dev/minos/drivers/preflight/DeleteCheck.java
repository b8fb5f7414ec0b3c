package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import org.jspecify.annotations.Nullable;

/** Checks the delete of an existing and of a missing key, and each read mode on a deleted key. */
record DeleteCheck(Session session, Observer observer) {
    void run() throws DescriptionMismatchException {
        session.require(this::existingKey);
        Exchange delete = session.send(session.home(), new Request.Delete(Session.MISSING_KEY));
        if (delete.rule() == null && delete.response().arrived()) {
            session.warn(Finding.ofRule(
                    "No rule matches the delete of a missing key, so such deletes count as indeterminate. Add a rule"
                            + " with 'means: absent'.",
                    delete));
        }
    }

    private @Nullable Finding existingKey() throws DescriptionMismatchException {
        String value = session.freshValue();
        String key = observer.keyWith(value);
        if (key == null) {
            return null;
        }
        Exchange delete = session.send(session.home(), new Request.Delete(key));
        if (!delete.isOk()) {
            return Finding.ofRule("The delete was not acknowledged. " + Session.advice(delete), delete);
        }
        Exchange read = observer.await(key, null);
        if (read.returned(value) && (observer.seesUpdates() || delete.means("absent"))) {
            return Finding.ofRequest(
                            "The delete was classified as ok, but the key still exists. Check its method,"
                                    + " path and body.",
                            delete)
                    .shownBy(read);
        }
        for (String mode : session.modes()) {
            Exchange after = session.send(observer.node(), new Request.Read(key, mode));
            if (!after.returned(null) && !after.returned(value)) {
                return Finding.ofRule(
                        "The " + after.name() + " of a deleted key must mean 'absent'. Check the delete, or add a rule"
                                + " with 'means: absent' for this response.",
                        delete,
                        after);
            }
        }
        return null;
    }
}
