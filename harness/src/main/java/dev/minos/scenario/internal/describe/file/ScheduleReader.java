package dev.minos.scenario.internal.describe.file;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.Schedules;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Condition;
import dev.minos.scenario.Step;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the faults of a scenario file: its {@code schedule} or its {@code plan}. */
public final class ScheduleReader {
    public static final List<String> STEP_KEYS =
            List.of("wait", "fault", "faults", "for", "pattern", "rest", "hold", "until", "on", "reach");

    private static final Pattern FAULT_OF_STEP =
            Pattern.compile("(?:then |with )?\\s*\\S+\\s+\\+\\S*\\s++(?:.*:\\s+)?+(?!on\\b|until\\b)(.+)");

    /** Says what is wrong with the line of a fault, or null. */
    interface Check {
        @Nullable
        String problem(String line);
    }

    private ScheduleReader() {}

    /**
     * Checks that the steps of a plan are text, and that those of a schedule are maps. YAML also takes text with a
     * colon for a map.
     */
    static void requireForms(YamlMap yaml) {
        List<Set<String>> plan = yaml.keysOfEntries("plan");
        for (int i = 0; i < plan.size(); i++) {
            if (!plan.get(i).contains("")) {
                throw yaml.mistake(
                        "plan",
                        i,
                        isText(plan.get(i))
                                ? "Put this step in quotes: its colon makes it a YAML map."
                                : "A step of a 'plan' is text, such as '1s +3s kill leader'. For maps, use 'schedule'.");
            }
        }
        List<Set<String>> schedule = yaml.keysOfEntries("schedule");
        for (int i = 0; i < schedule.size(); i++) {
            if (isText(schedule.get(i))) {
                throw yaml.mistake(
                        "schedule",
                        i,
                        "A step of a 'schedule' is a map, such as {fault: kill leader, for: 3s}. For text, use 'plan'.");
            }
        }
    }

    private static boolean isText(Set<String> keys) {
        return keys.size() == 1 && keys.stream().allMatch(key -> key.isEmpty() || key.contains(" "));
    }

    static List<Step> schedule(YamlMap yaml, Check check) {
        List<Step> steps = new ArrayList<>();
        if (!yaml.has("schedule")) {
            return steps;
        }
        for (YamlMap step : yaml.maps("schedule")) {
            step.allowing(STEP_KEYS);
            List<String> faults = faults(step, check);
            if (faults.isEmpty() && step.has("for")) {
                throw step.mistake("for", "'for' is the duration of a fault, but this step has no 'fault'.");
            }
            Duration hold = faults.isEmpty() ? Duration.ZERO : step.duration("for");
            Duration wait = step.duration("wait", Duration.ZERO);
            Step.Until until = step.has("until") ? until(step, faults.isEmpty() ? wait : hold) : null;
            if (step.has("reach") && (faults.isEmpty() || step.has("on") || step.has("pattern"))) {
                throw step.mistake("reach", "In a step, 'reach' requires a 'fault', and excludes 'on' and 'pattern'.");
            }
            if (step.has("on")
                    && wait.isZero()
                    && !steps.isEmpty()
                    && !steps.get(steps.size() - 1).reach().isEmpty()) {
                throw step.mistake(
                        "on",
                        "This step runs together with the one before it; move that one's 'reach' to the top level.");
            }
            Step parsed = new Step(
                    wait, faults, hold, drawn(step, faults, hold), until, trigger(step, faults), conditions(step));
            if (parsed.length().isZero()) {
                throw step.mistake("wait", "This step has no duration.");
            }
            steps.add(parsed);
        }
        return steps;
    }

    /** Returns the {@code reach} of a step or of the whole file. */
    static List<Condition> conditions(YamlMap yaml) {
        List<String> known =
                Arrays.stream(Condition.Kind.values()).map(Condition.Kind::text).toList();
        List<Condition> conditions = new ArrayList<>();
        for (String text : yaml.has("reach") ? yaml.texts("reach") : List.<String>of()) {
            String word = text.replaceFirst("^[1-9]\\d{0,8} +", "");
            if (!known.contains(word)) {
                throw yaml.mistake(
                        "reach",
                        conditions.size(),
                        "There is no condition '" + word + "'." + Suggestion.of(word, known));
            }
            int times = word.equals(text) ? 1 : Integer.parseInt(text.substring(0, text.indexOf(' ')));
            conditions.add(new Condition(Condition.Kind.values()[known.indexOf(word)], times));
        }
        return conditions;
    }

