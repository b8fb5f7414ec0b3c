package dev.minos.fault;

import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.Durations;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the lines of {@link Plan}. */
final class PlanStepParser {
    private static final Pattern STEP =
            Pattern.compile("(?:(then|with|instead)\\s+)?(\\S+)\\s+\\+(\\S*)\\s+(.+)", Pattern.DOTALL);
    /** The last colon ends the conditions, since a regular expression may contain others. */
    private static final Pattern CONDITIONS = Pattern.compile("((?:on|until)\\s.*):\\s+(.+)", Pattern.DOTALL);

    private static final Pattern UNTIL =
            Pattern.compile("(?:^|\\s+)until\\s+(\\d{1,9})\\s+writes?\\s+within\\s+(\\S+)$");

    private PlanStepParser() {}

    static Plan.Step parse(String line) {
        Matcher step = STEP.matcher(line.strip());
        if (!step.matches()) {
            throw new IllegalArgumentException("expected a step such as '3s +2s isolate leader', not '" + line + "'");
        }
        Plan.Start start = step.group(1) == null
                ? Plan.Start.AT
                : Plan.Start.valueOf(step.group(1).toUpperCase(Locale.ROOT));
        String fault = step.group(4);
        String conditions = "";
        Matcher split = CONDITIONS.matcher(fault);
        if (split.matches()) {
            conditions = split.group(1).strip();
            fault = split.group(2);
        } else if (fault.matches("(?s)(on|until)\\b.*")) {
            throw new IllegalArgumentException(
                    "expected a colon before the fault, as in '1s +2s on new-leader: kill it', in '" + line + "'");
        }
        Plan.Until until = null;
        Matcher end = UNTIL.matcher(conditions);
        if (end.find()) {
            until = new Plan.Until(Integer.parseInt(end.group(1)), Durations.parse(end.group(2)));
            conditions = conditions.substring(0, end.start());
        }
        if (conditions.startsWith("until")) {
            throw new IllegalArgumentException("expected 'until N writes within LIMIT', not '" + conditions + "'");
        }
        return new Plan.Step(
                Durations.parse(step.group(2)),
                Durations.parse(step.group(3)),
                Fault.parse(fault),
                start,
                conditions.isEmpty() ? null : Trigger.parse(conditions.substring("on".length())),
                until);
    }
}
