package dev.minos.search.internal;

import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Conclusion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What entries of journals add up to. Its size depends on the kinds of faults, events, steps and findings and on the
 * shards, and not on the number of episodes. Belongs to one thread.
 */
public final class SearchRecord {
    /** Fewer passed episodes show too little, and so do fewer than a third of all. */
    private static final int LEAST_PASSED = 3;

    /** So many episodes that could not be run end a search. */
    static final int MAX_FAILURES_IN_A_ROW = 3;

    private static final int MAX_REASONS = 30;
    private static final int REASON_LENGTH = 240;

    private final List<Entry.Start> starts = new ArrayList<>();
    private final List<Entry.Scope> scopes = new ArrayList<>();
    private final Map<String, Located> findings = new LinkedHashMap<>();
    private final Map<String, Long> occurrences = new HashMap<>();
    private final Map<String, Long> conclusions = new HashMap<>();
    private final Map<String, Long> workloads = new TreeMap<>();
    private final Map<String, Long> situations = new TreeMap<>();
    private final Map<String, Long> events = new TreeMap<>();
    private final Map<String, Long> choices = new HashMap<>();
    private final Map<String, Long> reasons = new HashMap<>();
    private final Map<String, String> examples = new HashMap<>();
    private final Map<String, Map<String, Long>> steps = new TreeMap<>();
    private final Map<String, Long> known = new HashMap<>();
    private final Set<String> cleared = new HashSet<>();
    private final Set<String> listedFaults = new LinkedHashSet<>();

    private final Coverage coverage = new Coverage(scopes);

    private Shards shards = new Shards(List.of());
    private Entry.@Nullable End end;
    private boolean hasScope;
    private boolean hasFailedOver;
    private long episodes;
    private long operations;
    private long millis;
    private long failover;
    private long leaderChanges;
    private long unstartedInARow;
    private long withFaults;
    private long judgedFaults;
    private long elapsedMillis;
    private long passedWithFaults;
    private long failedWithFaults;

    /** A finding, and the directory of the search that has its files. */
    public record Located(Entry.Finding finding, Path directory) {
        Path run() {
            return directory.resolve(finding.run());
        }

        Path scenario() {
            return directory.resolve(finding.reproduction().scenario());
        }
    }

    /**
     * An earlier or known finding that the latest invocations did not see.
     *
     * @param retried whether its scenario ran and passed
     */
    public record Unseen(String id, String description, boolean retried) {
        public String text() {
            return (retried ? "Not seen again, and its scenario passed: " : "Not retried: ") + description + " (" + id
                    + ").";
        }
    }

    /** The totals of all journals, with the outcome of the latest. One that several directories have counts once. */
    public static SearchRecord read(List<Path> directories) throws IOException {
        SearchRecord all = new SearchRecord();
        Set<String> seen = new HashSet<>();
        List<Shards.Invocation> invocations = new ArrayList<>();
        for (Path directory : directories.stream().distinct().toList()) {
            for (Journal journal : Journal.in(directory)) {
                SearchRecord own = new SearchRecord();
                List<SearchRecord> sums = seen.add(journal.name()) ? List.of(all, own) : List.of(own);
                journal.read(entry -> sums.forEach(sum -> sum.add(entry, directory)));
                invocations.add(new Shards.Invocation(directory, journal.name(), own));
            }
        }
        all.shards = Shards.of(invocations);
        all.end = all.shards.outcome(all);
        return all;
    }

