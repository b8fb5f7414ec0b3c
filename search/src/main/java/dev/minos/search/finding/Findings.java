package dev.minos.search.finding;

import dev.minos.fault.internal.support.Trees;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.shrink.EarlierEpisodes;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import dev.minos.system.internal.spi.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the failed episodes that {@link Triage} tells apart, and finds scenarios that reproduce them. It belongs to one
 * thread, except for {@link #reproduce} and {@link #interrupt}.
 */
public final class Findings {
    /** A plan of so many faults is worth printing, and replaying as it is. */
    private static final int MAX_FAULTS = 10;

    private static final int MAX_CANDIDATES = 50;
    private static final int EPISODES_OF_A_FINDING = 3;
    /** Once the kept episodes have this size, only the first episode of a finding is kept. */
    private static final long FURTHER_EPISODES_BYTES = 1L << 30;
    /** Once they have this size, it is kept without the nodes' data. */
    private static final long DATA_BYTES = 4L << 30;

    private final SearchDirectory directory;
    private final ScenarioRun.Setup setup;
    private final Consumer<String> told;
    private final KnownFindings known;
    private final Set<List<Object>> variants = new HashSet<>();
    private long keptBytes;

    private volatile boolean interrupted;
    private final Set<Reproducer> running = ConcurrentHashMap.newKeySet();

    public Findings(SearchDirectory directory, ScenarioRun.Setup setup, KnownFindings known, Consumer<String> told) {
        this.known = known.masked(directory.masked().secrets());
        this.directory = directory;
        this.setup = setup;
        this.told = told;
    }

    /** @param earlier the episodes before it on its cluster */
    public Triage triage(List<RunResult> results, List<Scenario> earlier) throws IOException {
        if (results.stream().noneMatch(result -> result.conclusion() == Conclusion.VIOLATED)) {
            return new Triage(List.of(), KnownFindings.NONE, List.of(), "");
        }
        Path run = results.get(0).directory();
        List<String> faults = new ArrayList<>();
        new RecordedRun(run)
                .faults().stream().filter(FaultSpan::tookEffect).forEach(fault -> faults.add(fault.fault()));
        boolean hasOldDamage = results.stream()
                .flatMap(result -> result.verdict().notes().clauses(Effect.STORE_FAILED).stream())
                .anyMatch(clause -> clause.kind() == Clause.Kind.CHANGED_KEY);
        if (faults.isEmpty() || hasOldDamage) {
            earlier.forEach(one -> one.faults().forEach(fault -> faults.add(fault.line())));
        }
        List<String> kinds = FaultKinds.of(faults.stream());
        String call = FaultKinds.callOf(results.get(0).scenario().plan().lines());
        return new Triage(directory.own().groups(), known.loggedIn(run), kinds, call);
    }

    /** The finding that a failure counts for, whether that is still to be replayed, and the entry that covers it. */
    public record Found(
            Entry.Finding finding, FailureKind kind, boolean needsReplays, Entry.@Nullable Covered covered) {
        public boolean isNew() {
            return needsReplays && finding.known().isEmpty();
        }
    }

    /** When an episode ended, and how many clusters were running. */
    public record Moment(Duration after, int jobs) {}

    /**
     * Returns what each failure of each workload counts for, the new findings first.
     *
     * @param forKnown the time that is left for showing that an episode only looks like a known finding
     */
    public List<Found> add(EpisodeResult judged, Triage triage, Moment moment, Replays.Time forKnown)
            throws IOException {
        List<Found> found = new ArrayList<>();
        for (EpisodeResult workload : judged.workloads()) {
            String suffix = found.isEmpty() ? "" : "-" + (judged.all().indexOf(workload.result()) + 1);
            Path run = Path.of(directory.kept(judged.episode().number()) + suffix);
            List<FailureKind> failures = new ArrayList<>(workload.failures());
            failures.sort(Comparator.comparing(kind -> !triage.isNew(kind)));
            for (FailureKind kind : failures) {
                Triage current = new Triage(directory.own().groups(), triage.known(), triage.faults(), triage.call());
                found.add(count(new Occurrence(kind, workload, run, moment), current, forKnown));
            }
        }
        found.sort(Comparator.comparing(one -> !one.isNew()));
        return found;
    }

    /** Keeps the episodes that came before a failure on its cluster, since its replays may need their faults. */
    public void keepEarlier(Found found, List<Scenario> earlier) throws IOException {
        if (found.needsReplays()) {
            EarlierEpisodes.write(directory.path().resolve(found.finding().run()), earlier);
        }
    }

    /** @param run where the workload's run is moved if it is kept */
    private record Occurrence(FailureKind kind, EpisodeResult workload, Path run, Moment moment) {}

    /** Keeps a failure if it is the first of its finding, or differs from those that are kept. */
    private Found count(Occurrence failure, Triage triage, Replays.Time forKnown) throws IOException {
        FailureKind kind = failure.kind;
        List<String> faults = triage.faults();
        KnownFindings.Known entry = triage.entryOf(kind).orElse(null);
        Entry.Covered covered = entry == null
                ? null
                : new Entry.Covered(
                        entry.name(),
                        kind.key(),
                        faults,
                        !entry.identity().symptoms().contains(kind.key()),
                        entry.isGenericFor(kind.key()));
        FindingGroup group = triage.groupOf(kind).orElse(null);
        Scenario scenario = failure.workload.episode().fitted();
        String name = entry == null ? "" : entry.name();
        Entry.Finding old = group == null ? recurring(scenario, triage.failure(kind), name) : null;
        if (old != null) {
            return new Found(old, kind, false, covered);
        }
        boolean isDoubtful = forKnown.shrinks()
                && entry != null
                && !entry.identity().coversUnderAnyFault(kind.key())
                && !entry.identity().faults().containsAll(faults);
        boolean differs = variants.add(List.of(kind.key(), faults, triage.call(), scenario.nodes()));
        if (group != null) {
            boolean fits = group.isKnown() || group.finding().identity().covers(triage.failure(kind));
            boolean isKept =
                    Files.exists(directory.kept(failure.workload.episode().number()));
            boolean hasRoom = isDoubtful || (!isKept && group.episodes().size() < EPISODES_OF_A_FINDING);
            if (!differs || !fits || !hasRoom || keptBytes >= FURTHER_EPISODES_BYTES) {
                return new Found(group.finding(), kind, false, covered);
            }
        }
        Entry.Finding finding = journal(keep(failure, triage).knownAs(name));
        if (group == null && entry != null) {
            told.accept("known    " + name + ": " + finding.description());
        }
        // A failure that only looks like an earlier finding needs no replays of its own.
        boolean speaks = directory.own().groupOf(finding).finding().equals(finding);
        return new Found(finding, kind, (triage.isNew(kind) && speaks) || isDoubtful, covered);
    }

    /**
     * Records a finding of an earlier search again, if this was its scenario. Any other episode with its symptom may
     * show another bug, so it needs evidence of its own.
     */
    private Entry.@Nullable Finding recurring(Scenario episode, Identity.Failure failure, String name)
            throws IOException {
        for (LocatedFinding earlier : directory.earlier().findings()) {
            Entry.Finding old = earlier.finding();
            if (old.key().equals(failure.key())
                    && old.identity().covers(failure)
                    && old.reproduction().failed() > 0
                    && old.reproduction().plan().equals(episode.plan().lines())
                    && Files.exists(earlier.scenario())
                    && knownName(old).equals(name)) {
                told.accept("again    " + old.description());
                return record(old);
            }
        }
        return null;
    }

    /** Moves the episode out of the work directory, and returns it as a finding that has not been replayed. */
    private Entry.Finding keep(Occurrence failure, Triage triage) throws IOException {
        RunResult episode = failure.workload.result();
        FailureKind kind = failure.kind;
        long number = failure.workload.episode().number();
        Path run = failure.run;
        boolean isFirst = !Files.exists(run);
        if (isFirst) {
            Files.move(episode.directory(), run);
        }
        Secrets secrets = directory.masked().secrets();
        Evidence evidence = Evidence.of(kind, episode.sentence(), secrets);
        String name = run.getFileName().toString();
        Path scenario = new RunDirectory(run).scenario();

        List<String> plan = episode.scenario().plan().lines();
        Entry.Reproduction reproduction = new Entry.Reproduction(
                name + "/" + scenario.getFileName(),
                plan,
                ReplayLine.command("replay", run),
                0,
                0,
                false,
                List.of(),
                1);
        try {
            if (isFirst) {
                limitSize(run);
            }
            evidence = Evidence.of(kind, new RecordedRun(run), episode.modes(), secrets);
            Reproducer unreplayed = reproducer(run, kind, false);
            reproduction = write(unreplayed.original(), run, unusedScenario(run), unreplayed.nearest());
            ReportPage.write(run);

        } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // The verdict holds without its explanation.
            told.accept("report   incomplete for episode " + number + ": " + Reason.of(e));
        }
        Stream<FailureKind> others = Symptoms.accompanying(kind, failure.workload.symptoms())
                .filter(other -> triage.isNew(kind) && triage.isNew(other));
        return new Entry.Finding(
                        kind.key(),
                        kind.description(),
                        "",
                        List.of(),
                        name,
                        failure.moment.after().toMillis(),
                        reproduction,
                        "",
                        Stream.concat(Stream.of(kind), others)
                                .map(FailureKind::key)
                                .distinct()
                                .toList(),
                        triage.faults(),
                        false,
                        "",
                        new Entry.Details(
                                kind.releasedKeys(),
                                triage.faults(),
                                settings(episode.scenario()),
                                SearchConditions.of(episode.scenario(), failure.moment.jobs())))
                .shownBy(evidence, "");
    }

    /** Returns the node options that a scenario has changed. Failpoints do nothing until a fault uses them. */
    static List<String> settings(Scenario scenario) {
        return scenario.nodeOptions().entrySet().stream()
                .filter(option -> !option.getKey().equals("failpoints"))
                .map(option -> option.getKey() + "=" + option.getValue())
                .toList();
    }

    /**
     * Returns an unused path for a finding's scenario. Each finding of a run is shrunk by itself, and so has its own
     * file.
     */
    private static Path unusedScenario(Path run) {
        Path file = run.resolve(Reproduction.FILE);
        for (int number = 2; Files.exists(file); number++) {
            file = run.resolve("finding-" + number + ".yaml");
        }
        return file;
    }

    private void limitSize(Path run) throws IOException {
        if (keptBytes >= DATA_BYTES) {
            told.accept("data     not kept in " + run + ", since the kept episodes have reached 4 GiB");
            try (Stream<Path> nodes = Files.list(new RunDirectory(run).nodes())) {
                for (Path node : nodes.toList()) {
                    Trees.remove(node.resolve("data"));
                }
            }
        }
        keptBytes += bytes(run.toFile());
    }

    /**
     * Returns the size of a file or a directory. Files that cannot be read, such as those of a container, count as
     * empty.
     */
    private static long bytes(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? new File[0] : file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(Findings::bytes).sum();
    }

    /** Journals a kept episode, as known or as new. Its replays can show that it is not the known finding after all. */
    public Entry.Finding record(Entry.Finding kept) throws IOException {
        return journal(kept.knownAs(knownName(kept)));
    }

    private Entry.Finding journal(Entry.Finding finding) throws IOException {
        directory.add(Entry.of(finding));
        FindingText.writeFiles(directory.own());
        return finding;
    }

    private String knownName(Entry.Finding finding) throws IOException {
        return known.loggedIn(directory.path().resolve(finding.run()))
                .covering(finding.failure())
                .map(KnownFindings.Known::name)
                .orElse("");
    }

    /**
     * Returns the finding after its replays on fresh clusters. No other cluster may run meanwhile.
     *
     * @param mayDelay whether delays are among the faults of the search
     */
    Entry.Finding reproduce(
            Entry.Finding finding, FailureKind kind, boolean mayDelay, Replays.Time allowed, int replays)
            throws IOException, InterruptedException {
        Path run = directory.path().resolve(finding.run());
        // The trials of a slow store can use up the time that was meant for replays.
        Reproducer.Budget budget = new Reproducer.Budget(
                allowed.time(),
                allowed.shrinks() && finding.known().isEmpty() ? Replays.CONFIRMATION : Duration.ZERO,
                replays,
                MAX_CANDIDATES);
        try {
            Reproducer current = reproducer(run, kind, mayDelay);
            running.add(current);
            if (interrupted) {
                return finding;
            }
            Reproduction result =
                    allowed.shrinks() || finding.reproduction().plan().size() > MAX_FAULTS
                            ? current.shrink(budget)
                            : current.confirm(budget);
            Path own = directory.path().resolve(finding.reproduction().scenario());
            Path file = own.equals(new RunDirectory(run).scenario()) ? unusedScenario(run) : own;
            Entry.Finding replayed = finding.replayed(
                    write(result, run, file, current.nearest()), result.isReproduced(), result.minimal());
            if (result.latest() == null) {
                return replayed;
            }
            Entry.Finding shown = withReplay(replayed, kind, result.latest()).without(SearchConditions.OTHER_JOBS);
            boolean recursAsShipped = shown.details().conditions().contains(SearchConditions.SHORT_TIMEOUT)
                    && current.recursIn(SearchConditions.withOwnTimeout(result.scenario()));
            return recursAsShipped ? shown.without(SearchConditions.SHORT_TIMEOUT) : shown;
        } catch (IOException | RuntimeException e) {
            if (!interrupted) {
                told.accept("replay   impossible: " + Reason.of(e));
            }
            return finding;
        } finally {
            RunDirectory.delete(replaysOf(run));
        }
    }

    /** Moves a failed replay beside the finding's scenario, and takes the evidence from it, so that both tell of the same faults. */
    private Entry.Finding withReplay(Entry.Finding finding, FailureKind kind, RunResult replay) throws IOException {
        String name = finding.reproduction().scenario().replaceFirst("\\.yaml$", "-replay");
        Path kept = directory.path().resolve(name);
        new RunDirectory(replay.directory()).forgetData();
        Trees.remove(kept);
        Files.move(replay.directory(), kept);
        ReportPage.write(kept);
        return finding.shownBy(
                Evidence.of(
                        kind,
                        new RecordedRun(kept),
                        replay.modes(),
                        directory.masked().secrets()),
                name);
    }

    private Path replaysOf(Path run) {
        return directory.work().resolve("replays-" + run.getFileName());
    }

    private Reproducer reproducer(Path run, FailureKind kind, boolean mayDelay) throws IOException {
        return Reproducer.of(run, kind, mayDelay, new Reproducer.Workplace(setup, replaysOf(run), line -> {}));
    }

    private Entry.Reproduction write(Reproduction result, Path run, Path file, List<String> nearest)
            throws IOException {
        Files.writeString(file, ScenarioYaml.text(result.scenario()));
        boolean isLong = result.scenario().plan().lines().size() > MAX_FAULTS;
        return Entry.Reproduction.of(
                result,
                run.getFileName() + "/" + file.getFileName(),
                ReplayLine.of(file, run),
                isLong ? nearest : List.of());
    }

    public void interrupt() {
        interrupted = true;
        running.forEach(Reproducer::interrupt);
    }
}
