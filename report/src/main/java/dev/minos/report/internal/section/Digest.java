package dev.minos.report.internal.section;

import dev.minos.fault.FaultLog;
import dev.minos.history.History;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Traffic;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.record.Reached;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.shrink.Rate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** A summary of one run, for comparing runs side by side. */
public record Digest(
        RunOverview run,
        List<String> kinds,
        List<String> labels,
        double seconds,
        int[] answered,
        List<FaultSpan> faults,
        Rate recurrence) {
    /** The number of slices in the throughput curve. */
    private static final int SLICES = 60;

    /** The amount by which the length of a fault that ends at an event may differ from run to run. */
    private static final long JITTER_NANOS = 500_000_000;

    public static Digest of(Path runDirectory) throws IOException {
        Run run = Run.read(runDirectory, Run.Source.STORED);
        RunSection section = new RunSection(run);
        Traffic traffic = section.traffic();
        return new Digest(
                section.overview(),
                traffic.kinds(),
                traffic.labels(),
                run.servedSeconds(),
                answered(run),
                run.timeline().faults().stream().filter(FaultSpan::tookEffect).toList(),
                Rate.of(Objects.requireNonNull(run.recorded())));
    }

    /**
     * Returns the faults that struck less often in the other run, or for less than half as long. A role may resolve to
     * another node there.
     */
    public List<String> faultsMissingIn(Digest other) {
        List<FaultSpan> theirs = new ArrayList<>(other.faults);
        List<String> missing = new ArrayList<>();
        for (FaultSpan fault : faults) {
            long held = fault.log().phase() == FaultLog.Phase.HEALED ? nanos(fault) : 0;
            List<String> names = List.of(intent(fault), withoutSeed(fault.fault()));
            String text = intent(fault) + (held > JITTER_NANOS ? " for " + Formats.duration(held) : "");
            theirs.stream()
                    .filter(one -> names.contains(intent(one)) && nanos(one) >= Math.min(held / 2, held - JITTER_NANOS))
                    .min(Comparator.comparing((FaultSpan one) -> names.indexOf(intent(one)))
                            .thenComparingLong(Digest::nanos))
                    .ifPresentOrElse(theirs::remove, () -> missing.add(text));
        }
        return missing;
    }

    /** Returns the faults that struck less than half as often per round as in those runs together. */
    public List<String> faultsRarerThanIn(List<Digest> others) {
        long theirRounds = others.stream().mapToLong(Digest::rounds).sum();
        List<String> own = faults.stream().map(Digest::intent).toList();
        List<String> theirs = others.stream()
                .flatMap(other -> other.faults.stream())
                .map(Digest::intent)
                .toList();
        return theirs.stream()
                .distinct()
                .filter(fault -> 2L * Collections.frequency(own, fault) * theirRounds
                        < Collections.frequency(theirs, fault) * rounds())
                .map(fault -> fault + " in most rounds")
                .toList();
    }

    private long rounds() {
        return run.judgement().recorded().conditions().reached().counts().getOrDefault(Reached.ROUND, 1L);
    }

    private static long nanos(FaultSpan fault) {
        return fault.certain().toNanos() - Math.max(0, fault.certain().fromNanos());
    }

    private static String intent(FaultSpan fault) {
        return withoutSeed(fault.log().intent());
    }

    private static String withoutSeed(String line) {
        return line.replaceFirst(" seed -?\\d+$", "");
    }

    /** Counts the served operations of all kinds in each of {@link #SLICES} equal slices of the run. */
    private static int[] answered(Run run) {
        int[] counts = new int[SLICES];
        History history = run.history();
        long length = run.servedUntilNanos() - run.startNanos() + 1;
        for (int i = 0; i < history.size(); i++) {
            long at = history.completedNanos(i) - run.startNanos();
            if (Served.is(history, i) && at >= 0 && at < length) {
                counts[(int) (at * SLICES / length)]++;
            }
        }
        return counts;
    }

    public double perSecond(int slice) {
        return answered[slice] * SLICES / seconds;
    }
}
