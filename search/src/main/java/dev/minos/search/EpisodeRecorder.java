package dev.minos.search;

import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.EpisodeResult;
import dev.minos.search.finding.Findings;
import dev.minos.search.finding.Findings.Found;
import dev.minos.search.finding.FinishedEpisode;
import dev.minos.search.finding.Replays;
import dev.minos.search.finding.SearchDirectory;
import dev.minos.search.finding.Suspects;
import dev.minos.search.finding.Triage;
import dev.minos.search.strategy.PlannedEpisode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the episodes and findings of a search to its directory, and replays the findings. It is thread-safe. */
final class EpisodeRecorder {
    /**
     * The limit for {@link #longestCheck}. Only an unmeasured or slow store takes longer for its final checks, which
     * says little about later episodes.
     */
    private static final long USUAL_DEADLINE_MILLIS = 30_000;

    private final Search.Settings settings;
    private final Scope scope;
    private final SearchDirectory directory;
    private final Search.Listener listener;
    private final Episodes episodes;

    private final Engine engine;
    private final Findings findings;
    private final Replays replays;
    private final Suspects suspects = new Suspects();
    private long lastNumber;
    private int lastAnnounced;
    private volatile long longestCheckMillis;

    /** The running search. Its methods take no lock. */
    interface Engine {
        Duration elapsed();

        Duration left();

        void interruptAllBut(WarmCluster spared);
    }

    /** The destinations of a search's results. */
    record Output(SearchDirectory directory, Search.Listener listener, Findings findings) {}

    EpisodeRecorder(Search.Settings settings, Scope scope, Output output, Episodes episodes, Engine engine) {
        this.settings = settings;
        this.scope = scope;
        this.directory = output.directory();
        this.listener = output.listener();
        this.findings = output.findings();
        this.episodes = episodes;

        this.engine = engine;
        replays = new Replays(
                new Replays.Settings(settings.time(), settings.replays(), settings.stopsAtFinding()), findings);
        lastNumber = directory.earlier().episodes();
    }

    synchronized long nextNumber() {
        return ++lastNumber;
    }

    synchronized void showProgress(String activity) {
        listener.progress(directory.own(), (activity + "  " + episodes.progress()).strip());
    }

    /** Returns the longest time that an episode has needed outside its faults and the start of its cluster. */
    Duration longestCheck() {
        return Duration.ofMillis(longestCheckMillis);
    }

    synchronized boolean hasFindings() {
        return !directory.own().groups().isEmpty();
    }

    synchronized boolean isSatisfied() {
        return settings.stopsAtFinding() && !directory.own().newFindings().isEmpty();
    }

    /** Records an episode, and returns its findings that are to be replayed. */
    synchronized List<Found> judge(WarmCluster warm, ClusterUse use, PlannedEpisode next, List<RunResult> results)
            throws IOException, InterruptedException {
        Triage triage = findings.triage(results, warm.earlier());
        EpisodeResult judged = EpisodeResult.of(next, results, triage::isNew);
        RunResult result = judged.result();
        if (isSatisfied() || result.cause() == Cause.INTERRUPTED) {
            return List.of();
        }

        // The first phase is the start of the cluster.
        Map<String, Long> phases = warm.phaseMillis();
        long checkMillis = phases.values().stream().skip(1).reduce(0L, Long::sum) - phases.getOrDefault("running", 0L);
        longestCheckMillis = Math.max(longestCheckMillis, Math.min(checkMillis, USUAL_DEADLINE_MILLIS));
        FinishedEpisode finished = FinishedEpisode.read(judged, checkMillis);
        RunEvents events = finished.events();

        String gap = episodes.ended(use, finished);

        Entry.Time time =
                new Entry.Time(events.strikes().size(), phases, engine.elapsed().toMillis());
        recordScope();
        results.forEach(one -> suspects.warn(next.number(), one, listener::line));
        judged.gatherClusterFiles();

        if (!judged.hasFailed()) {
            List<String> names =
                    episodes.regressions.retriedBy(next, events.strikes().size());
            record(judged.entry(episodes.profile(), finished, gap, List.of(), names, time));
            if (result.conclusion() != Conclusion.EXPECTED) {
                keepUndecided(result, directory.kept(next.number()));
            }
            return List.of();
        }
        List<Found> found = findings.add(
                judged, triage, new Findings.Moment(engine.elapsed(), use.jobs), replays.forKnown(engine.left()));
        // A failure may end an episode before its last fault.
        List<String> retried = episodes.regressions.retriedBy(next, Integer.MAX_VALUE);
        record(judged.entry(episodes.profile(), finished, gap, found, retried, time));
        episodes.failed(use, next, !found.get(0).isNew());
        for (Found one : found) {
            findings.keepEarlier(one, warm.earlier());
            if (one.isNew()) {
                announce(warm, one.finding());
            }
        }
        return found.stream().filter(Found::needsReplays).toList();
    }

    private void keepUndecided(RunResult result, Path target) throws IOException {
        Optional<Entry.Undecided> kept = suspects.keep(result.sentence(), result.directory(), target);
        if (kept.isPresent()) {
            directory.add(Entry.of(kept.get()));
        }
    }

    private void announce(WarmCluster warm, Entry.Finding finding) throws IOException {
        int number = directory.own().numberOf(directory.own().groupOf(finding));
        if (number > lastAnnounced) {
            lastAnnounced = number;
            listener.found(finding, number);
        }
        directory.writePage();
        if (settings.stopsAtFinding()) {
            engine.interruptAllBut(warm);
        }
    }

    void reproduce(WarmCluster warm, Found found) throws IOException, InterruptedException {
        Replays.Time allowed =
                found.isNew() ? replays.forNew(engine.left(), episodes.profile()) : replays.forKnown(engine.left());
        Entry.Finding replayed = replays.run(found, scope.faultNames().contains("slow"), allowed);
        synchronized (this) {
            Entry.Finding recorded = findings.record(replayed);
            if (!found.isNew() && directory.own().newFindings().contains(recorded)) {
                announce(warm, recorded);
            }
        }
    }

    synchronized void recordScope() throws IOException {
        if (!directory.own().scopes.contains(scope.entry())) {
            directory.add(Entry.of(scope.entry()));
        }
    }

    synchronized void record(Entry.Episode episode) throws IOException {
        for (Entry entry : episodes.recorded(episode)) {
            directory.add(entry);
        }
    }

    void interrupt() {
        findings.interrupt();
    }
}
