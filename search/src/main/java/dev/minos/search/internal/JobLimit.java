package dev.minos.search.internal;

import dev.minos.scenario.Saturation;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.reuse.MachineUse;
import java.time.Duration;

/**
 * Decides how many jobs may run, from the processor time and the memory that a job was measured to use. Jobs end again
 * on a saturated machine, since late threads miss the moments that faults aim at. Safe for use by many threads.
 */
final class JobLimit {
    private static final double ROOMY_UTILIZATION = 0.75;
    private static final double CROWDED_UTILIZATION = 0.95;
    private static final double CROWDED_DELAY_MILLIS = 4;
    private static final int MOST_JOBS_OF_A_CORE = 3;

    /** The mean covers about so many seconds, so that it includes starts and restarts. */
    private static final int MEAN_SECONDS = 12;

    /** A change shows in so many seconds. Jobs beyond the cores wait for two means if the opening is light. */
    private static final int SETTLING_SECONDS = 3;

    /** A cluster grows, and a node that the kernel kills for lack of memory would look like a crash. */
    private static final int MEMORY_MARGIN = 3;

    private final int least;
    private final boolean opensLightly;
    private int most;
    private int allowed;
    private int samples;
    private int steadySeconds;
    private double utilization;
    private double utilizationOfAJob;
    private long bytesOfAJob = 1;
    private long cpuMillisOfAStart = 1;
    private int restarting = Integer.MAX_VALUE;
    private int affordable = Integer.MAX_VALUE;

    /** @param opensLightly whether the first episodes need less processor time than later ones */
    JobLimit(int least, int most, boolean opensLightly) {
        this.opensLightly = opensLightly;
        this.least = least;
        this.most = most;
        this.allowed = least;
    }

    /**
     * Learns how many jobs can restart their clusters at once. The processors are idle while clusters wait for a timeout,
     * so their utilization does not show what a restart will need. Further jobs, up to one for each core, are admitted only
     * if there is work for them that keeps the nodes up.
     *
     * @param profile a store that takes longer to miss a node also bears a longer delay
     */
    synchronized void learnRestart(int cores, StoreProfile profile, boolean hasLightWork) {
        cpuMillisOfAStart = Math.max(cpuMillisOfAStart, profile.startCpu());
        long available = cores * Math.max(Millis.SIMULTANEOUS_RESTARTS, profile.failover());
        restarting = (int) Math.max(1, available / cpuMillisOfAStart);
        affordable = Math.max(least, Math.max(restarting, hasLightWork ? cores : 1));
        allowed = Math.min(allowed, affordable);
    }

    /** Returns whether the job with this index, from 0, may run episodes that restart many nodes. */
    synchronized boolean mayRestart(int job) {
        return job < restarting;
    }

    /**
     * Takes one sample a second, and returns the number of jobs from now on.
     *
     * @param started the running jobs whose first cluster has started; waiting for them staggers the starts
     */
    synchronized int learn(MachineUse machine, int running, int started) {
        samples = Math.min(samples + 1, MEAN_SECONDS);
        utilization += (machine.utilization() - utilization) / samples;
        utilizationOfAJob += (machine.utilization() / running - utilizationOfAJob) / samples;
        bytesOfAJob = Math.max(bytesOfAJob, machine.usedBytes() / running);
        steadySeconds = started >= allowed ? steadySeconds + 1 : Math.min(0, steadySeconds);
        double room = ROOMY_UTILIZATION - Math.max(utilization, utilizationOfAJob * allowed);
        if (steadySeconds < SETTLING_SECONDS) {
            return allowed;
        }
        if (utilization >= CROWDED_UTILIZATION || machine.freeBytes() < bytesOfAJob) {
            retireOne();
        } else if (room > 0 && (allowed < machine.cores() || !opensLightly || steadySeconds >= 2 * MEAN_SECONDS)) {
            long inMemory = machine.freeBytes() / (MEMORY_MARGIN * bytesOfAJob);
            long fitting = Math.min((long) Math.ceil(room / utilizationOfAJob), inMemory);
            int wanted = Math.min(affordable, allowed + (int) Math.min(allowed, fitting));
            allowed = Math.max(least, Math.min(wanted, Math.min(most, MOST_JOBS_OF_A_CORE * machine.cores())));
        }
        return allowed;
    }

    /**
     * Returns whether a job gives its place to a new one, because its final checks only wait. They must have outlasted the
     * usual ones by more than the new job's start costs.
     *
     * @param replaced so many jobs are still waiting like that
     */
    synchronized boolean mayReplace(Duration checking, StoreProfile profile, MachineUse machine, int replaced) {
        return checking.toMillis() > profile.check() + Math.max(Millis.LEAST_IDLE_WAIT, profile.start())
                && replaced < Math.min(allowed, most - allowed)
                && machine.utilization() < ROOMY_UTILIZATION
                && machine.freeBytes() > MEMORY_MARGIN * bytesOfAJob;
    }

    /** Late threads show a CPU quota, and programs outside a container, which the utilization may miss. */
    synchronized void learn(Saturation ofEpisode) {
        if (ofEpisode.schedulingDelayMillis() >= CROWDED_DELAY_MILLIS && steadySeconds >= SETTLING_SECONDS) {
            retireOne();
        }
    }

    private void retireOne() {
        steadySeconds = allowed > least ? -MEAN_SECONDS : 0;
        allowed = Math.max(least, allowed - 1);
    }

    /** No job is added any more, and those that were added end. Returns false if none could be added before. */
    synchronized boolean giveUp() {
        boolean hadMore = most > least;
        most = least;
        allowed = least;
        return hadMore;
    }

    synchronized int allowed() {
        return allowed;
    }
}
