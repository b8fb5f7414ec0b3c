package dev.minos.scenario.internal.shrink;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.Fault;
import dev.minos.fault.PowerFault;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.result.DiskFaults;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.result.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps by which the nodes of a run changed their files, and what its faults did there.
 *
 * @param faults those that took effect
 * @param triggers those that were armed, whether or not their event came
 */
public record CrashRecord(
        List<Seen> seen, List<FaultWindow> faults, List<String> triggers, List<RunEvents.Event> restarts) {

    private static final long AFTERMATH_NANOS = 700_000_000;

    /** @param count zero if it came only before the run */
    public record Seen(FileStep step, long count, List<Occurrence> occurrences) {
        /** Returns the cause of its first occurrence. */
        public @Nullable FaultWindow cause() {
            return occurrences.get(0).cause();
        }
    }

    /**
     * @param cause the last fault that began before the step came, unless it had long ended
     * @param delayMillis the time since that fault began, or since it let a node start again
     */
    public record Occurrence(@Nullable FaultWindow cause, long delayMillis) {}

    /** Absent files read as empty. */
    public static CrashRecord read(Path run) throws IOException {
        List<FaultWindow> all = FaultWindow.read(new RunDirectory(run).faults(), Long.MAX_VALUE);
        // An operation whose node crashes is never confirmed, but has taken steps until then.
        List<FaultWindow> begun = all.stream()
                .filter(fault -> fault.tookEffect() || !fault.nodes().isEmpty())
                .sorted(Comparator.comparingLong(FaultWindow::fromNanos))
                .toList();
        // A fault counts as healed once the process runs, which is before it has recovered.
        List<RunEvents.Event> restarts = RunEvents.read(run).events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.RESTART.text()))
                .toList();
        List<Seen> seen = new ArrayList<>();
        RunFiles.object(run.resolve(RunEvents.STEPS)).forEachEntry((step, facts) -> {
            List<Occurrence> occurrences = new ArrayList<>();
            for (JsonNode time : facts.path("times").isEmpty() ? List.of(facts.path("first")) : facts.path("times")) {
                occurrences.add(occurrence(time.asLong(), begun, restarts));
            }
            seen.add(new Seen(FileStep.parse(step), facts.path("count").asLong(), occurrences));
        });
        List<String> triggers = all.stream()
                .flatMap(fault -> Stream.ofNullable(fault.trigger()))
                .toList();
        return new CrashRecord(
                seen, begun.stream().filter(FaultWindow::tookEffect).toList(), triggers, restarts);
    }

    private static Occurrence occurrence(long nanos, List<FaultWindow> faults, List<RunEvents.Event> restarts) {
        OptionalLong restart = restarts.stream()
                .filter(event -> event.fromNanos() < nanos && nanos - AFTERMATH_NANOS < event.toNanos())
                .mapToLong(RunEvents.Event::fromNanos)
                .max();
        return faults.stream()
                .filter(fault -> fault.fromNanos() < nanos)
                .filter(fault -> restart.isPresent() || nanos - AFTERMATH_NANOS < fault.toNanos())
                .reduce((earlier, later) -> later)
                .map(fault ->
                        new Occurrence(fault, (nanos - Math.max(fault.fromNanos(), restart.orElse(0))) / 1_000_000))
                .orElse(new Occurrence(null, 0));
    }

    /** Returns the faults that no crash point cut short, either while they were active or in the recovery from them. */
    public Set<FaultWindow> uninterrupted() {
        Set<FaultWindow> whole = new HashSet<>(faults);
        for (FaultWindow strike : faults) {
            long nanos = strike.fromNanos();
            if (strike.evidence().containsKey(FileStep.EVIDENCE)) {
                whole.removeIf(fault -> !fault.equals(strike) && fault.covers(nanos));
                if (restarts.stream().anyMatch(event -> event.fromNanos() < nanos && nanos < event.toNanos())) {
                    whole.remove(occurrence(nanos, faults, restarts).cause());
                }
            }
        }
        return whole;
    }

    public boolean hasAwaited(FileStep step) {
        return triggers.stream().anyMatch(trigger -> trigger.startsWith("file " + step.text() + " within "));
    }

    /** Without those that came only before the run, where no fault can strike. */
    public List<String> steps() {
        return seen.stream()
                .filter(one -> one.count() > 0)
                .map(one -> one.step().text())
                .toList();
    }

    public boolean usedStrictDisk() {
        return faults.stream().map(FaultWindow::fault).anyMatch(CrashRecord::isStrict);
    }

    /** Returns whether a line is a power failure on a strict disk. */
    public static boolean isStrict(String fault) {
        return FaultKind.find(fault).orElse(null) == FaultKind.UNSYNC_DROP
                && ((PowerFault) Fault.parse(fault)).strict();
    }

    /** Each as {@code FAULT at STEP}, without the fault's target. */
    public List<String> struck() {
        return faults.stream()
                .filter(fault -> steps().contains(fault.evidence().getOrDefault(FileStep.EVIDENCE, "")))
                .map(fault -> FaultKind.verbOf(fault.fault()) + (isStrict(fault.fault()) ? " strict" : "") + " at "
                        + fault.evidence().get(FileStep.EVIDENCE))
                .toList();
    }

    /** The line of a fault and, if it struck at a step, the moment and what the disks did. */
    static String text(FaultWindow fault) {
        return fault.fault() + (fault.evidence().containsKey(FileStep.EVIDENCE) ? DiskFaults.details(fault) : "");
    }
}
