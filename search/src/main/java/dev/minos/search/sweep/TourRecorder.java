package dev.minos.search.sweep;

import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.StoreFacts;
import dev.minos.search.generate.Strategy.Draft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the calls of each {@link Phase} from the first episodes of a sweep. It belongs to one thread at a time. */
final class TourRecorder {
    private static final int ATTEMPTS = 3;

    private final List<SweepFault> faults;
    private final List<ClusterSettings> clusters;
    private final List<Phase> phases = new ArrayList<>();
    private final Map<Phase, Map<String, Long>> recorded = new HashMap<>();
    private final List<Phase> failedRecordings = new ArrayList<>();
    private final IdentityHashMap<Draft, Phase> recording = new IdentityHashMap<>();
    private final StoreFacts facts;
    private long longestNanos;
    private boolean hasPaddedValues;

    /** @param clusters the settings to try; the recorder uses the first on which the store serves */
    TourRecorder(
            List<String> operations, List<SweepFault> faults, DrawContext context, List<ClusterSettings> clusters) {
        this.faults = faults;
        this.facts = context.facts();
        this.clusters = new ArrayList<>(clusters);
        phases.add(new Phase(Phase.Kind.WRITES, ""));
        for (String operation : operations) {
            phases.add(new Phase(Phase.Kind.OPERATION, operation));
            phases.add(new Phase(Phase.Kind.FIRST_OPERATION, operation));
        }
        String aging = operations.stream().findFirst().orElse("");
        phases.add(new Phase(Phase.Kind.RECOVERY, aging));
        if (context.repertoire().options().contains("snapshot-every")) {
            phases.add(new Phase(Phase.Kind.SNAPSHOTS, ""));
        }
        if (faults.contains(SweepFault.ERROR_AND_POWER)) {
            phases.add(new Phase(Phase.Kind.READS, aging));
        }
    }

    ClusterSettings cluster() {
        return clusters.get(0);
    }

    private Stream<Phase> unrecorded() {
        return phases.stream().filter(phase -> !recorded.containsKey(phase));
    }

    Phase next() {
        forgetShortValues();
        return unrecorded()
                .min(Comparator.comparingLong((Phase phase) -> Collections.frequency(failedRecordings, phase)
                                + recording.values().stream()
                                        .filter(other -> other.shown().containsKey(phase))
                                        .count())
                        .thenComparingInt(phase -> -phase.shown().size()))
                .orElse(phases.get(0));
    }

    void started(Draft draft, Phase phase) {
        recording.put(draft, phase);
    }

    /**
     * Discards the recordings once values are padded, because short values do not show the calls that padded ones
     * cause.
     */
    private void forgetShortValues() {
        if (facts.values() == StoreFacts.Values.PADDED && !hasPaddedValues) {
            hasPaddedValues = true;
            recorded.clear();
            recording.clear();
        }
    }

    /**
     * Returns whether this episode has completed the tour.
     *
     * @param run {@link CrashRecord#NONE} if the episode has no verdict
     */
    boolean ended(Draft draft, CrashRecord run) {
        forgetShortValues();
        Phase phase = recording.remove(draft);
        // While value sizes are probed, another job could complete the tour with short values.
        if (phase == null || facts.values() == StoreFacts.Values.BEING_PROBED) {
            return false;
        }
        // A store that fails at the closing crash has shown its calls all the same.
        int last = draft.steps().size() - 1;
        if (run.calls().size() > last + 1 && run.attempts().stream().limit(last).allMatch(FaultSpan::tookEffect)) {
            run.attempts().forEach(fault -> longestNanos = Math.max(longestNanos, fault.fromNanos()));
            phase.shown()
                    .forEach((shown, index) ->
                            recorded.putIfAbsent(shown, run.calls().get(index)));
        } else {
            failedRecordings.add(phase);
        }
        if (recorded.isEmpty()
                && failedRecordings.contains(phases.get(0))
                && failedRecordings.size() > 1
                && clusters.size() > 1) {
            clusters.remove(0);
            failedRecordings.clear();
            recording.clear();
        }
        return unrecorded().allMatch(one -> Collections.frequency(failedRecordings, one) >= ATTEMPTS);
    }

    Tour tour(String setup, int round) {
        Map<Phase, Map<String, Long>> inOrder = new LinkedHashMap<>();
        phases.forEach(phase -> inOrder.put(phase, recorded.getOrDefault(phase, Map.of())));
        List<Tour.Stop> stops = Tour.stops(inOrder, faults);
        List<Phase> idle = phases.stream()
                .filter(phase -> phase.kind() == Phase.Kind.WRITES || phase.kind() == Phase.Kind.OPERATION)
                .filter(recorded::containsKey)
                .filter(phase ->
                        stops.stream().noneMatch(stop -> stop.call().phase().equals(phase)))
                .toList();
        return new Tour(
                setup,
                round,
                stops,
                unrecorded().toList(),
                idle,
                Duration.ofNanos(longestNanos).toMillis());
    }
}
