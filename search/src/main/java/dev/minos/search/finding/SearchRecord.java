package dev.minos.search.finding;

import static dev.minos.report.internal.html.Formats.count;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.stored.Standing;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.search.sweep.SweepRecord;
import dev.minos.search.sweep.Tour;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What entries of journals add up to. Its size depends on the kinds of faults, events, steps and findings and on the
 * shards, and not on the number of episodes. Belongs to one thread.
 */
public final class SearchRecord {
    /** So many episodes that could not be run end a search. */
    public static final int MAX_FAILURES_IN_A_ROW = 3;

    private final List<Entry.Start> starts = new ArrayList<>();
    public final List<Entry.Scope> scopes = new ArrayList<>();
    private final Map<String, LocatedFinding> findings = new LinkedHashMap<>();
    private final Map<String, Long> occurrences = new HashMap<>();
    private final Map<String, Long> conclusions = new HashMap<>();
    private final Map<String, Long> workloads = new TreeMap<>();
    private final Map<String, Long> situations = new TreeMap<>();
    private final Map<String, Long> events = new TreeMap<>();
    private final Map<String, Long> choices = new HashMap<>();
    private final Reasons reasons = new Reasons();
    private final FindingNumbers numbers = new FindingNumbers();
    private final List<Entry.Undecided> undecided = new ArrayList<>();
    private final StruckSteps steps = new StruckSteps();
    private final KnownTotals known = new KnownTotals();
    final Set<String> listedFaults = new LinkedHashSet<>();

    private final Coverage coverage = new Coverage(scopes);
    private final StrategyTotals strategies = new StrategyTotals();
    private final ReplicationCoverage replication = new ReplicationCoverage(scopes);
    private final SearchVerdict verdict = new SearchVerdict(this);

    private Shards shards = new Shards(List.of(), false);
    private Entry.@Nullable End end;
    private final Map<String, SweepRecord> sweeps = new HashMap<>();
    private @Nullable SweepRecord sweep;
    private boolean wasLocked;
    private boolean hasScope;
    private long episodes;
    private long operations;
    private long millis;
    private long failover;
    private long leaderChanges;
    private long plannedFaults;
    private long judgedFaults;
    private long elapsedMillis;

    /** The totals of all journals, with the outcome of the latest. One that several directories have counts once. */
    public static SearchRecord read(List<Path> directories) throws IOException {
        SearchRecord all = new SearchRecord();
        Set<String> seen = new HashSet<>();
        List<Shards.Invocation> invocations = new ArrayList<>();
        for (Path directory : directories.stream().distinct().toList()) {
            for (Journal journal : Journal.in(directory)) {
                SearchRecord own = new SearchRecord();
                own.wasLocked = DirectoryLock.isHeld(SearchDirectory.workOf(journal));
                List<SearchRecord> sums = seen.add(journal.name()) ? List.of(all, own) : List.of(own);
                journal.read(entry -> sums.forEach(sum -> sum.add(entry, directory)));
                invocations.add(new Shards.Invocation(directory, journal.name(), own));
            }
        }
        all.shards = Shards.of(invocations);
        all.end = all.shards.outcome(all);
        return all;
    }

    /** The same as the result of a whole search, for which one shard of several is not enough. */
    public static SearchRecord merge(List<Path> directories) throws IOException {
        SearchRecord all = read(directories);
        all.shards = new Shards(all.shards.latest(), true);
        all.end = all.shards.outcome(all);
        return all;
    }

