package dev.minos.scenario.internal.judge.verdict;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes what the faults of a failed run did to the disks. They need not be the cause of the failure. */
public final class DiskFaults {
    private static final int MOST_LISTED = 10;
    private static final Map<FaultKind, String> EFFECTS = Map.of(
            FaultKind.KILL, "crashed",
            FaultKind.UNSYNC_DROP, "lost power",
            FaultKind.TORN_WRITE, "lost power during a write",
            FaultKind.DISK_ERROR, "got an I/O error");

    private DiskFaults() {}

    /** Returns the {@link #sentences} of a run if the store failed it. */
    public static List<String> of(RunDirectory run, RunVerdict verdict) {
        try {
            return verdict.isStoreFailure() ? sentences(FaultSpan.read(run.faults())) : List.of();
        } catch (IOException unreadable) {
            return List.of("The faults cannot be read: " + Reason.of(unreadable));
        }
    }

    /**
     * Returns a sentence for each of the last crash points, for the last power failure, and for the disk that they
     * assume.
     */
    public static List<String> sentences(List<FaultSpan> all) {
        List<FaultSpan> faults = all.stream()
                .filter(FaultSpan::tookEffect)
                .sorted(Comparator.comparingLong(FaultSpan::fromNanos))
                .toList();
        FaultSpan power = faults.stream()
                .filter(DiskFaults::isPowerFailure)
                .reduce((earlier, later) -> later)
                .orElse(null);
        List<String> struck = faults.stream()
                .filter(fault -> fault.equals(power) || fault.log().evidence().containsKey(FileStep.EVIDENCE))
                .map(fault -> "At " + Phrases.seconds(fault.fromNanos()) + ", " + String.join(", ", fault.nodes()) + " "
                        + effect(fault) + details(fault) + ".")
                .toList();
        List<String> sentences =
                new ArrayList<>(struck.subList(Math.max(0, struck.size() - MOST_LISTED), struck.size()));
        sentences.addAll(harshness(faults));
        return sentences;
    }

    /** Returns the {@link #harshness} of a run's faults; none if they cannot be read. */
    public static List<String> harshness(RunDirectory run) {
        try {
            return harshness(FaultSpan.read(run.faults()));
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns a sentence for each thing that the disks did and that ext4 on a usual device does not. */
    public static List<String> harshness(List<FaultSpan> faults) {
        return faults.stream()
                .map(fault -> fault.log().evidence().getOrDefault(DiskSteps.HARSHNESS, ""))
                .filter(text -> !text.isEmpty())
                .distinct()
                .map(disk -> "The failure may need " + disk + ".")
                .toList();
    }

    private static boolean isPowerFailure(FaultSpan fault) {
        return fault.kind() == FaultKind.UNSYNC_DROP || fault.kind() == FaultKind.TORN_WRITE;
    }

    private static String effect(FaultSpan fault) {
        String other = "met '" + fault.fault() + "'";
        return fault.kind() == null ? other : EFFECTS.getOrDefault(fault.kind(), other);
    }

    /** Returns the step at which the fault struck, after a space; empty if it had none. */
    public static String moment(FaultSpan fault) {
        String step = fault.log().evidence().get(FileStep.EVIDENCE);
        return step == null ? "" : " " + FileStep.parse(step).moment();
    }

    /** Returns the step at which the fault struck, if any, and what the disks did, each after a space. */
    public static String details(FaultSpan fault) {
        String damage = fault.nodes().stream()
                .filter(fault.log().evidence()::containsKey)
                .map(node -> node + ": "
                        + fault.log().evidence().getOrDefault(node, "").split("; then ", 2)[0])
                .collect(Collectors.joining("; ", " (", ")"));
        return moment(fault) + (fault.kind() == FaultKind.KILL ? "" : damage);
    }
}
