package dev.minos.scenario.internal.judge.verdict;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.WriteModeResult;

/**
 * A mode's result as the terminal, JUnit XML and every page name it. JSON files keep their own values.
 *
 * @param label such as {@code linearizable}, {@code holds}, {@code stale reads} or {@code not serializable}
 */
public record ModeStatus(String label, Kind kind) {

    /** How the result relates to the expectation, the most important first. Only the first two are failures. */
    public enum Kind {
        UNEXPECTED("unexpected"),
        NOT_SEEN("expected violation not found"),
        EXPECTED("expected"),
        ALLOWED("allowed"),
        UNKNOWN(""),
        HOLDS("");

        private final String note;

        Kind(String note) {
            this.note = note;
        }

        /** Returns the words that follow the label; empty if the label suffices. */
        public String note() {
            return note;
        }

        public boolean isTolerated() {
            return this == EXPECTED || this == ALLOWED;
        }

        public static Kind of(WriteModeResult mode) {
            if (mode.lost() > 0) {
                return mode.durable() ? UNEXPECTED : ALLOWED;
            }
            return mode.checked() > 0 && mode.checked() == mode.acknowledged() ? HOLDS : UNKNOWN;
        }

        /** Classifies the violation of this mode. The violation of a claim is unexpected under every expectation. */
        public static Kind ofViolation(ModeResult mode) {
            return mode.violatesClaim() ? UNEXPECTED : ofViolation(mode.expectation());
        }

        /** Classifies a violation under this expectation. */
        public static Kind ofViolation(Expectation expectation) {
            return switch (expectation) {
                case LINEARIZABLE, KEPT -> UNEXPECTED;
                case VIOLATION -> EXPECTED;
                case ANY -> ALLOWED;
            };
        }
    }

    static ModeStatus of(ModeResult mode, boolean hasLostWrites, Conclusion run) {
        String level = mode.subject().level();
        return switch (mode.verdict()) {
            case UNKNOWN -> new ModeStatus("unknown", Kind.UNKNOWN);
            case LINEARIZABLE, KEPT ->
                new ModeStatus(
                        level != null ? level : mode.verdict() == ModeResult.Word.KEPT ? "holds" : "linearizable",
                        mode.met() ? Kind.HOLDS : Kind.NOT_SEEN);
            case VIOLATED -> {
                Kind kind = Kind.ofViolation(mode);
                if (hasLostWrites) {
                    // The expectation `any` does not allow lost writes: they fail a run that is not meant to show them.
                    Kind ofLoss = run == Conclusion.VIOLATED ? Kind.UNEXPECTED : Kind.EXPECTED;
                    yield new ModeStatus("lost writes", kind == Kind.ALLOWED ? ofLoss : kind);
                }
                if (mode.claims().stream().anyMatch(Checks::hasFailed)) {
                    yield new ModeStatus(mode.anomalies().get(0).name().replace('-', ' '), kind);
                }
                if (mode.violatesBound()) {
                    yield new ModeStatus("staleness bound violated", kind);
                }
                ModeResult.StaleReads reads = mode.staleness();
                boolean isStale =
                        reads != null && reads.stale() > 0 && mode.subject().linearizability();
                yield new ModeStatus(isStale ? "stale reads" : level == null ? "violated" : "not " + level, kind);
            }
        };
    }

    /** Returns the label, and for a violation its relation to the expectation: {@code stale reads (allowed)}. */
    public String text() {
        return kind == Kind.UNEXPECTED || kind.isTolerated() ? label + " (" + kind.note + ")" : label;
    }
}
