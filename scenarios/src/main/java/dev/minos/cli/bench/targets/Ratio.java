package dev.minos.cli.bench.targets;

import java.util.Locale;

/**
 * One row of the comparison: a figure of this build, the figure that it is compared with, and the target for their ratio.
 *
 * @param format of one figure with its unit
 * @param reference empty when it was not measured
 */
record Ratio(String name, String format, Spread measured, String referenceName, Spread reference, Target target) {
    static final String HEADER = "| figure | this build | compared with | ratio | target |\n|---|---|---|---|---|";

    /** The most that a ratio should be. */
    record Target(String text, double most) {
        static final Target NONE = new Target("", Double.POSITIVE_INFINITY);

        static Target atMost(double most) {
            return new Target("at most " + most, most);
        }
    }

    String row() {
        double ratio = measured.median() / reference.median();
        String verdict = ratio <= target.most ? ": met" : ": missed";
        return String.join(
                " | ",
                "| " + name,
                measured.text(format),
                referenceName + ": " + reference.text(format),
                Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "",
                target.text + (Double.isNaN(ratio) || target.text.isEmpty() ? "" : verdict) + " |");
    }
}
