package dev.minos.scenario.internal.generate;

import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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

    /** A time that was observed. The last five are conditions: 1 if they held, and 0 if not. */
    public enum Measure {
        START,
        START_CPU,
        RESTART,
        CHECK,
        FAILOVER,
        /** Earlier stalls below this time were no failovers. */
        LEAST_FAILOVER,
        TIMEOUT,
        ELECTION,
        CHAIN_TOO_FAST,
        TOO_LITTLE_TRAFFIC,
        TOO_FEW_WRITES,
        OVERLOADED,
        NO_FAILOVER
    }

    public static StoreProfile assumed(long failover, long restart, long margin) {
        List<Long> stalls = failover == 0 ? List.of() : List.of(failover);
        return new StoreProfile(2 * restart, 0, 0, 0, stalls, 0, 0, 0, margin, 0, 1, true);
    }

    /** Returns the profile after these observations. Nothing else changes a profile. */
    public StoreProfile after(Map<Measure, Long> seen) {
        long newTimeout = seen.getOrDefault(Measure.TIMEOUT, timeout);
        List<Long> latest = new ArrayList<>(stalls);
        latest.removeIf(stall -> newTimeout != timeout || stall < seen.getOrDefault(Measure.LEAST_FAILOVER, 0L));
        Optional.ofNullable(seen.get(Measure.FAILOVER)).ifPresent(latest::add);
        long moreSlack = Math.min(Millis.MOST_SLACK, leaderless + 2 * slack);
        long moreMargin = Math.min(Millis.MOST_MARGIN, 2 * margin);
        long lessMargin = Math.max(Millis.LEAST_MARGIN, margin * 4 / 5);
        long morePatience = Math.min(4 * Millis.PATIENT_CLIENT, Math.max(Millis.PATIENT_CLIENT, 2 * clientTimeout));
        return new StoreProfile(
                seen.getOrDefault(Measure.START, start),
                seen.getOrDefault(Measure.START_CPU, startCpu),
                mean(nodeStart, seen.get(Measure.RESTART)),
                mean(check, seen.get(Measure.CHECK)),
                List.copyOf(latest.subList(Math.max(0, latest.size() - SAMPLES), latest.size())),
                newTimeout,
                mean(newTimeout == timeout ? leaderless : 0, seen.get(Measure.ELECTION)),
                newTimeout == timeout ? adapt(seen.get(Measure.CHAIN_TOO_FAST), slack, moreSlack, slack * 3 / 4) : 0,
                adapt(seen.get(Measure.TOO_LITTLE_TRAFFIC), margin, moreMargin, lessMargin),
                adapt(seen.get(Measure.TOO_FEW_WRITES), clientTimeout, morePatience, clientTimeout * 9 / 10),
                adapt(seen.get(Measure.OVERLOADED), load, Math.max(Share.LEAST_LOAD, load / 2), (1 + 3 * load) / 4),
                adapt(seen.get(Measure.NO_FAILOVER), failsOver, false, failsOver));
    }

    /** One outlier raises this moving mean by at most a half. */
    private static long mean(long old, @Nullable Long seen) {
        return seen == null || seen == 0 ? old : old == 0 ? seen : (Math.min(seen, 2 * old) + old) / 2;
    }

    private static <T> T adapt(@Nullable Long condition, T unobserved, T held, T otherwise) {
        return condition == null ? unobserved : condition > 0 ? held : otherwise;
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

    /** So many requests per second leave the nodes the processor time that they need to restart. */
    public int rate() {
        double spare = Math.max(1, (double) Millis.START_CPU_AT_LEAST_RATE / Math.max(1, startCpu));
        return (int) (load
                * spare
                * Share.LEAST_RATE_PER_PROCESSOR
                * Runtime.getRuntime().availableProcessors());
    }
}
