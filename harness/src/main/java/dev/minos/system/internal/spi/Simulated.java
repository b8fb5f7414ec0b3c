package dev.minos.system.internal.spi;

/** A store that tests the testbed. Its verdict must not depend on the machine's speed, so overload excuses nothing. */
public interface Simulated {
    /** Whether the clients must go on after the schedule has ended. */
    default boolean needsTraffic() {
        return false;
    }
}
