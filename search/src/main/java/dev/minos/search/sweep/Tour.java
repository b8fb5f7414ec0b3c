package dev.minos.search.sweep;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.NthFile;
import dev.minos.search.strategy.StepMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The distinct disk calls of a store, and the faults that a sweep owes each. A search writes it to its journal before
 * its first trial.
 *
 * @param setup what a later search must have in common with this one to continue it
 * @param round how many sweeps with that setup came before
 * @param unrecorded the phases that could not be run
 * @param idle the writes and operations that ran without a call of their own
 * @param millis the length of its longest recording; 0 in the journals of earlier releases
 */
public record Tour(
        String setup,
        int round,
        List<Stop> stops,
        List<Phase> unrecorded,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Phase> idle,
        long millis) {

    /** Of files that differ only in their numbers. An operation's fsyncs count in all that the run has listed. */
    private static final int MOST_FILES = 3;

    /** @param trigger the argument of the {@code file} trigger that holds it */
    public record Call(Phase phase, String trigger) {

        NthFile file() {
            return NthFile.parse(trigger).orElse(new NthFile(trigger, 1, false));
        }

        FileStep step() {
            return FileStep.parse(file().step());
        }

        String text() {
            return phase.text() + ": " + trigger;
        }
    }

    /** @param millis from the beginning of its phase to the call */
    public record Stop(Call call, long millis, List<SweepFault> faults) {}

    /** @param recorded the time of each call, by its phase */
    static List<Stop> stops(Map<Phase, Map<String, Long>> recorded, List<SweepFault> possible) {
        Map<Call, Long> all = new LinkedHashMap<>();
        recorded.forEach((phase, calls) -> calls.forEach((call, millis) -> all.put(new Call(phase, call), millis)));
        Set<String> synced = all.keySet().stream()
                .map(Call::step)
                .filter(step -> step.operation().equals("fsync"))
                .map(FileStep::path)
                .collect(Collectors.toSet());
        List<Stop> stops = new ArrayList<>();
        all.forEach((call, millis) -> {
            boolean isSynced = synced.contains(call.step().path());
            List<SweepFault> faults = possible.stream()
                    .filter(fault -> fault.mattersAt(call.step(), isSynced))
                    .filter(fault -> fault != SweepFault.ERROR_AND_RETRY || !call.phase.isRecovery())
                    .toList();
            if (!faults.isEmpty()
                    && belongsToItsPhase(call, isSynced)
                    && all.keySet().stream().noneMatch(other -> repeats(call, other))) {
                stops.add(new Stop(call, millis, faults));
            }
        });
        return stops;
    }

    private static boolean belongsToItsPhase(Call call, boolean isSynced) {
        String operation = call.step().operation();
        // A recovery writes many scratch files, and each of its trials costs two restarts.
        boolean isScratch = call.phase.kind() == Phase.Kind.RECOVERY && !isSynced;
        return call.file().sinceRestart() == call.phase.isRecovery()
                && operation.equals(FileStep.READ) == (call.phase.kind() == Phase.Kind.READS)
                && (call.file().number() <= (isScratch ? 1 : MOST_FILES)
                        || (operation.equals("fsync") && call.phase.isOperation()));
    }

    /** Clients write in every phase, and the two runs of an operation have most calls in common. */
    private static boolean repeats(Call call, Call other) {
        if (other.phase.kind() == Phase.Kind.WRITES) {
            return !call.equals(other) && call.trigger.equals(other.trigger);
        }
        return call.phase.kind() == Phase.Kind.FIRST_OPERATION
                && other.phase.equals(new Phase(Phase.Kind.OPERATION, call.phase.operation()))
                && StepMap.action(call.step()).equals(StepMap.action(other.step()))
                && call.file().number() == other.file().number();
    }

    /** The milliseconds from the beginning of a phase to its last new call. */
    long length(Phase phase) {
        return stops.stream()
                .filter(stop -> stop.call.phase.equals(phase))
                .mapToLong(Stop::millis)
                .max()
                .orElse(0);
    }
}
