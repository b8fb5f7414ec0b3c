package dev.minos.search.finding;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.execute.reuse.SharedCluster;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.rule.BeyondPromise;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.strategy.Measurements;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.strategy.Upgrades;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an episode shows.
 *
 * @param result that of the workload which speaks for it: one with a new symptom, or with a known one, or one that passed
 * @param symptoms those of that workload that nothing excuses
 * @param others the other workloads that have failed too
 */
public record EpisodeResult(
        PlannedEpisode episode,
        List<RunResult> all,
        RunResult result,
        List<FailureKind> symptoms,
        List<EpisodeResult> others) {
    /** @param all in the order of the episode's parts */
    public static EpisodeResult of(PlannedEpisode episode, List<RunResult> all, Predicate<FailureKind> isNew)
            throws IOException {
        List<EpisodeResult> each = new ArrayList<>();
        for (RunResult result : all) {
            each.add(new EpisodeResult(episode, all, result, symptoms(episode, result), List.of()));
        }
        EpisodeResult first = Collections.max(
                each,
                Comparator.comparing(
                                (EpisodeResult one) -> one.failures().stream().anyMatch(isNew))
                        .thenComparing(one -> one.symptoms.stream().anyMatch(FailureKind::isWrongData))
                        .thenComparing(EpisodeResult::hasFailed)
                        .thenComparing(one -> Suspects.suspicion(
                                        one.result.verdict().notes().clauses(Effect.UNTESTED))
                                .isPresent())
                        .thenComparing(one -> hasPassed(one.result))
                        // A replay has only this workload, and large values may be why the store failed for all.
                        .thenComparing(one -> hasPassed(one.result) ? 0 : largestValue(one.result)));
        each.remove(first);
        each.removeIf(one -> !one.hasFailed());
        return new EpisodeResult(episode, all, first.result, first.symptoms, each);
    }

    private static int largestValue(RunResult result) {
        return result.scenario().workload().kind().valueSize().most();
    }

    private static List<FailureKind> symptoms(PlannedEpisode episode, RunResult result) throws IOException {
        if (result.conclusion() != Conclusion.VIOLATED) {
            return List.of();
        }
        Set<FailureKind.Category> excused = result.verdict().notes().has(Effect.INTERRUPTED)
                ? Symptoms.EXCUSED_BY_A_SIGNAL
                : episode.handling().excused();
        return Symptoms.without(excused, result.cause(), FailureKind.findings(new RecordedRun(result.directory())))
                .stream()
                .filter(kind -> !BeyondPromise.excuses(result.verdict(), kind))
                .toList();
    }

    /** Returns the independent failures. The workload's result counts as known only if each of them is known. */
    List<FailureKind> failures() {
        return Symptoms.independent(symptoms);
    }

    List<EpisodeResult> workloads() {
        return Stream.concat(Stream.of(this), others.stream()).toList();
    }

    public boolean hasFailed() {
        return !symptoms.isEmpty();
    }

    private static boolean hasPassed(RunResult result) {
        return result.conclusion() == Conclusion.EXPECTED;
    }

    /**
     * Returns the episode's line in the journal.
     *
     * @param gap why it tested too little for its kind; null if it tested enough
     * @param found what each of its failures counts for
     * @param names the findings whose scenario it is
     */
    public Entry.Episode entry(
            StoreProfile profile,
            FinishedEpisode finished,
            @Nullable String gap,
            List<Findings.Found> found,
            List<String> names,
            Entry.@Nullable Time time) {
        RunEvents events = finished.events();
        CrashRecord crashes = finished.crashes();
        Entry.Finding finding = found.isEmpty() ? null : found.get(0).finding();
        List<Entry.Covered> covered = found.stream()
                .flatMap(one -> Stream.ofNullable(one.covered()))
                .distinct()
                .toList();

        Stream<String> struck = events.strikes().stream()
                .flatMap(strike -> strike.during().isEmpty()
                        ? Stream.of(strike.testedVerb())
                        : strike.during().stream().map(event -> strike.testedVerb() + " " + event));
        Stream<String> disks = crashes.usedStrictDisk() ? Stream.of(FaultFamily.STRICT_DISK.text()) : Stream.of();
        return new Entry.Episode(
                episode.number(),
                workload(result),
                episode.fitted().nodes(),
                episode.fitted().plan().lines(),
                episode.drawn().choices(),
                (hasPassed(result) && gap != null ? Conclusion.UNKNOWN : finished.conclusion()).text(),
                hasFailed() ? "" : hasPassed(result) ? Objects.requireNonNullElse(gap, "") : result.sentence(),
                all.stream().mapToLong(RunResult::operations).sum(),
                result.took().toMillis(),
                profile.knowsFailover() ? profile.failover() : 0,
                Stream.concat(struck, disks).distinct().toList(),
                events.events().stream().map(RunEvents.Event::kind).distinct().toList(),
                finding == null ? "" : finding.key(),
                Measurements.changes(events).size(),
                episode.isProbe(),
                all.stream().anyMatch(Measurements::hasFailedOver),
                // Crash points run on the first build, and cannot reach the steps of an upgrade.
                Upgrades.areIn(episode.fitted()) ? List.of() : crashes.steps(),
                crashes.struck(),
                all.stream()
                        .filter(other -> hasPassed(other) && !other.equals(result))
                        .map(this::workload)
                        .toList(),
                time,
                profile,
                new Entry.Results(
                        all.stream().map(this::outcome).toList(),
                        finding == null ? "" : finding.run(),
                        covered.stream().map(Entry.Covered::entry).distinct().toList(),
                        hasPassed(result) && gap == null ? names : List.of(),
                        found.stream()
                                .map(one -> one.finding().key() + one.finding().run())
                                .distinct()
                                .toList(),
                        covered,
                        names.stream()
                                .filter(name -> covered.stream()
                                        .anyMatch(one -> one.entry().equals(name)))
                                .toList()),
                episode.strategy(),
                finished.situations());
    }

    private Entry.Outcome outcome(RunResult one) {
        return new Entry.Outcome(workload(one), one.conclusion().text(), hasPassed(one) ? "" : one.sentence());
    }

    /** Moves the files of a stopped cluster to the run that speaks for the episode, from whichever run has them. */
    public void gatherClusterFiles() throws IOException {
        for (RunResult other : all) {
            Path nodes = new RunDirectory(other.directory()).nodes();
            if (!hasPassed(result) && !other.equals(result) && Files.exists(nodes)) {
                SharedCluster.moveMissing(nodes, new RunDirectory(result.directory()).nodes());
            }
        }
    }

    /** Returns the line of an episode that could not run. */
    public static Entry.Episode unstarted(PlannedEpisode episode, StoreProfile profile, String reason) {
        long number = episode.number();
        String name = episode.drawn().workload();
        int nodes = episode.fitted().nodes();
        List<String> plan = episode.fitted().plan().lines();
        List<String> choices = episode.drawn().choices();
        String failed = Conclusion.FAILED.text();
        long failover = profile.knowsFailover() ? profile.failover() : 0;
        boolean isProbe = episode.isProbe();
        List<String> none = List.of();
        return new Entry.Episode(
                number,
                name,
                nodes,
                plan,
                choices,
                failed,
                reason,
                0,
                0,
                failover,
                none,
                none,
                "",
                0,
                isProbe,
                false,
                none,
                none,
                none,
                null,
                profile,
                null,
                episode.strategy(),
                none);
    }

    private String workload(RunResult one) {
        return episode.drawn().parts().get(all.indexOf(one)).workload();
    }
}
