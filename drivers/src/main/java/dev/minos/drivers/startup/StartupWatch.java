package dev.minos.drivers.startup;

import dev.minos.drivers.preflight.DescriptionMismatchException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Follows the status responses of a starting cluster. Belongs to one thread. */
public final class StartupWatch {
    private final StatusRules rules;
    private boolean isSuspect;
    private long suspectSinceNanos;

    public StartupWatch(StatusRules rules) {
        this.rules = rules;
    }

    /**
     * Takes the latest response of every node that has been started.
     *
     * @throws DescriptionMismatchException if for some seconds no node's response could fit the file
     */
    public void check(List<StatusResponse> responses, long nowNanos) throws DescriptionMismatchException {
        List<Diagnosis> diagnoses = diagnoses(responses);
        boolean cannotFit = !responses.isEmpty()
                && diagnoses.size() == responses.size()
                && diagnoses.stream().allMatch(diagnosis -> diagnosis.grace() != null);
        if (!cannotFit || !isSuspect) {
            suspectSinceNanos = nowNanos;
        }
        isSuspect = cannotFit;
        Duration waited = Duration.ofNanos(nowNanos - suspectSinceNanos);
        if (cannotFit && diagnoses.stream().allMatch(one -> waited.compareTo(one.grace()) >= 0)) {
            throw new DescriptionMismatchException(diagnoses.get(0).text());
        }
    }

    /** Why the cluster is not ready, on lines of their own; empty if the responses do not show it. */
    public String explain(List<StatusResponse> responses) {
        // A silent node explains why the others have no leader.
        return diagnoses(responses).stream()
                .min(Comparator.comparing(
                        diagnosis -> diagnosis.shown().response().arrived()))
                .map(diagnosis -> "\n" + diagnosis.text())
                .orElse("");
    }

    private List<Diagnosis> diagnoses(List<StatusResponse> responses) {
        StatusDiagnosis diagnosis = new StatusDiagnosis(rules, responses);
        return responses.stream().map(diagnosis::of).filter(Objects::nonNull).toList();
    }
}
