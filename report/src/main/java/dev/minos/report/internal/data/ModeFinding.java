package dev.minos.report.internal.data;

/** The verdict of one mode in one run as every page names it: the terminal's word, and how it relates to the expectation. */
public record ModeFinding(String label, Status status) {
    /** From the most to the least important. Only the first two are failures. */
    public enum Status {
        UNEXPECTED("✗", "unexpected"),
        NOT_SEEN("✗", "expected violation not seen"),
        EXPECTED("◇", "expected"),
        ALLOWED("◇", "allowed"),
        UNKNOWN("?", ""),
        HOLDS("✓", "");

        private final String mark;
        private final String note;

        Status(String mark, String note) {
            this.mark = mark;
            this.note = note;
        }

        /** Tells statuses apart without colour. */
        public String mark() {
            return mark;
        }

        /** Empty if the label says it all. */
        public String note() {
            return note;
        }

        public boolean isTolerated() {
            return this == EXPECTED || this == ALLOWED;
        }

        /** The CSS class. */
        public String style() {
            return switch (this) {
                case UNEXPECTED, NOT_SEEN -> "unmet";
                case EXPECTED, ALLOWED -> "tolerated";
                case UNKNOWN -> "undecided";
                case HOLDS -> "holds";
            };
        }
    }

    public static ModeFinding of(ModeVerdict mode, VerdictFile run) {
        String level = mode.level();
        if (mode.good()) {
            String label = mode.verdict().equals("linearizable") ? "linearizable" : level == null ? "holds" : level;
            return new ModeFinding(label, mode.met() ? Status.HOLDS : Status.NOT_SEEN);
        }
        if (!mode.violated()) {
            return new ModeFinding("unknown", Status.UNKNOWN);
        }
        boolean lost = run.lostWrites() > 0;
        boolean stale = mode.staleness() != null && mode.staleness().stale() > 0 && !mode.isOfItsOwn();
        String label = lost ? "lost writes" : stale ? "stale reads" : level == null ? "violated" : "not " + level;
        // Lost writes fail a run even if the scenario allows this mode to be violated.
        if (!mode.met() || (lost && run.outcome().equals("violated"))) {
            return new ModeFinding(label, Status.UNEXPECTED);
        }
        return new ModeFinding(label, mode.expectation().equals("violation") ? Status.EXPECTED : Status.ALLOWED);
    }
}