    public void add(Entry entry, Path directory) {
        if (entry.start() != null) {
            starts.add(entry.start());
            hasScope = false;
            sweep = null;
        }
        if (entry.scope() != null) {
            if (hasScope) {
                scopes.remove(scopes.size() - 1);
            }
            scopes.add(entry.scope());
            listedFaults.addAll(entry.scope().faults());
            hasScope = true;
        }
        if (entry.episode() != null) {
            add(entry.episode());
        }
        Tour tour = entry.tour();
        if (tour != null) {
            // Without a name for the build, two searches or shards may have swept different stores.
            boolean isNamed =
                    !starts.isEmpty() && !starts.get(starts.size() - 1).build().isEmpty();
            sweep = sweeps.computeIfAbsent(
                    tour.setup() + tour.round() + (isNamed ? "" : "/" + starts.size()),
                    unused -> new SweepRecord(tour));
            sweep.add(tour);
        }
        if (entry.attempt() != null && sweep != null) {
            sweep.add(entry.attempt());
        }
        if (entry.undecided() != null) {
            undecided.add(entry.undecided());
        }
        if (entry.end() != null) {
            end = entry.end();
        }
        if (entry.finding() != null) {
            findings.put(entry.finding().key() + entry.finding().run(), new LocatedFinding(entry.finding(), directory));
            if (starts.size() <= 1) {
                numbers.update(groups());
            }
        }
    }

    private void add(Entry.Episode episode) {
        episodes++;
        coverage.add(episode);
        strategies.add(episode);
        replication.add(episode);
        operations += episode.operations();
        plannedFaults += episode.plan().size();
        millis += episode.millis();
        failover = episode.failover();
        elapsedMillis = episode.time() == null ? elapsedMillis : episode.time().afterMillis();
        conclusions.merge(episode.conclusion(), 1L, Long::sum);
        verdict.add(episode);
        episode.choices().forEach(choice -> choices.merge(choice, 1L, Long::sum));
        steps.learn(episode);
        Entry.Results results = episode.results();
        if (results != null) {
            known.add(results);
        }
        if (results != null && !results.findings().isEmpty()) {
            results.findings().forEach(finding -> occurrences.merge(finding, 1L, Long::sum));
        } else if (!episode.finding().isEmpty()) {
            occurrences.merge(results == null ? episode.finding() : results.countsFor(), 1L, Long::sum);
        } else if (!episode.conclusion().equals(Conclusion.EXPECTED.text())) {
            // It proves nothing, so what it reached does not count as tried.
            reasons.add(episode.reason());
            return;
        }
        leaderChanges += episode.leaderChanges();
        judgedFaults += episode.time() == null ? 0 : episode.time().faults();
        episode.tested().forEach(workload -> workloads.merge(workload, 1L, Long::sum));
        episode.situations().forEach(situation -> situations.merge(situation, 1L, Long::sum));
        episode.events().forEach(event -> events.merge(event, 1L, Long::sum));
        steps.addStrikes(episode);
    }

    public Conclusion conclusion() {
        return outcome().outcome();
    }

    public String sentence() {
        return outcome().sentence();
    }

    Entry.End outcome() {
        if (end != null) {
            return end;
        }
        Entry.End soFar = verdict.judged();
        Standing standing = standing();
        if (standing.hasEnded()) {
            return soFar;
        }
        String found = hasNewFailure() ? soFar.sentence() + " " : "";
        return new Entry.End(standing.outcome(List.of(soFar.outcome())), found + standing.sentence());
    }

    /** Returns how far the latest invocations have come. The search runs as long as one of them does. */
    public Standing standing() {
        List<Standing.State> states = latest().map(SearchRecord::state).toList();
        Standing.State state = Stream.of(Standing.State.RUNNING, Standing.State.KILLED)
                .filter(states::contains)
                .findFirst()
                .orElse(Standing.State.ENDED);
        return new Standing(
                state,
                "search",
                "after " + count(latest().mapToLong(SearchRecord::episodes).sum(), "episode"));
    }

    /** Earlier releases stored no end, so their journals count as ended once they have an episode. */
    private Standing.State state() {
        boolean isOfEarlierRelease = episodes > 0 && starts.stream().allMatch(start -> start.continues() == null);
        return Standing.State.of(wasLocked, end != null || isOfEarlierRelease);
    }

    SearchVerdict verdict() {
        return verdict;
    }

    /** An episode of an earlier release may have failed without a line for its finding. */
    boolean hasNewFailure() {
        return findings.isEmpty() ? !occurrences.isEmpty() : !newFindings().isEmpty();
    }

    /** Returns in how many episodes the latest invocations saw each known finding, by its name. */
    public Map<String, Long> known() {
        return latestKnown().episodes();
    }

