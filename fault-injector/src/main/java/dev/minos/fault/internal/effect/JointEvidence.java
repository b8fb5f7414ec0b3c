package dev.minos.fault.internal.effect;

import dev.minos.fault.Evidence;
import java.util.SortedMap;
import java.util.TreeMap;

/** The evidence of an effect that is verified in two ways. */
public final class JointEvidence {
    private JointEvidence() {}

    /** Proven if both are; facts about the same node or link are joined. */
    public static Evidence of(Evidence one, Evidence other) {
        SortedMap<String, String> all = new TreeMap<>(one.facts());
        other.facts().forEach((where, fact) -> all.merge(where, fact, (first, more) -> first + "; " + more));
        return new Evidence(one.proven() && other.proven(), all);
    }
}
