package dev.minos.scenario;

import java.util.Locale;

/** Why a run has its {@link Conclusion}: the {@code cause} of {@code verdict.json}. */
public enum Cause {
    /** The run ended as expected. */
    NONE,
    /** A mode has an anomaly that the scenario forbids. */
    ANOMALY,
    /** The final reads prove that acknowledged writes were lost. */
    LOST_WRITES,
    /** A node crashed, the cluster stalled or did not recover, or replicas differ. */
    SYSTEM_FAILURE,
    /** The scenario expects a violation, and none occurred. */
    VIOLATION_NOT_SHOWN,
    /** The user stopped the run. */
    INTERRUPTED,
    /** A check was undecided, or the run had too little traffic or too few effective faults. */
    INCONCLUSIVE,
    /** The testbed or a workload's client failed. */
    TESTBED_FAILURE;

    /** As written in files, such as {@code violation-not-shown}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
