package dev.minos.testbed.fit;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.judge.mode.Claims;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.testbed.fit.Fitting.UnfitException;
import dev.minos.testbed.minos.SafeLease;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Decides what is expected of each of a system's modes. An expectation of a mode that the scenario names stays as it is
 * written. Of a mode that it refers to by role, the system's claim is expected.
 *
 * @param knowsViolations whether the violations that the scenario expects were written for this system
 * @param hasSafeLease whether leader-local reads are linearizable with this scenario's node options, whatever the mode claims
 * @param leftOut receives what is no longer expected, in a few words
 */
public record Expectations(
        ModeMapping mapping, boolean knowsViolations, boolean hasSafeLease, Consumer<String> leftOut) {
    /** Returns what is expected of the modes of the adapted workload, by the system's names. */
    public static Map<String, Expectation> of(
            Fitting system, ModeMapping mapping, Workload workload, Set<String> leftOut) {
        Scenario scenario = mapping.scenario();
        // Transactions in that mode do not check their reads when they commit.
        boolean hasSafeLease = system.traits().has(SafeLease.CAPABILITY)
                && !workload.kind().needs().contains(Capability.TRANSACTIONS)
                && SafeLease.holdsWith(scenario.nodeOptions());
        Map<String, Expectation> expectations = new Expectations(
                        mapping, !mapping.isBuiltIn() || system.hasMinosNodes(), hasSafeLease, leftOut::add)
                .decide();
        expectations.keySet().retainAll(workload.modes());
        if (isStrict(scenario.expectations()) && !isStrict(expectations)) {
            boolean isDeclaredWeak = mapping.modes().stream()
                    .anyMatch(mode -> !ReadMode.STANDARD.contains(mode) && expectations.containsKey(mode.name()));
            // A search still finds lost writes, invented values, crashes and replicas that differ.
            if (!isDeclaredWeak && !scenario.generated()) {
                throw new UnfitException(scenario.name()
                        + " would have no expectation: none of its reads is in a mode that claims linearizability");
            }
            boolean isClaimDecided = Claims.decidesReadAfterWrite(workload)
                    && mapping.modes().stream()
                            .anyMatch(mode -> mode.guarantee() == Guarantee.READ_AFTER_WRITE
                                    && expectations.containsKey(mode.name()));
            if (!isClaimDecided) {
                leftOut.add("a mode that must be linearizable (violations are reported and do not fail the run)");
            }
        }
        return expectations;
    }

    /**
     * Returns the modes whose violation stops the run. A run that stops at a violation also stops at one of a mode that
     * is strict only by its claim.
     */
    public static Set<String> stopAt(ModeMapping mapping, Map<String, Expectation> expectations) {
        Set<String> written = mapping.scenario().stopAt();
        Set<String> stopAt = new HashSet<>();
        written.stream().filter(mapping::applies).map(mapping::name).forEach(stopAt::add);
        boolean isLost = stopAt.isEmpty();
        Set<String> strictAsWritten = mapping.scenario().expectations().entrySet().stream()
                .filter(entry -> entry.getValue().isStrict() && mapping.applies(entry.getKey()))
                .map(entry -> mapping.name(entry.getKey()))
                .collect(Collectors.toSet());
        expectations.forEach((mode, expected) -> {
            if (!written.isEmpty() && expected.isStrict() && (isLost || !strictAsWritten.contains(mode))) {
                stopAt.add(mode);
            }
        });
        return stopAt;
    }

    private Map<String, Expectation> decide() {
        Map<String, Expectation> decided = new LinkedHashMap<>();
        Map<String, Expectation> written = mapping.scenario().expectations();
        written.forEach((word, expected) -> {
            ReadMode mode = mapping.mode(word).orElse(null);
            if (mapping.applies(word)) {
                // Two words may mean one mode; "any" gives way.
                decided.merge(
                        mapping.name(word),
                        mode != null && mapping.isRole(word) ? ofRole(mode, expected) : expected,
                        (one, other) -> one == Expectation.ANY ? other : one);
            }
        });
        mapping.unnamed().forEach(mode -> decided.put(mode.name(), claimed(mode)));
        if (isStrict(written) && !isStrict(decided)) {
            holdToClaims(decided);
        }
        return decided;
    }

    private static boolean isStrict(Map<String, Expectation> expectations) {
        return expectations.values().stream().anyMatch(Expectation::isStrict);
    }

    private Expectation ofRole(ReadMode mode, Expectation written) {
        if (written == Expectation.VIOLATION) {
            if (knowsViolations) {
                return written;
            }
            leftOut.accept("the expected violation in " + mode.name() + " reads");
            return claimed(mode);
        }
        // Nothing says how the guarantee of a user's own workload relates to the claim.
        if (!mapping.isBuiltIn() && strict(mode) != Expectation.LINEARIZABLE && !isReadAfterWriteDecided(mode)) {
            return written;
        }
        if (isRequired(mode) || !written.isStrict()) {
            return claimed(mode);
        }
        // A scenario requires this of leader-local reads only if it keeps the leader, which is all that the role
        // promises.
        if (mode.role() == Role.LEADER_LOCAL && mode.guarantee() == Guarantee.NONE) {
            return written;
        }
        Workload workload = mapping.scenario().workload();
        String required = workload.kind().needs().contains(Capability.TRANSACTIONS)
                ? "requiring anything of " + workload.title(mode.name())
                : "requiring linearizability of " + mode.name() + " reads";
        leftOut.accept(required + " (guarantee: " + mode.guarantee().text() + ")");
        return Expectation.ANY;
    }

    /**
     * Makes modes strict by their claims. The modes that the scenario required something of are missing, so those that
     * claim as much take their place.
     */
    private void holdToClaims(Map<String, Expectation> decided) {
        List<ReadMode> modes = mapping.modes();
        for (ReadMode mode : modes) {
            if (isRequired(mode) && decided.replace(mode.name(), Expectation.ANY, strict(mode))) {
                leftOut.accept("a stronger read mode (" + mode.name() + " reads must be linearizable instead)");
            }
        }
    }

    private Expectation claimed(ReadMode mode) {
        return isRequired(mode) ? strict(mode) : Expectation.ANY;
    }

    private boolean isReadAfterWriteDecided(ReadMode mode) {
        return mode.guarantee() == Guarantee.READ_AFTER_WRITE
                && Claims.decidesReadAfterWrite(mapping.scenario().workload());
    }

    private boolean isRequired(ReadMode mode) {
        Guarantee claim = hasSafeLease && mode.role() == Role.LEADER_LOCAL ? Guarantee.LINEARIZABLE : mode.guarantee();
        return mapping.scenario().workload().kind().isRequiredBy(claim);
    }

    private Expectation strict(ReadMode mode) {
        return mapping.scenario().workload().kind().good(mode.name()) == ModeResult.Word.LINEARIZABLE
                ? Expectation.LINEARIZABLE
                : Expectation.KEPT;
    }
}
