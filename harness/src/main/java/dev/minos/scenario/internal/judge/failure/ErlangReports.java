package dev.minos.scenario.internal.judge.failure;

import dev.minos.scenario.internal.record.log.LogTemplates;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Collects the reasons for which Erlang and Elixir processes have died. Such deaths may be routine under faults, since
 * a supervisor restarts the process, so a verdict only quotes them. An instance belongs to one thread at a time.
 */
final class ErlangReports {
    private static final int MOST = 1000;
    private static final int SHOWN = 200;

    private static final Pattern REASON_FOLLOWS =
            Pattern.compile("\\*\\* Reason for termination ==\\s*$| with exit value:\\s*$|GenServer .* terminating$");

    private static final Pattern REASON = Pattern.compile(
            " exception (error|exit|throw): |\\*\\* Reason for termination = | terminating\\. Reason: | with exit value: \\S");

    /** The reasons that show a mistake in a program, and not a missing peer. */
    private static final Pattern MISTAKE =
            Pattern.compile("bad(match|arg|arith|key|map)|no match|clause|undef|Error\\)");

    private final Map<String, String> clauses = new LinkedHashMap<>();
    private final Map<String, Integer> awaited = new HashMap<>();

    /** Takes the lines of a node in order. It may get a line again. */
    void read(String node, LogLine line) {
        String text = line.text();
        if (REASON_FOLLOWS.matcher(text).find()) {
            awaited.put(node, line.number() + 1);
        } else if (line.isResumable()
                && (awaited.getOrDefault(node, 0) == line.number()
                        || REASON.matcher(text).find())
                && clauses.size() < MOST) {
            String reason = LogTemplates.printable(line.plain().strip(), SHOWN);
            clauses.putIfAbsent(ReleasedKeys.masked(reason), "line " + line.number() + " of " + node + ": " + reason);
        }
    }

    /** Returns a clause for each different reason, the likely mistakes first. */
    List<String> clauses() {
        return clauses.values().stream()
                .sorted(Comparator.comparing(clause -> !MISTAKE.matcher(clause).find()))
                .toList();
    }
}