    private static @Nullable Trigger trigger(YamlMap step, List<String> faults) {
        if (!step.has("on")) {
            for (int i = 0; i < faults.size(); i++) {
                if (Alias.needsEvent(faults.get(i))) {
                    throw step.mistake(
                            step.has("faults") ? "faults" : "fault",
                            i,
                            "'it' and 'others' require a trigger under 'on'.");
                }
            }
            return null;
        }
        if (faults.isEmpty() || step.has("pattern")) {
            throw step.mistake("on", "'on' requires a 'fault', and excludes 'pattern'.");
        }
        try {
            return Trigger.parse(step.text("on"));
        } catch (IllegalArgumentException e) {
            throw step.mistake("on", "Invalid trigger: " + e.getMessage() + ".");
        }
    }

    /** @param least the length of the phase that the condition prolongs */
    private static Step.Until until(YamlMap step, Duration least) {
        if (step.has("pattern")) {
            throw step.mistake("until", "A step with a 'pattern' has a fixed length; remove 'until'.");
        }
        YamlMap until = step.map("until").allowing(List.of("writes", "within"));
        Duration within = until.duration("within");
        if (within.compareTo(least) <= 0) {
            throw until.mistake("within", "'within' must be longer than the 'for' or 'wait' that it extends.");
        }
        return new Step.Until(until.number("writes", 1), within);
    }

    /**
     * Reads {@code pattern}, {@code rest} and {@code hold}, which say how faults are drawn while the step lasts.
     * Returns null without a pattern.
     */
    private static Step.@Nullable Drawn drawn(YamlMap step, List<String> faults, Duration time) {
        if (!step.has("pattern")) {
            for (String key : List.of("rest", "hold")) {
                if (step.has(key)) {
                    throw step.mistake(key, "'" + key + "' requires a 'pattern'.");
                }
            }
            return null;
        }
        String word = step.text("pattern");
        List<String> known = Arrays.stream(Schedules.Pattern.values())
                .map(Schedules.Pattern::text)
                .toList();
        Schedules.Pattern pattern = Schedules.Pattern.named(word)
                .orElseThrow(() ->
                        step.mistake("pattern", "There is no pattern '" + word + "'." + Suggestion.of(word, known)));
        if (faults.isEmpty()) {
            throw step.mistake("pattern", "A 'pattern' requires a list of 'faults' to choose from.");
        }
        Schedules.Rhythm rhythm = new Schedules.Rhythm(Fields.positive(step, "rest"), Fields.positive(step, "hold"));
        List<Fault> parsed = faults.stream().map(Fault::parse).toList();
        if (pattern.plan(parsed, rhythm, time, 0).steps().isEmpty() && isEven(pattern)) {
            throw step.mistake("for", "'for' is too short for one round of this pattern.");
        }
        return new Step.Drawn(pattern, rhythm);
    }

    /** Returns whether the seed does not decide how many steps fit. */
    private static boolean isEven(Schedules.Pattern pattern) {
        return pattern == Schedules.Pattern.PERIODIC || pattern == Schedules.Pattern.SWIZZLE;
    }

    static Plan plan(YamlMap yaml, Check check) {
        if (!yaml.has("plan")) {
            return Plan.of();
        }
        if (yaml.has("schedule")) {
            throw yaml.mistake("plan", "Give either 'schedule' or 'plan'.");
        }
        List<String> lines = yaml.texts("plan");
        boolean hasEvent = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String problem = stepProblem(line, check);
            if (problem != null) {
                throw yaml.mistake("plan", i, problem);
            }
            Plan.Step step = Plan.Step.parse(line);
            hasEvent = step.trigger() != null || (hasEvent && step.start() != Plan.Start.AT);
            if (!hasEvent && Alias.needsEvent(step.fault().line())) {
                throw yaml.mistake(
                        "plan",
                        i,
                        "'it' and 'others' require a trigger in this step, or in one that it follows by 'then' or 'with'.");
            }
        }
        return Plan.parse(lines);
    }

    private static @Nullable String stepProblem(String line, Check check) {
        try {
            return check.problem(Plan.Step.parse(line).fault().line());
        } catch (IllegalArgumentException e) {
            Matcher step = FAULT_OF_STEP.matcher(line);
            String fault = step.matches() ? check.problem(step.group(1)) : null;
            return fault != null ? fault : "Invalid plan: " + e.getMessage() + ".";
        }
    }

    private static List<String> faults(YamlMap step, Check check) {
        if (step.has("fault") && step.has("faults")) {
            throw step.mistake("faults", "Give either 'fault' or 'faults'.");
        }
        String key = step.has("faults") ? "faults" : "fault";
        List<String> lines = step.has(key) ? step.texts(key) : List.of();
        for (int i = 0; i < lines.size(); i++) {
            String problem = check.problem(lines.get(i));
            if (problem != null) {
                throw step.mistake(key, i, problem);
            }
        }
        return lines;
    }
}
