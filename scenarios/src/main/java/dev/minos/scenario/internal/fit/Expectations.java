package dev.minos.scenario.internal.fit;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.claim.Claims;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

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
    /** By the system's names. */
    public Map<String, Expectation> decide() {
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

    public static boolean isStrict(Map<String, Expectation> expectations) {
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

    /** The modes that the scenario required something of are missing; those that claim as much take their place. */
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
