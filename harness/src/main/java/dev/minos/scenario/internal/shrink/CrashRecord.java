package dev.minos.scenario.internal.shrink;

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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps by which the nodes of a run changed their files, and what its faults did there.
 *
 * @param faults those that took effect
 */
public record CrashRecord(List<Seen> seen, List<FaultWindow> faults) {

    private static final long AFTERMATH_NANOS = 700_000_000;

    /**
     * @param count zero if it came only before the run
     * @param cause the last fault that began before the step first came, unless it had long ended
     */
    public record Seen(FileStep step, long count, @Nullable FaultWindow cause) {}

    /** Absent files read as empty. */
    public static CrashRecord read(Path run) throws IOException {
        List<FaultWindow> faults = FaultWindow.read(new RunDirectory(run).faults(), Long.MAX_VALUE).stream()
                .filter(FaultWindow::tookEffect)
                .sorted(Comparator.comparingLong(FaultWindow::fromNanos))
                .toList();
        // A fault counts as healed once the process runs, which is before it has recovered.
        List<RunEvents.Event> restarts = RunEvents.read(run).events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.RESTART.text()))
                .toList();
        List<Seen> seen = new ArrayList<>();
        RunFiles.object(run.resolve(RunEvents.STEPS)).forEachEntry((step, facts) -> {
            long first = facts.path("first").asLong();
            boolean isRecovering = restarts.stream()
                    .anyMatch(event -> event.fromNanos() < first && first - AFTERMATH_NANOS < event.toNanos());
            FaultWindow cause = faults.stream()
                    .filter(fault -> fault.fromNanos() < first)
                    .filter(fault -> isRecovering || first - AFTERMATH_NANOS < fault.toNanos())
                    .reduce((earlier, later) -> later)
                    .orElse(null);
            seen.add(new Seen(FileStep.parse(step), facts.path("count").asLong(), cause));
        });
        return new CrashRecord(seen, faults);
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
