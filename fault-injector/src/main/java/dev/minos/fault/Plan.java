package dev.minos.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which fault is active at which times, as plain data. Steps may overlap. A plan prints as lines and is read back from
 * them; what a run really did is read back from its {@code faults.jsonl}, so that it can be replayed.
 *
 * <pre>
 * 3s +2s isolate leader        three seconds after the start, for two seconds
 * 4500ms +1s slow n3 200ms
 * 8s +1s until 50 writes within 5s: kill follower-1
 * with 0s +1s on restart after 50ms within 9s: kill it
 * then 200ms +1s pause first-leader
 * then 0s +3s on leader: isolate it
 * instead 0s +1s on new-leader: isolate it
 * </pre>
 */
public record Plan(List<Step> steps) {

    /** From when a step's {@code at} counts. */
    public enum Start {
        /** The start of the plan. */
        AT,
        /** The end of the step before: its fault has been healed, or was skipped. */
        THEN,
        /** The moment at which the injection of the step before begins. */
        WITH,
        /**
         * The moment at which the injection of the step before begins. Once this fault has taken effect, the step
         * before is healed early, and so are the steps that that one is {@code with}.
         */
        INSTEAD
    }

    /** Prolongs a fault until so many writes were acknowledged under it, to at most {@code within}. */
    public record Until(int writes, Duration within) {
        public Until {
            if (writes < 1 || within.isNegative() || within.isZero()) {
                throw new IllegalArgumentException("the number of writes and the limit must be positive");
            }
        }
    }

