package dev.minos.scenario;

import dev.minos.fault.Need;
import dev.minos.system.Reply;
import dev.minos.system.SystemUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the clients of one run share. Minos implements it. Safe for use by many threads, except where noted. */
public interface WorkloadRun {
    /** The scenario's workload: keys, groups and timeout, with the read modes under the system's names. */
    Workload workload();

    /** The system under test. Clients normally reach it through their {@link ClientSession}. */
    SystemUnderTest system();

    /** What the run's faults disturb beside processes and links, such as clocks. */
    Set<Need> needs();

    /** Whether the clients have been told to stop. An operation that retries must give up soon afterwards. */
    boolean isStopping();

    /** Whether the user has interrupted the run. Final reads must then end at once. */
    boolean isInterrupted();

    /** How many operations have completed so far. */
    long operations();

    /** Whether the run will search its registers for lost writes, which needs keys that are written only once. */
    boolean checksForLostWrites();

    /** How long the healed cluster has for each final check. */
    Duration settleWithin();

    /**
     * Repeats a final check until it passes or {@link #settleWithin} is over. In a run that has already failed it is
     * made only once. For {@link WorkloadClients#finish}.
     *
     * @param check returns what is wrong, or null if it passes
     * @return the last result of the check
     */
    @Nullable
    String settle(Supplier<@Nullable String> check) throws InterruptedException;

    /**
     * Reads these keys from every node in every read mode of the mix, records the reads, and waits for the replicas to
     * agree on them. For {@link WorkloadClients#finish}.
     *
     * @param result what a reply is recorded as
     * @return the liveness failures
     */
    List<String> readFromEveryNode(List<String> keys, Function<Reply, @Nullable Object> result)
            throws InterruptedException;

    /**
     * Waits until all replicas hold the same keys and values. Does nothing unless the system has range reads and a
     * node-local read mode. For {@link WorkloadClients#finish}.
     *
     * @return the liveness failures
     */
    List<String> compareReplicas() throws InterruptedException;

    /**
     * The liveness failure, for {@link WorkloadClients#finish}, of a request that still fails although every fault is
     * healed. A search groups all such failures as one finding.
     *
     * @param what a clause such as "no node serves a read"
     */
    default String notRecovered(String what) {
        return "after the recovery time, " + what;
    }
}