    /** Returns what each known finding covered in the latest invocations, by its name. */
    public Map<String, KnownCounts> covered() {
        return latestKnown().covered();
    }

    private KnownTotals latestKnown() {
        return KnownTotals.sum(latest().map(own -> own.known));
    }

    public List<String> knownLines() {
        return latestKnown().lines(this::reason);
    }

    String reason(String name) {
        return starts.stream()
                .flatMap(start -> Stream.ofNullable(start.known().get(name)))
                .reduce("", (earlier, later) -> later);
    }

    public List<UnseenFinding> unseen() {
        Map<String, String> all = new TreeMap<>();
        latest().flatMap(own -> own.starts.stream()).forEach(start -> all.putAll(start.known()));
        groups().forEach(group -> all.put(group.finding().id(), group.finding().description()));
        groups().stream()
                .filter(group -> !group.isOutdated())
                .forEach(group -> all.remove(group.finding().id()));
        all.keySet().removeAll(known().keySet());
        return all.entrySet().stream()
                .map(one -> new UnseenFinding(
                        one.getKey(), one.getValue(), latestKnown().wasCleared(one.getKey())))
                .toList();
    }

    private Stream<SearchRecord> latest() {
        return shards.latest().isEmpty()
                ? Stream.of(this)
                : shards.latest().stream().map(Shards.Invocation::own);
    }

    /** The lines that follow the {@link #sentence} of what was {@link #read}. */
    public List<String> remarks() {
        List<String> lines = new ArrayList<>(shards.lines());
        lines.addAll(knownLines());
        lines.addAll(sweepLines());
        unseen().forEach(one -> lines.add(one.text()));
        if (conclusion() != Conclusion.VIOLATED) {
            lines.addAll(replication.lines());
            lines.addAll(coverage.gaps());
            lines.addAll(neverRan());
        }
        return lines;
    }

    /** Returns lines on the faults that were ever listed and are still untested; none if there is no such fault. */
    public List<String> neverRan() {
        return FaultText.neverRan(listedFaults, situations.keySet(), onlySweeps());
    }

    public boolean onlySweeps() {
        return scopes.stream().anyMatch(Entry.Scope::needsCrashPoint);
    }

    public Map<String, StrategyTotals.Totals> strategies() {
        return strategies.byName();
    }

    public ReplicationCoverage replication() {
        return replication;
    }

    public Coverage coverage() {
        return coverage;
    }

    /** The sweep in which the latest search took part. */
    public Optional<SweepRecord> sweep() {
        return Optional.ofNullable(sweep);
    }

    /** Minos cannot tell whether the store has changed, so these lines also say how much of the result is old. */
    public List<String> sweepLines() {
        if (sweep == null) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(sweep.lines());
        long old = sweep.testedOutside(
                latest().flatMap(own -> own.sweep().stream()).toList());
        if (old > 0) {
            lines.add(
                    1,
                    "Earlier searches judged " + old
                            + " of these trials. If the store has changed since, start a new sweep with another --store-build.");
        }
        return lines;
    }

    public Collection<SweepRecord> sweeps() {
        return sweeps.values();
    }

    /** Returns in one line what the episodes with a verdict of one invocation have covered. */
    public String coverageLine() {
        List<String> parts = new ArrayList<>();
        double rate = judgedFaults * 60_000.0 / Math.max(1, elapsedMillis);
        parts.add(String.format(
                Locale.ROOT, "%d of %s (%.1f a minute)", judgedFaults, count(plannedFaults, "planned fault"), rate));
        if (!replication.counts().isEmpty()) {
            parts.add(count(leaderChanges, "election"));
            parts.add(replication.reachedOfAll());
        }
        parts.add(coverage.metOfAll());
        List<String> gaps = new ArrayList<>(List.of(String.join(", ", parts)));
        long undecided = episodes - passed() - violated();
        if (undecided > 0) {
            gaps.add(count(undecided, "episode") + " had no verdict");
        }
        if (!coverage.untested().isEmpty()) {
            gaps.add("no fault met " + String.join(", ", coverage.untested()));
        }
        return String.join("; ", gaps);
    }

    public StruckSteps steps() {
        return steps;
    }

