package dev.minos.fault.internal.life;

import java.time.Duration;

/** Tells how much of a wait the nodes could use. A store must not be charged for the time that an overloaded machine lost. */
public interface UsableTime {
    UsableTime ALL = time -> time;

    /** A wait lasts at most so many times its patience, however slow the machine is. */
    int MOST_STRETCH = 3;

    Duration ofLast(Duration time);

    /** What is left of a wait that has lasted so long; zero or less if it is over. */
    default Duration left(Duration waited, Duration patience) {
        if (waited.compareTo(patience) < 0) {
            return patience.minus(waited);
        }
        Duration atMost = patience.multipliedBy(MOST_STRETCH).minus(waited);
        Duration owed = patience.minus(ofLast(waited));
        return owed.compareTo(atMost) < 0 ? owed : atMost;
    }
}