    public void add(Entry entry, Path directory) {
        if (entry.start() != null) {
            starts.add(entry.start());
            hasScope = false;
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
        if (entry.end() != null) {
            end = entry.end();
        }
        if (entry.finding() != null) {
            findings.merge(
                    entry.finding().key() + entry.finding().run(),
                    new Located(entry.finding(), directory),
                    SearchRecord::better);
        }
    }

    /** A later finding in one directory is about the store as it is now. Among shards, the more reliable one is shown. */
    private static Located better(Located earlier, Located later) {
        return earlier.directory().equals(later.directory()) || rate(later) >= rate(earlier) ? later : earlier;
    }

    static double rate(Located located) {
        Entry.Reproduction reproduction = located.finding().reproduction();
        return reproduction.replays() == 0 ? 0 : (double) reproduction.failed() / reproduction.replays();
    }

    private void add(Entry.Episode episode) {
        episodes++;
        coverage.add(episode);
        operations += episode.operations();
        millis += episode.millis();
        failover = episode.failover();
        elapsedMillis = episode.time() == null ? elapsedMillis : episode.time().afterMillis();
        boolean isUnstarted = episode.conclusion().equals(Conclusion.FAILED.text()) && episode.millis() == 0;
        unstartedInARow = isUnstarted ? unstartedInARow + 1 : 0;
        conclusions.merge(episode.conclusion(), 1L, Long::sum);
        if (!episode.plan().isEmpty() && !episode.measuring()) {
            withFaults++;
            failedWithFaults += episode.finding().isEmpty() ? 0 : 1;
            passedWithFaults += episode.conclusion().equals(Conclusion.EXPECTED.text()) ? 1 : 0;
        }
        episode.choices().forEach(choice -> choices.merge(choice, 1L, Long::sum));
        episode.steps().forEach(this::strikesAt);
        Entry.Results results = episode.results();
        if (results != null) {
            cleared.addAll(results.cleared());
            results.known().forEach(name -> known.merge(name, 1L, Long::sum));
        }
        if (!episode.finding().isEmpty()) {
            occurrences.merge(results == null ? episode.finding() : results.countsFor(), 1L, Long::sum);
        } else if (!episode.conclusion().equals(Conclusion.EXPECTED.text())) {
            // It proves nothing, so what it reached does not count as tried.
            reasons.merge(firstOfItsKind(episode.reason()), 1L, Long::sum);
            return;
        }
        leaderChanges += episode.leaderChanges();
        judgedFaults += episode.time() == null ? 0 : episode.time().faults();
        hasFailedOver |= episode.failedOver();
        episode.tested().forEach(workload -> workloads.merge(workload, 1L, Long::sum));
        episode.situations().forEach(situation -> situations.merge(situation, 1L, Long::sum));
        episode.events().forEach(event -> events.merge(event, 1L, Long::sum));
        episode.struck().stream()
                .distinct()
                .map(strike -> strike.split(" at ", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> strikesAt(parts[1]).merge(parts[0], 1L, Long::sum));
    }

    private Map<String, Long> strikesAt(String step) {
        return steps.computeIfAbsent(step, unused -> new HashMap<>());
    }

    /** Reasons are of one kind if their first clauses differ only in numbers. */
    private String firstOfItsKind(String reason) {
        String kind = reason.split("; |\\. ", 2)[0].replaceAll("\\d+([.,]\\d+)*|\\.$", "");
        if (examples.size() < MAX_REASONS) {
            examples.putIfAbsent(
                    kind, reason.length() > REASON_LENGTH ? reason.substring(0, REASON_LENGTH) + "…" : reason);
        }
        return examples.getOrDefault(kind, "Other reasons.");
    }

    public Conclusion conclusion() {
        return outcome().outcome();
    }

    public String sentence() {
        return outcome().sentence();
    }

    /** Earlier releases stored none, so only the episodes can tell how their journals ended. */
    Entry.End outcome() {
        if (end != null) {
            return end;
        }
        return episodes > 0 && starts.stream().allMatch(start -> start.continues() == null)
                ? judged()
                : cutShort(Conclusion.UNKNOWN, "The search is unfinished: it was killed, or is still running.");
    }

    /** The outcome of an invocation that did not reach its end. Its findings still count. */
    Entry.End cutShort(Conclusion conclusion, String why) {
        Entry.End soFar = judged();
        return soFar.outcome() == Conclusion.VIOLATED
                ? new Entry.End(Conclusion.VIOLATED, soFar.sentence() + " " + why)
                : new Entry.End(conclusion, why);
    }

    /** The outcome of an invocation that ends with these episodes. */
    Entry.End judged() {
        String in = " in " + count(episodes, "episode");
        if (findings.isEmpty() ? !occurrences.isEmpty() : !newFindings().isEmpty()) {
            return new Entry.End(Conclusion.VIOLATED, found() + in + ".");
        }
        if (unstartedInARow >= MAX_FAILURES_IN_A_ROW
                || (passed() == 0 && conclusions.getOrDefault(Conclusion.FAILED.text(), 0L) > episodes / 2)) {
            return new Entry.End(Conclusion.FAILED, "The testbed failed" + in + ".");
        }
        return shortfall() == null
                ? new Entry.End(Conclusion.EXPECTED, found() + in + "; " + passed() + " passed.")
                : new Entry.End(Conclusion.UNKNOWN, "Too little was tested: " + shortfall() + ".");
    }

    /** Returns the start of the sentence on an outcome. */
    String found() {
        int fresh = newFindings().size();
        String novel = knownLines().isEmpty() ? "" : "new ";
        return fresh > 0 || (findings.isEmpty() && !occurrences.isEmpty())
                ? count(fresh, novel + "finding")
                : "Nothing " + novel + "was found";
    }

    /** Returns in how many episodes the latest invocations saw each known finding, by its name. */
    public Map<String, Long> known() {
        Map<String, Long> all = new TreeMap<>();
        latest().forEach(own -> own.known.forEach((name, times) -> all.merge(name, times, Long::sum)));
        return all;
    }

    public List<String> knownLines() {
        return known().entrySet().stream()
                .map(one -> "Known, in " + count(one.getValue(), "episode") + ": " + reason(one.getKey()) + " ("
                        + one.getKey() + ").")
                .toList();
    }

    String reason(String name) {
        return starts.stream()
                .flatMap(start -> Stream.ofNullable(start.known().get(name)))
                .reduce("", (earlier, later) -> later);
    }

    public List<Unseen> unseen() {
        Map<String, String> all = new TreeMap<>();
        latest().flatMap(own -> own.starts.stream()).forEach(start -> all.putAll(start.known()));
        groups().forEach(group -> all.put(group.finding().id(), group.finding().description()));
        groups().stream()
                .filter(group -> !group.isOutdated())
                .forEach(group -> all.remove(group.finding().id()));
        all.keySet().removeAll(known().keySet());
        return all.entrySet().stream()
                .map(one -> new Unseen(
                        one.getKey(), one.getValue(), latest().anyMatch(own -> own.cleared.contains(one.getKey()))))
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
        unseen().forEach(one -> lines.add(one.text()));
        if (conclusion() != Conclusion.VIOLATED) {
            lines.addAll(neverMet());
            lines.addAll(neverRan());
        }
        return lines;
    }

    /** A line with the faults that were ever listed and are still untested; none if there is no such fault. */
    public List<String> neverRan() {
        String names = listedFaults.stream()
                .filter(fault -> situations.keySet().stream().noneMatch(one -> (one + " ").startsWith(fault + " ")))
                .map(FaultText::name)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? List.of() : List.of("These faults never ran to a verdict: " + names + ".");
    }

    /** A line with the main pairs of a workload and a fault family that are untested; none if there is no such pair. */
    public List<String> neverMet() {
        return coverage.gaps();
    }

    public Coverage coverage() {
        return coverage;
    }

    /** A line on how far the crash points got; none if no step was learned. */
    public List<String> crashPoints() {
        return steps.isEmpty()
                ? List.of()
                : List.of("Faults struck at " + struck() + " of the " + count(steps.size(), "step")
                        + " by which the store changed its files.");
    }

    /** The sentence on the rate of the faults of one invocation. */
    public String faultRate() {
        double rate = judgedFaults * 60_000.0 / Math.max(1, elapsedMillis);
        return String.format(
                Locale.ROOT,
                "%s took effect in episodes with a verdict, %.1f a minute.",
                count(judgedFaults, "fault"),
                rate);
    }

    /** At how many steps a fault struck in an episode with a verdict. */
    public long struck() {
        return steps.values().stream().filter(faults -> !faults.isEmpty()).count();
    }

    /** Episodes with a verdict, by each learned step and then by the fault that struck there. */
    public Map<String, Map<String, Long>> steps() {
        return steps;
    }

    Shards shards() {
        return shards;
    }

    /** Why too little was tested; null if it was enough. */
    private @Nullable String shortfall() {
        if (passed() > 0 && situations.isEmpty()) {
            return "no fault took effect in " + count(episodes, "episode");
        }
        // Any episode that has failed is of a known finding. It counts neither for the search nor against it.
        String others = " passed, and " + (violated() == 0 ? "none failed" : violated() + " had a known finding");
        if (passed() < LEAST_PASSED || passed() * 3 < episodes - violated()) {
            return passed() + " of " + count(episodes, "episode") + others + "; at least " + LEAST_PASSED
                    + ", and a third of all, must pass";
        }
        if (withFaults == 0) {
            return "the time was over before the first episode with random faults; give it a longer --time";
        }
        // Measurements and bursts nearly always pass, so they must not make up for the other episodes.
        if (passedWithFaults == 0 || passedWithFaults * 3 < withFaults - failedWithFaults) {
            return passedWithFaults + " of " + count(withFaults, "episode") + " with faults" + others
                    + "; a third of them must pass";
        }
        if (struck() == 0 && scopes.stream().anyMatch(Entry.Scope::needsCrashPoint)) {
            return "no fault struck at a step by which the store changes the files of its data directory";
        }
        String upgrade = FaultKind.UPGRADE.verb();
        if (listedFaults.contains(upgrade) && situations.keySet().stream().noneMatch(one -> one.startsWith(upgrade))) {
            return "no node ran the second build in an episode that passed";
        }
        return !hasFailedOver && scopes.stream().anyMatch(Entry.Scope::needsFailover)
                ? "no other node took over from a leader in an episode that passed; if none is meant to, add"
                        + " 'promises: {serves: leader}' to the system file"
                : null;
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    public List<Entry.Start> starts() {
        return starts;
    }

    /** The union of one part of the scopes. */
    public List<String> inScope(Function<Entry.Scope, List<String>> part) {
        Set<String> all = new LinkedHashSet<>();
        scopes.forEach(scope -> all.addAll(part.apply(scope)));
        return List.copyOf(all);
    }

    /** Returns the new findings, then the known ones, then those of continued invocations. */
    public List<FindingGroup> groups() {
        return FindingGroup.of(
                List.copyOf(findings.values()),
                one -> latest().noneMatch(own -> own.findings.containsKey(one.finding.key() + one.finding.run())));
    }

    /** Returns the episode that speaks for each of the {@link #groups}. */
    public List<Located> findings() {
        return groups().stream().map(group -> group.episodes().get(0)).toList();
    }

    public List<Entry.Finding> newFindings() {
        return groups().stream()
                .filter(FindingGroup::isNew)
                .map(FindingGroup::finding)
                .toList();
    }

    /** Returns how many episodes had this finding. Earlier releases counted them by its key. */
    public long occurrences(FindingGroup group) {
        return group.episodes().stream()
                .flatMap(one -> Stream.of(one.finding.key(), one.finding.run()))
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
        return reasons.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }
}
