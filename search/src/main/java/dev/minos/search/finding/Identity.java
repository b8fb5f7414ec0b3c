package dev.minos.search.finding;

import dev.minos.scenario.internal.judge.failure.CrashKey;
import dev.minos.system.internal.spi.Secrets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The failures that a finding or an accepted entry stands for. {@link #covers} alone decides what is the same finding,
 * and in doubt a failure is new.
 *
 * @param faults the kinds of fault that a failure must have
 * @param onlyUnder the kinds that its episode may have beside those; null for any
 * @param anyCause whether it stands for every crash with an exit code, if nothing else is known of the crash
 * @param call the disk call that a trial of the sweep must aim at; empty for any episode
 */
record Identity(
        List<String> symptoms,
        List<String> faults,
        @Nullable List<String> onlyUnder,
        boolean anyCause,
        String call) {
    Identity {
        symptoms = symptoms.stream().map(CrashKey::inAnyBuild).toList();
    }

    /**
     * One failure of an episode.
     *
     * @param struck the kinds of fault in the episode
     * @param needed those that it may need
     * @param minimal whether shrinking has shown that it needs all of these
     * @param call the disk call that its episode aimed at; empty unless that was a trial of the sweep
     */
    record Failure(
            String key,
            List<String> releasedKeys,
            List<String> struck,
            List<String> needed,
            boolean minimal,
            String call) {
        Failure {
            key = CrashKey.inAnyBuild(key);
        }

        boolean mayNeedOnly(List<String> kinds) {
            return needed.containsAll(kinds) && (!minimal || kinds.containsAll(needed));
        }
    }

    boolean covers(Failure failure) {
        if (coversUnderAnyFault(failure.key) || failure.releasedKeys.stream().anyMatch(this::coversUnderAnyFault)) {
            return true;
        }
        boolean isListed = symptoms.contains(failure.key) && (anyCause || !is(CrashKey.CODE_ONLY, failure.key));
        return (isListed || !Collections.disjoint(symptoms, failure.releasedKeys))
                && (call.isEmpty() || call.equals(failure.call))
                && failure.mayNeedOnly(faults)
                && failure.struck.stream().allMatch(this::allows);
    }

    /**
     * Returns a copy that also has the masked form of each symptom. A key that was accepted before its secrets were
     * masked still has them.
     */
    Identity masked(Secrets secrets) {
        List<String> both = Stream.concat(symptoms.stream(), symptoms.stream().map(secrets::masked))
                .distinct()
                .toList();
        return new Identity(both, faults, onlyUnder, anyCause, call);
    }

    boolean coversUnderAnyFault(String key) {
        return symptoms.contains(key) && is(CrashKey.SPECIFIC, key);
    }

    private boolean allows(String fault) {
        return onlyUnder == null || onlyUnder.contains(fault) || faults.contains(fault);
    }

    static boolean is(CrashKey kind, String key) {
        return CrashKey.of(key).filter(kind::equals).isPresent();
    }
}
