package dev.minos.system.internal.spi;

import java.time.Duration;

/** A system that may state how long its start takes. */
public interface StartLimit {
    /** Its own limit, or else the usual one. */
    Duration startWithin(Duration usual);

    static Duration of(Object system, Duration usual) {
        return system instanceof StartLimit own ? own.startWithin(usual) : usual;
    }
}