    /** One fault: injected {@code at} after its start, or armed then if it has a trigger, and healed {@code hold} later. */
    public record Step(
            Duration at,
            Duration hold,
            Fault fault,
            Start start,
            @Nullable Trigger trigger,
            @Nullable Until until) {
        public Step {
            Durations.notNegative(at);
            Durations.notNegative(hold);
        }

        /** A step at a fixed time and of a fixed length. */
        public Step(Duration at, Duration hold, Fault fault) {
            this(at, hold, fault, Start.AT, null, null);
        }

        /** Its earliest end, counted like {@code at}. */
        public Duration end() {
            return at.plus(trigger == null ? Duration.ZERO : trigger.delay()).plus(hold);
        }

        public Step withTimes(Duration otherAt, Duration otherHold) {
            return new Step(otherAt, otherHold, fault, start, trigger, until);
        }

        public Step withFault(Fault other) {
            return new Step(at, hold, other, start, trigger, until);
        }

        private Step starting(Start from, Duration otherAt) {
            return new Step(otherAt, hold, fault, from, trigger, until);
        }

        /** The line that {@link #parse} reads back. */
        public String line() {
            String conditions = (trigger == null ? "" : " on " + trigger.text())
                    + (until == null
                            ? ""
                            : " until " + until.writes() + " writes within " + Durations.text(until.within()));
            return (start == Start.AT ? "" : start.name().toLowerCase(Locale.ROOT) + " ") + Durations.text(at) + " +"
                    + Durations.text(hold) + conditions + (conditions.isEmpty() ? " " : ": ") + fault.line();
        }

        public static Step parse(String line) {
            return PlanStepParser.parse(line);
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Sorts the steps by time. A relative step stays behind the one before it; the first counts from the start. */
    public Plan {
        List<List<Step>> chains = new ArrayList<>();
        for (Step step : steps) {
            if (chains.isEmpty() || step.start() == Start.AT) {
                chains.add(new ArrayList<>(List.of(step.starting(Start.AT, step.at()))));
            } else {
                chains.get(chains.size() - 1).add(step);
            }
        }
        chains.sort(Comparator.comparing(chain -> chain.get(0).at()));
        steps = chains.stream().flatMap(List::stream).toList();
    }

    public static Plan of(Step... steps) {
        return new Plan(List.of(steps));
    }

    /** Reads one step a line; empty lines and lines that start with # are ignored. */
    public static Plan parse(Collection<String> lines) {
        return new Plan(lines.stream()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .map(Step::parse)
                .toList());
    }

    public List<String> lines() {
        return steps.stream().map(Step::line).toList();
    }

    /** When the last fault is healed, at the earliest. */
    public Duration length() {
        return ends().stream().max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** The earliest end of each step, from the start of the plan. */
    private List<Duration> ends() {
        List<Duration> ends = new ArrayList<>();
        Duration begin = Duration.ZERO;
        Duration end = Duration.ZERO;
        for (Step step : steps) {
            end = step.end().plus(step.start() == Start.AT ? Duration.ZERO : step.start() == Start.THEN ? end : begin);
            begin = end.minus(step.hold());
            ends.add(end);
        }
        return ends;
    }

    /** Whether the time or the length of a step depends on what happens in the run. */
    public boolean isAdaptive() {
        return steps.stream()
                .anyMatch(step -> step.start() != Start.AT || step.trigger() != null || step.until() != null);
    }

    /** Without the steps that cannot be over by this time. */
    public Plan endingBy(Duration time) {
        Iterator<Duration> ends = ends().iterator();
        return retain(step -> ends.next().compareTo(time) <= 0);
    }

    /**
     * Only the steps that pass the test, which is applied once to each, in order. A step that was relative to a dropped
     * one takes its place. One that refers to the node of an event is dropped with the trigger.
     */
    public Plan retain(Predicate<Step> test) {
        List<Step> kept = new ArrayList<>();
        Step dropped = null;
        boolean hasEvent = false;
        for (Step written : steps) {
            Step step = dropped == null || written.start() == Start.AT
                    ? written
                    : written.starting(
                            startInPlaceOf(dropped, written), dropped.at().plus(written.at()));
            hasEvent &= written.start() != Start.AT;
            boolean stays = test.test(written)
                    && (hasEvent
                            || step.trigger() != null
                            || !Alias.needsEvent(step.fault().line()));
            if (stays) {
                kept.add(step);
            }
            if (step.trigger() != null) {
                hasEvent = stays;
            }
            dropped = stays ? null : step;
        }
        return new Plan(kept);
    }

    private static Start startInPlaceOf(Step dropped, Step next) {
        boolean yields =
                dropped.start() == Start.WITH || (dropped.start() == Start.INSTEAD && next.start() == Start.THEN);
        return yields ? next.start() : dropped.start();
    }

    /** Both plans at the same time. */
    public Plan and(Plan other) {
        List<Step> both = new ArrayList<>(steps);
        both.addAll(other.steps);
        return new Plan(both);
    }

    /** Returns this plan, delayed by a pause. A negative pause moves no step before the plan's start. */
    public Plan after(Duration pause) {
        return new Plan(steps.stream()
                .map(step -> step.start() == Start.AT
                        ? step.withTimes(
                                Collections.max(List.of(Duration.ZERO, step.at().plus(pause))), step.hold())
                        : step)
                .toList());
    }

    /**
     * What a run did, from its log: every fault that was installed, with the names that roles had then, from when it
     * was begun, and held for as long as it was active. The first step keeps its offset from the run's start. A
     * triggered fault keeps its trigger, armed at the same time.
     *
     * @param line chooses the line of each fault from the intended and the injected one
     * @param stoppedNanos when the run stopped at a violation, on the log's clock. A fault healed from then on was cut short and is held
     *     twice as long, since the violation may take longer to occur the next time
     */
    public static Plan replayOf(Path faultsJsonl, BinaryOperator<String> line, long stoppedNanos) throws IOException {
        Map<Integer, JsonNode> installed = new LinkedHashMap<>();
        List<Step> steps = new ArrayList<>();
        long last = 0;
        for (String written : Files.readAllLines(faultsJsonl)) {
            JsonNode entry = read(faultsJsonl, written);
            int id = entry.path("id").asInt();
            last = Math.max(last, entry.path("time").asLong());
            JsonNode begun = installed.remove(id);
            if (begun != null) {
                // It is held until healing begins, which may take long.
                long healing = entry.path("begun").asLong(entry.path("time").asLong());
                steps.add(step(begun, healing, line, stoppedNanos));
            } else if (entry.path("phase").asText().equals("installed") || hasRestarted(entry)) {
                installed.put(id, entry);
            }
        }
        for (JsonNode neverHealed : installed.values()) {
            steps.add(step(neverHealed, last, line, stoppedNanos));
        }
        return new Plan(steps);
    }

    /** A restart has evidence once it has ended a node, even if it is logged as failed because the node did not return. */
    private static boolean hasRestarted(JsonNode entry) {
        return !entry.path("evidence").isEmpty()
                && Impact.of(entry.path("fault").asText()) == Impact.RESTARTS;
    }

    private static Step step(JsonNode installed, long endNanos, BinaryOperator<String> line, long stoppedNanos) {
        long installedNanos = installed.path("time").asLong();
        long begunNanos = installed.path("begun").asLong(installedNanos);
        Fault fault = Fault.parse(line.apply(
                installed.path("intent").asText(), installed.path("fault").asText()));
        Duration held = Duration.ofNanos(Math.max(0, endNanos - installedNanos));
        JsonNode trigger = installed.path("trigger");
        return new Step(
                Duration.ofNanos(trigger.path("armed").asLong(begunNanos)),
                endNanos < stoppedNanos ? held : held.multipliedBy(2),
                fault,
                Start.AT,
                trigger.has("on") ? Trigger.parse(trigger.path("on").asText()) : null,
                null);
    }

    private static JsonNode read(Path file, String line) throws IOException {
        try {
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new IOException(file + " contains a line that is not JSON: " + line, e);
        }
    }
}
