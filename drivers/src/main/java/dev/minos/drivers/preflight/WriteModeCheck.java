package dev.minos.drivers.preflight;

import dev.minos.system.Request;
import dev.minos.system.internal.spi.WriteModes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Checks that a write in a write mode stores its value. If it did not, a run would count every such write as lost. */
record WriteModeCheck(Session session, Observer observer, String mode) {
    /** A weak mode may acknowledge a write long before it applies it. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    @Nullable
    Finding attempt() {
        String key = session.freshKey();
        String value = session.freshValue();
        Exchange write = session.send(session.home(), new WriteModes.Write(key, value, mode));
        String start = "A write in the mode '" + mode + "' ";
        if (!write.isOk()) {
            return Finding.ofRule(start + "was not acknowledged. " + Session.advice(write), write);
        }
        Exchange read = session.await(
                observer.node(),
                new Request.Read(key, observer.mode()),
                PATIENCE.plus(observer.patience()),
                one -> one.returned(value));
        return read.returned(value)
                ? null
                : Finding.ofRequest(
                                start + "was acknowledged, but the key does not have the value "
                                        + Exchange.quoted(value) + ". Check what the mode changes.",
                                write)
                        .shownBy(read);
    }
}
