package dev.minos.search.generate;

/**
 * What one episode has shown of a store. Times are in milliseconds, and 0 if it has not shown them.
 *
 * @param restart from the restart of a node until it served
 * @param check the time of the episode outside its faults
 * @param election from the loss of a leader until another node led
 * @param wasOverloaded whether an overload of the machine left the episode without a verdict
 */
public record Observation(
        long restart, long check, long election, Failover failover, Pace pace, boolean wasOverloaded) {
    /**
     * @param millis from the loss of a node until the others served without it
     * @param least the time below which earlier stalls were no failovers
     * @param isAbsent whether the store has waited for its leader to return
     */
    public record Failover(long millis, long least, boolean isAbsent) {
        public static final Failover UNSEEN = new Failover(0, 0, false);
        public static final Failover ABSENT = new Failover(0, 0, true);

        public static Failover of(long millis) {
            return new Failover(millis, 0, false);
        }
    }

    /** How the faults and the traffic of the episode suited the store. */
    public enum Pace {
        CHAIN_SUITED,
        /** No write succeeded among the faults of a chain. */
        CHAIN_TOO_FAST,
        TRAFFIC_SUITED,
        /** The time before and after the faults was too short for a verdict. */
        TOO_LITTLE_TRAFFIC,
        /** The timeout of the clients was too short for their writes. */
        TOO_FEW_WRITES
    }

    public Observation withElection(long millis) {
        return new Observation(restart, check, millis, failover, pace, wasOverloaded);
    }

    public Observation withFailover(Failover other) {
        return new Observation(restart, check, election, other, pace, wasOverloaded);
    }

    public Observation withFailover(long millis) {
        return withFailover(new Failover(millis, failover.least, failover.isAbsent));
    }
}
