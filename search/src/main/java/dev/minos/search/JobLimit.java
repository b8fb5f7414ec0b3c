package dev.minos.search;

import dev.minos.scenario.internal.execute.reuse.MachineUse;

/**
 * Decides how many jobs may run, from the processor time and the memory that a job was measured to use. A job is added
 * only while there is room to spare, because it then stays. The class is thread-safe.
 */
final class JobLimit {
    private static final double ROOMY_UTILIZATION = 0.75;
    private static final int MOST_JOBS_OF_A_CORE = 3;
    /** Idle processors do not show what the restarts of a heavy store will need. */
    private static final int CORES_OF_A_HEAVY_JOB = 2;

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

    /** @param opensLightly whether the first episodes need less processor time than later ones */
    JobLimit(int least, int most, boolean opensLightly) {
        this.opensLightly = opensLightly;
        this.least = least;
        this.most = most;
        this.allowed = least;
    }

    /**
     * Takes one sample a second, and returns the number of jobs from now on.
     *
     * @param started the running jobs whose first cluster has started; waiting for them staggers the starts
     */
    synchronized int learn(MachineUse machine, int running, int started, boolean isHeavy) {
        samples = Math.min(samples + 1, MEAN_SECONDS);
        utilization += (machine.utilization() - utilization) / samples;
        utilizationOfAJob += (machine.utilization() / running - utilizationOfAJob) / samples;
        bytesOfAJob = Math.max(bytesOfAJob, machine.usedBytes() / running);
        steadySeconds = started >= allowed ? steadySeconds + 1 : 0;
        double room = ROOMY_UTILIZATION - Math.max(utilization, utilizationOfAJob * allowed);
        int settling = allowed < machine.cores() || !opensLightly ? SETTLING_SECONDS : 2 * MEAN_SECONDS;
        if (room > 0 && steadySeconds >= settling) {
            long inMemory = machine.freeBytes() / (MEMORY_MARGIN * bytesOfAJob);
            long fitting = Math.min((long) Math.ceil(room / utilizationOfAJob), inMemory);
            int affordable = isHeavy ? machine.cores() / CORES_OF_A_HEAVY_JOB : MOST_JOBS_OF_A_CORE * machine.cores();
            int wanted = allowed + (int) Math.min(allowed, fitting);
            allowed = Math.max(allowed, Math.min(wanted, Math.min(most, affordable)));
        }
        return allowed;
    }

    /** Returns whether a job that only waits for its store can give its place to a new one, while so many jobs run. */
    synchronized boolean mayReplace(MachineUse machine, int running) {
        return running < most
                && machine.utilization() < ROOMY_UTILIZATION
                && machine.freeBytes() > MEMORY_MARGIN * bytesOfAJob;
    }

    /** Stops adding jobs, and ends those that were added. Returns false if none could be added before. */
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