    Shards shards() {
        return shards;
    }

    public List<Entry.Start> starts() {
        return starts;
    }

    /** The union of one part of the scopes. */
    public List<String> inScope(Function<Entry.Scope, List<String>> part) {
        return scopes.stream().map(part).flatMap(List::stream).distinct().toList();
    }

    /** Returns the new findings, then the known ones, then those of continued invocations. */
    public List<FindingGroup> groups() {
        return FindingGroup.of(
                List.copyOf(findings.values()),
                one -> latest().noneMatch(own -> own.findings.containsKey(
                        one.finding().key() + one.finding().run())));
    }

    /** Returns the number of a new finding, which is the one that its search announced unless shards were merged. */
    public int numberOf(FindingGroup group) {
        List<SearchRecord> own = latest().toList();
        int announced = own.size() == 1 ? own.get(0).numbers.of(group) : 0;
        return announced > 0 ? announced : groups().indexOf(group) + 1;
    }

    /** Returns the other numbers under which this invocation has announced a finding. */
    public List<Integer> formerNumbersOf(FindingGroup group) {
        List<Integer> current = groups().stream().map(numbers::of).toList();
        return numbers.announced(group).stream()
                .filter(number -> !current.contains(number))
                .toList();
    }

    /** Returns the group of a kept episode. */
    public FindingGroup groupOf(Entry.Finding finding) {
        return groups().stream()
                .filter(group ->
                        group.episodes().stream().anyMatch(one -> one.finding().equals(finding)))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the episode that speaks for each of the {@link #groups}. */
    public List<LocatedFinding> findings() {
        return groups().stream().map(group -> group.episodes().get(0)).toList();
    }

    public List<Entry.Finding> newFindings() {
        return groups().stream()
                .filter(FindingGroup::isNew)
                .map(FindingGroup::finding)
                .toList();
    }

    /** Returns how many episodes had this finding. Earlier releases counted them by its key, or by its run. */
    public long occurrences(FindingGroup group) {
        return group.episodes().stream()
                .flatMap(one -> Stream.of(
                        one.finding().key() + one.finding().run(),
                        one.finding().key(),
                        one.finding().run()))
                .distinct()
                .mapToLong(name -> occurrences.getOrDefault(name, 0L))
                .sum();
    }

    public long episodes() {
        return episodes;
    }

    public long passed() {
        return conclusions.getOrDefault(Conclusion.EXPECTED.text(), 0L);
    }

    public long violated() {
        return conclusions.getOrDefault(Conclusion.VIOLATED.text(), 0L);
    }

    long testbedFailures() {
        return conclusions.getOrDefault(Conclusion.FAILED.text(), 0L);
    }

    public long operations() {
        return operations;
    }

    /** In episodes with a verdict. */
    public long leaderChanges() {
        return leaderChanges;
    }

    /** The time in episodes. */
    public long millis() {
        return millis;
    }

    /** The latest estimate in milliseconds; 0 before the first episode. */
    public long failover() {
        return failover;
    }

    /** Episodes with a verdict, by workload. */
    public Map<String, Long> workloads() {
        return workloads;
    }

    /** Episodes with a verdict, by each of their {@link Entry.Episode#situations}. */
    public Map<String, Long> situations() {
        return situations;
    }

    /** Episodes with a verdict, by each kind of event in them. */
    public Map<String, Long> events() {
        return events;
    }

    public Map<String, Long> choices() {
        return choices;
    }

    /** Why episodes had no verdict, each kind in the words of its first episode; the most frequent first. */
    public List<Map.Entry<String, Long>> reasons() {
        return reasons.mostFrequentFirst();
    }

    /** Returns the episodes without a verdict that the latest invocations have kept, those of the commonest reason first. */
    public List<Entry.Undecided> undecided() {
        List<String> kinds = reasons().stream()
                .map(reason -> Reasons.kindOf(reason.getKey()))
                .toList();
        return latest().flatMap(own -> own.undecided.stream())
                .sorted(Comparator.comparing(one -> kinds.indexOf(Reasons.kindOf(one.reason()))))
                .toList();
    }
}
