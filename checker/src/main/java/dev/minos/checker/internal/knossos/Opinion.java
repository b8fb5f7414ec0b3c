package dev.minos.checker.internal.knossos;

import dev.minos.checker.CheckResult;
import dev.minos.checker.KeyResult;
import java.util.ArrayList;
import java.util.List;

/** How Knossos' answer on a key compares with ours. It wraps the key's witness, because {@link KeyResult} is released. */
public record Opinion(Kind kind, KeyResult.Witness witness) implements KeyResult.Witness {
    public enum Kind {
        AGREED("agreed"),
        OUT_OF_TIME("ran out of time"),
        GAVE_UP("ran out of memory or crashed"),
        /** We have no verdict, or ours may rest on a CAS mismatch, which Knossos ignores. */
        INCOMPARABLE("could not be compared"),
        DISAGREED("disagreed");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    @Override
    public List<Integer> operations() {
        return witness.operations();
    }

    /** The result with the number of keys of each kind as a detail, if Knossos was asked. */
    public static CheckResult counted(CheckResult result, List<KeyResult> keys) {
        if (keys.isEmpty() || !(keys.get(0).witness() instanceof Opinion)) {
            return result;
        }
        List<String> counts = new ArrayList<>();
        String total = " of " + keys.size() + (keys.size() == 1 ? " key" : " keys");
        for (Kind kind : Kind.values()) {
            long count = keys.stream()
                    .filter(key -> key.witness() instanceof Opinion opinion && opinion.kind == kind)
                    .count();
            if (count > 0 || kind == Kind.AGREED || kind == Kind.OUT_OF_TIME) {
                counts.add(kind.text + " on " + count + (kind == Kind.AGREED ? total : ""));
            }
        }
        return result.withDetail("Knossos", counts);
    }
}
