package dev.minos.scenario;

import java.util.List;
import java.util.stream.Stream;

/**
 * What a run observed that its history alone does not show. Each entry is a clause of the verdict's sentence.
 *
 * @param storeFailures crashes, missed liveness deadlines and diverged replicas
 * @param testbedFailures what the testbed or a workload's client could not do
 * @param untested why the run proves too little, such as a fault without effect or a gap in the traffic
 * @param interrupted whether the user stopped the run before its end
 * @param remark sentences that are appended to the verdict; may be empty
 * @param reasons what the clauses of {@code storeFailures} and {@code untested} mean; a clause may have none.
 *     Overload and a loss beyond the promise are listed only here
 * @param checks how the checks ended that are not those of a read mode
 */
public record Observations(
        List<String> storeFailures,
        List<String> testbedFailures,
        List<String> untested,
        boolean interrupted,
        String remark,
        List<Clause> reasons,
        List<Check> checks) {
    /** Nothing of note. */
    public static final Observations NONE = new Observations(List.of(), List.of(), List.of(), false, "");

    public Observations {
        storeFailures = List.copyOf(storeFailures);
        testbedFailures = List.copyOf(testbedFailures);
        untested = List.copyOf(untested);
        reasons = List.copyOf(reasons);
        checks = List.copyOf(checks);
    }

    /** Observations that list no checks. */
    public Observations(
            List<String> storeFailures,
            List<String> testbedFailures,
            List<String> untested,
            boolean interrupted,
            String remark,
            List<Clause> reasons) {
        this(storeFailures, testbedFailures, untested, interrupted, remark, reasons, List.of());
    }

    /** Observations whose clauses are all of the kind {@link Clause.Kind#OTHER}. */
    public Observations(
            List<String> storeFailures,
            List<String> testbedFailures,
            List<String> untested,
            boolean interrupted,
            String remark) {
        this(storeFailures, testbedFailures, untested, interrupted, remark, List.of());
    }

    /** Failures of the store, and reasons why the run proves too little. */
    public static Observations of(List<Clause> storeFailures, List<Clause> untested) {
        return new Observations(
                storeFailures.stream().map(Clause::sentence).toList(),
                List.of(),
                untested.stream().map(Clause::sentence).toList(),
                false,
                "",
                joined(storeFailures, untested));
    }

    /** The reason for each of {@link #storeFailures}. */
    public List<Clause> storeFailureReasons() {
        return storeFailures.stream().map(this::reason).toList();
    }

    /** The reason for each of {@link #untested}. A liveness failure is among them if the machine was overloaded. */
    public List<Clause> untestedReasons() {
        return untested.stream().map(this::reason).toList();
    }

    private Clause reason(String sentence) {
        return reasons.stream()
                .filter(reason -> reason.sentence().equals(sentence))
                .findFirst()
                .orElse(Clause.Kind.OTHER.saying(sentence));
    }

    /** These observations followed by the others. */
    public Observations and(Observations more) {
        return new Observations(
                joined(storeFailures, more.storeFailures),
                joined(testbedFailures, more.testbedFailures),
                joined(untested, more.untested),
                interrupted || more.interrupted,
                (remark + " " + more.remark).strip(),
                joined(reasons, more.reasons),
                joined(checks, more.checks));
    }

    private static <T> List<T> joined(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
