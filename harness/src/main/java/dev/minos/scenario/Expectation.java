package dev.minos.scenario;

import java.util.Locale;

/** What a scenario expects of one read mode. */
public enum Expectation {
    /** Every history must be linearizable. */
    LINEARIZABLE,
    /** Every history must satisfy the mode's guarantee, which is not linearizability. */
    KEPT,
    /** A violation must occur; otherwise the scenario has missed its purpose. */
    VIOLATION,
    /** Checked and reported, but never a reason to fail. */
    ANY;

    /** Returns whether a violation fails the run. */
    public boolean isStrict() {
        return this == LINEARIZABLE || this == KEPT;
    }

    /**
     * Returns the word for this expectation in files: {@code linearizable}, {@code kept}, {@code violation} or
     * {@code any}.
     */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
