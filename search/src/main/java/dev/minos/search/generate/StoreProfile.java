package dev.minos.search.generate;

import dev.minos.search.generate.Observation.Pace;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.SearchParameters.Share;
import java.util.ArrayList;
import java.util.List;

/**
 * What a search has measured of a store. Times are in milliseconds, and 0 until they have been measured.
 *
 * @param start the time that a cluster takes to start
 * @param startCpu the processor time that its nodes use meanwhile
 * @param nodeStart the time from the restart of a node until it serves
 * @param check the time of an episode outside its faults: the warm-up, the final reads and the verdict
 * @param stalls the latest times from the loss of a node until the others served without it
 * @param timeout the shortened election timeout that the store has borne; 0 for its own
 * @param leaderless the time from the loss of a leader until another node leads, with that timeout
 * @param slack the further time that a new leader needs before it serves
 * @param margin the time with traffic before the first fault, and after the last
 * @param clientTimeout the least timeout with which clients are served
 * @param load the part of the usual request rate that the machine bears
 * @param failsOver false if the store has waited for its leader to return
 */
public record StoreProfile(
        long start,
        long startCpu,
        long nodeStart,
        long check,
        List<Long> stalls,
        long timeout,
        long leaderless,
        long slack,
        long margin,
        long clientTimeout,
        double load,
        boolean failsOver) {
    public static final StoreProfile UNKNOWN = assumed(0, 0, Millis.LEAST_MARGIN);
    private static final int SAMPLES = 7;

    /** @param cpuMillis the processor time that the nodes used meanwhile; 0 if it is unknown */
    public record Start(long millis, long cpuMillis) {}

    public static StoreProfile assumed(long failover, long restart, long margin) {
        List<Long> stalls = failover == 0 ? List.of() : List.of(failover);
        return new StoreProfile(2 * restart, 0, 0, 0, stalls, 0, 0, 0, margin, 0, 1, true);
    }

    /** Returns the profile after a cluster has started. */
    public StoreProfile after(Start seen) {
        return new StoreProfile(
                seen.millis,
                seen.cpuMillis,
                nodeStart,
                check,
                stalls,
                timeout,
                leaderless,
                slack,
                margin,
                clientTimeout,
                load,
                failsOver);
    }

    /** Returns the profile after an episode. */
    public StoreProfile after(Observation seen) {
        Pace pace = seen.pace();
        return new StoreProfile(
                start,
                startCpu,
                mean(nodeStart, seen.restart()),
                mean(check, seen.check()),
                latest(stalls, seen.failover()),
                timeout,
                mean(leaderless, seen.election()),
                slackAfter(pace),
                marginAfter(pace),
                clientTimeoutAfter(pace),
                seen.wasOverloaded() ? Math.max(Share.LEAST_LOAD, load / 2) : (1 + 3 * load) / 4,
                failsOver && !seen.failover().isAbsent());
    }

    /** Returns the profile after a trial of an election timeout. The times that were measured with another no longer hold. */
    public StoreProfile withTimeout(long borne, long election, long failover) {
        boolean isSame = borne == timeout;
        return new StoreProfile(
                start,
                startCpu,
                nodeStart,
                check,
                latest(isSame ? stalls : List.of(), Observation.Failover.of(failover)),
                borne,
                mean(isSame ? leaderless : 0, election),
                isSame ? slack : 0,
                margin,
                clientTimeout,
                load,
                failsOver);
    }

    private static List<Long> latest(List<Long> stalls, Observation.Failover seen) {
        List<Long> all = new ArrayList<>(stalls);
        all.removeIf(stall -> stall < seen.least());
        if (seen.millis() > 0) {
            all.add(seen.millis());
        }
        return List.copyOf(all.subList(Math.max(0, all.size() - SAMPLES), all.size()));
    }

    private long slackAfter(Pace pace) {
        return switch (pace) {
            case CHAIN_TOO_FAST -> Math.min(Millis.MOST_SLACK, leaderless + 2 * slack);
            case CHAIN_SUITED -> slack * 3 / 4;
            default -> slack;
        };
    }

    private long marginAfter(Pace pace) {
        return switch (pace) {
            case TOO_LITTLE_TRAFFIC -> Math.min(Millis.MOST_MARGIN, 2 * margin);
            case TRAFFIC_SUITED -> Math.max(Millis.LEAST_MARGIN, margin * 4 / 5);
            default -> margin;
        };
    }

    private long clientTimeoutAfter(Pace pace) {
        return switch (pace) {
            case TOO_FEW_WRITES ->
                Math.min(4 * Millis.PATIENT_CLIENT, Math.max(Millis.PATIENT_CLIENT, 2 * clientTimeout));
            case TRAFFIC_SUITED, TOO_LITTLE_TRAFFIC -> clientTimeout * 9 / 10;
            default -> clientTimeout;
        };
    }

    /** One outlier raises this moving mean by at most a half. */
    private static long mean(long old, long seen) {
        return seen == 0 ? old : old == 0 ? seen : (Math.min(seen, 2 * old) + old) / 2;
    }

    /** Returns the failover time to assume if only that of an election is known. */
    public static long failoverAfter(long election) {
        return Math.max(Millis.LEAST_FAILOVER, election * 3 / 2);
    }

    public boolean knowsFailover() {
        return !stalls.isEmpty();
    }

    /** The failover time is the lower median of the stalls. */
    public long failover() {
        List<Long> sorted = stalls.stream().sorted().toList();
        return Math.max(clientTimeout, knowsFailover() ? sorted.get((sorted.size() - 1) / 2) : Millis.USUAL_FAILOVER);
    }

    public long election() {
        return leaderless == 0 ? failover() : Math.max(Millis.LEAST_ELECTION, leaderless);
    }

    public long restart() {
        return nodeStart == 0 ? start / 2 : Math.min(nodeStart, start);
    }

    /** The faults of an episode should last this long, to pay for its final check and for the start after a failure. */
    public long faultTime() {
        return check == 0 ? 0 : Math.min(Millis.MOST_FAULT_TIME, Share.FAULTS_PER_CHECK * check + start / 2);
    }

    /** This factor, from 0 to 1, makes a choice rarer as the restarts that it needs get more costly. */
    public double ease() {
        return Math.min(1, Math.pow((double) Millis.FREE_RESTART / Math.max(1, restart()), 2));
    }

    /** This factor lowers the shares of the strategies that crash all nodes, if few of their faults fit into the time. */
    public double crashYield() {
        return Math.max(Decay.STRONG, Math.min(1, Millis.USUAL_RECOVERY / (1.0 + Math.max(restart(), nodeStart))));
    }

    /** Returns whether a few of its clusters can keep the processors busy, as those of JVMs do. */
    public boolean isHeavy() {
        return startCpu >= Millis.START_CPU_AT_LEAST_RATE;
    }

    /** So many requests per second leave the nodes the processor time that they need to restart. */
    public int rate() {
        double spare = Math.max(1, (double) Millis.START_CPU_AT_LEAST_RATE / Math.max(1, startCpu));
        return (int) (load
                * spare
                * Share.LEAST_RATE_PER_PROCESSOR
                * Runtime.getRuntime().availableProcessors());
    }
}
