package dev.minos.scenario.internal.shrink;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The steps by which the nodes of a run changed their files, and what its faults did there.
 *
 * @param faults those that took effect
 * @param attempts all faults in the order of their beginning, also those that were skipped
 * @param calls the distinct calls before the first fault and after each, with the milliseconds until they came
 */
public record CrashRecord(
        List<Seen> seen, List<FaultSpan> faults, List<FaultSpan> attempts, List<Map<String, Long>> calls) {

    public static final CrashRecord NONE = new CrashRecord(List.of(), List.of(), List.of(), List.of());

    private static final long AFTERMATH_NANOS = 700_000_000;

    /**
     * @param count zero if it came only before the run
     * @param bursts how often it came, counted at most every 100 ms
     * @param cause the fault that it first followed; null if it also came long after any fault
     */
    public record Seen(
            FileStep step, long count, int bursts, @Nullable FaultSpan cause) {}

    /** Reads the record of a run. Absent files read as empty. */
    public static CrashRecord read(RecordedRun recorded) throws IOException {
        Path run = recorded.files().path();
        List<FaultSpan> all = recorded.faults().stream()
                .sorted(Comparator.comparingLong(FaultSpan::fromNanos))
                .toList();
        // An operation whose node crashes is never confirmed, but has taken steps until then.
        List<FaultSpan> begun = all.stream()
                .filter(fault -> fault.tookEffect() || !fault.nodes().isEmpty())
                .toList();
        // A fault counts as healed once the process runs, which is before it has recovered.
        List<RunEvents.Event> restarts = recorded.timeline().events().events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.RESTART.text()))
                .toList();
        List<Seen> seen = new ArrayList<>();
        RunFiles.forEachField(RunFiles.object(run.resolve(RunEvents.STEPS)), (step, facts) -> {
            List<Optional<FaultSpan>> causes = new ArrayList<>();
            for (JsonNode time : facts.path("times").isEmpty() ? List.of(facts.path("first")) : facts.path("times")) {
                causes.add(cause(time.asLong(), begun, restarts));
            }
            FaultSpan cause = causes.contains(Optional.<FaultSpan>empty())
                    ? null
                    : causes.get(0).orElseThrow();
            seen.add(new Seen(FileStep.parse(step), facts.path("count").asLong(), causes.size(), cause));
        });
        List<Map<String, Long>> calls = new ArrayList<>();
        for (JsonNode phase : RunFiles.object(run.resolve(RunEvents.CALLS)).path("phases")) {
            Map<String, Long> own = new LinkedHashMap<>();
            RunFiles.forEachField(phase.path("calls"), (call, millis) -> own.put(call, millis.asLong()));
            calls.add(own);
        }
        return new CrashRecord(
                seen, begun.stream().filter(FaultSpan::tookEffect).toList(), all, calls);
    }

    private static Optional<FaultSpan> cause(long nanos, List<FaultSpan> faults, List<RunEvents.Event> restarts) {
        boolean isInRestart = restarts.stream()
                .anyMatch(event -> event.fromNanos() < nanos && nanos - AFTERMATH_NANOS < event.toNanos());
        return faults.stream()
                .filter(fault -> fault.fromNanos() < nanos)
                .filter(fault -> isInRestart || nanos - AFTERMATH_NANOS < fault.toNanos())
                .reduce((earlier, later) -> later);
    }

    /** Returns the first fault that waited for the {@code file} trigger with this argument, whether or not it struck. */
    public Optional<FaultSpan> awaiting(String argument) {
        return attempts.stream()
                .filter(fault -> String.valueOf(fault.log().trigger()).startsWith("file " + argument + " within "))
                .findFirst();
    }

    /** Returns the steps, without those that came only before the run, where no fault can strike. */
    public List<String> steps() {
        return seen.stream()
                .filter(one -> one.count() > 0)
                .map(one -> one.step().text())
                .toList();
    }

    public boolean usedStrictDisk() {
        return faults.stream().map(FaultSpan::fault).anyMatch(CrashRecord::isStrict);
    }

    /** Returns whether a line is a power failure on a strict disk. */
    public static boolean isStrict(String fault) {
        return FaultKind.find(fault).orElse(null) == FaultKind.UNSYNC_DROP
                && ((PowerFault) Fault.parse(fault)).strict();
    }

    /** Returns the faults that struck at a step, each as {@code FAULT at STEP}, without the fault's target. */
    public List<String> struck() {
        return faults.stream()
                .filter(fault -> steps().contains(fault.log().evidence().getOrDefault(FileStep.EVIDENCE, "")))
                .map(fault -> FaultKind.verbOf(fault.fault()) + (isStrict(fault.fault()) ? " strict" : "") + " at "
                        + fault.log().evidence().get(FileStep.EVIDENCE))
                .toList();
    }
}
