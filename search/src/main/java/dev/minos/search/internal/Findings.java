package dev.minos.search.internal;

import dev.minos.fault.Trees;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Clause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Reason;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.ViolationText;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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
final class Findings {
    private static final String SCENARIO = "finding.yaml";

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

    Findings(SearchDirectory directory, ScenarioRun.Setup setup, KnownFindings known, Consumer<String> told) {
        this.known = known;
        this.directory = directory;
        this.setup = setup;
        this.told = told;
    }

    /** @param earlier the episodes before it on its cluster */
    Triage triage(List<RunResult> results, List<Scenario> earlier) throws IOException {
        if (results.stream().noneMatch(result -> result.conclusion() == Conclusion.VIOLATED)) {
            return new Triage(List.of(), KnownFindings.NONE, List.of());
        }
        Path run = results.get(0).directory();
        List<String> faults = new ArrayList<>();
        FaultWindow.struck(run).forEach(fault -> faults.add(fault.fault()));
        boolean hasOldDamage = results.stream()
                .flatMap(result -> result.observations().storeFailureReasons().stream())
                .anyMatch(clause -> clause.kind() == Clause.Kind.CHANGED_KEY);
        if (faults.isEmpty() || hasOldDamage) {
            earlier.forEach(one -> one.faults().forEach(fault -> faults.add(fault.line())));
        }
        List<String> kinds = FaultKinds.of(faults.stream());
        return new Triage(directory.own().groups(), known.applyingTo(kinds, run), kinds);
    }

    /** The finding that an episode counts for, and whether that is still to be replayed. */
    record Found(Entry.Finding finding, FailureKind kind, boolean needsReplays) {
        boolean isNew() {
            return needsReplays && finding.known().isEmpty();
        }
    }

    /**
     * Keeps a failed episode if it is the first of its finding, or differs from those that are kept.
     *
     * @param forKnown the time that is left for showing that an episode only looks like a known finding
     */
    Found add(EpisodeResult judged, Triage triage, Duration after, Replays.Time forKnown) throws IOException {
        Triage.Decision decision = triage.decide(judged.symptoms());
        FailureKind kind = decision.kind();
        FindingGroup group = decision.group();
        Scenario scenario = judged.episode().fitted();
        Entry.Finding old = group == null ? recurring(scenario, decision) : null;
        if (old != null) {
            return new Found(old, kind, false);
        }
        boolean isDoubtful = forKnown.shrinks()
                && triage.known()
                        .listing(kind.key())
                        .filter(entry -> !entry.faults().containsAll(triage.faults()))
                        .isPresent();
        boolean differs = variants.add(List.of(kind.key(), triage.faults(), scenario.nodes()));
        if (group != null) {
            boolean fits = group.isKnown()
                    || (group.finding().key().equals(kind.key())
                            && triage.faults().containsAll(group.finding().faults()));
            boolean hasRoom = isDoubtful || group.episodes().size() < EPISODES_OF_A_FINDING;
            if (!differs || !fits || !hasRoom || keptBytes >= FURTHER_EPISODES_BYTES) {
                return new Found(group.finding(), kind, false);
            }
        }
        Entry.Finding finding = record(keep(judged, decision, triage.faults(), after));
        keepBeside(judged, new Triage(directory.own().groups(), triage.known(), triage.faults()));
        if (group == null && decision.isKnown()) {
            told.accept("known    " + finding.known() + ": " + finding.description());
        }
        return new Found(finding, kind, decision.isNew() || isDoubtful);
    }

    /**
     * Records a finding of an earlier search again, if this was its scenario. Any other episode with its symptom may
     * show another bug, so it needs evidence of its own.
     */
    private Entry.@Nullable Finding recurring(Scenario episode, Triage.Decision decision) throws IOException {
        for (SearchRecord.Located earlier : directory.earlier().findings()) {
            Entry.Finding old = earlier.finding();
            if (old.key().equals(decision.kind().key())
                    && old.reproduction().failed() > 0
                    && old.reproduction().plan().equals(episode.plan().lines())
                    && Files.exists(earlier.scenario())
                    && (decision.isKnown() || knownName(old).isEmpty())) {
                told.accept("again    " + old.description());
                return record(old);
            }
        }
        return null;
    }

    /** Moves the episode out of the work directory, and returns it as a finding that has not been replayed. */
    private Entry.Finding keep(EpisodeResult judged, Triage.Decision decision, List<String> faults, Duration after)
            throws IOException {
        RunResult episode = judged.result();
        FailureKind kind = decision.kind();
        long number = judged.episode().number();
        Path run = Files.move(episode.directory(), directory.kept(number));
        String cause = "";
        String name = run.getFileName().toString();
        Path scenario = new RunDirectory(run).scenario();
        List<String> counterexample = List.of();
        List<String> plan = episode.scenario().plan().lines();
        Entry.Reproduction reproduction = new Entry.Reproduction(
                name + "/" + scenario.getFileName(), plan, ReplayLine.command("replay", run), 0, 0, false, List.of());
        try {
            limitSize(run);
            counterexample = ViolationText.lines(episode.modes(), run);
            Reproducer unreplayed = reproducer(run, kind, List.of());
            reproduction = write(unreplayed.original(), run, unreplayed.nearest());
            ReportPage.write(run);
            cause = kind.isWrongData() ? ReportPage.cause(run).orElse("") : "";
        } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // The verdict holds without its explanation.
            told.accept("report   incomplete for episode " + number + ": " + Reason.of(e));
        }
        return new Entry.Finding(
                kind.key(),
                kind.description(),
                episode.sentence(),
                counterexample,
                name,
                after.toMillis(),
                reproduction,
                cause,
                decision.keys(),
                faults,
                false,
                "");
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

    /** Files that cannot be read, such as those of a container, count as empty. */
    private static long bytes(File file) {
        File[] children = Files.isSymbolicLink(file.toPath()) ? new File[0] : file.listFiles();
        return children == null
                ? file.length()
                : Arrays.stream(children).mapToLong(Findings::bytes).sum();
    }

    /**
     * Keeps the runs of a finding's other workloads that failed in a way that no finding explains. The cause is usually the
     * same, so they are not findings of their own.
     */
    private void keepBeside(EpisodeResult judged, Triage triage) throws IOException {
        for (EpisodeResult other : judged.otherFailures()) {
            Triage.Decision decision = triage.decide(other.symptoms());
            if (decision.isNew()) {
                RunResult run = other.result();
                Path kept = Path.of(directory.kept(judged.episode().number()) + "-"
                        + (other.all().indexOf(run) + 1));
                told.accept("also     " + decision.kind().description() + ": " + Files.move(run.directory(), kept));
                keptBytes += bytes(kept.toFile());
            }
        }
    }

    /** Journals a kept episode, as known or as new. Its replays can show that it is not the known finding after all. */
    Entry.Finding record(Entry.Finding kept) throws IOException {
        Entry.Finding finding = kept.knownAs(knownName(kept));
        directory.add(Entry.of(finding));
        Path run = directory.path().resolve(finding.run());
        Files.writeString(run.resolve(FindingText.SNIPPET), KnownFindings.snippet(finding));
        Files.writeString(
                run.resolve(FindingText.SUMMARY),
                FindingText.markdown(finding, directory.own().starts().get(0)));
        return finding;
    }

    private String knownName(Entry.Finding finding) throws IOException {
        return known.applyingTo(finding.faults(), directory.path().resolve(finding.run()))
                .listing(finding.key())
                .filter(entry -> finding.mayNeedOnly(entry.faults()))
                .map(KnownFindings.Known::name)
                .orElse("");
    }

    /**
     * Returns the finding after its replays on fresh clusters. Several threads may call this at once.
     *
     * @param earlier the episodes before it on its cluster
     */
    Entry.Finding reproduce(
            Entry.Finding finding, FailureKind kind, List<Scenario> earlier, Replays.Time allowed, int replays)
            throws IOException, InterruptedException {
        Path run = directory.path().resolve(finding.run());
        // The trials of a slow store can use up the time that was meant for replays.
        Reproducer.Budget budget = new Reproducer.Budget(
                allowed.time(),
                allowed.shrinks() && finding.known().isEmpty() ? Replays.CONFIRMATION : Duration.ZERO,
                replays,
                MAX_CANDIDATES);
        try {
            Reproducer current = reproducer(run, kind, earlier);
            running.add(current);
            if (interrupted) {
                return finding;
            }
            Reproduction result =
                    allowed.shrinks() || finding.reproduction().plan().size() > MAX_FAULTS
                            ? current.shrink(budget)
                            : current.confirm(budget);
            return finding.replayed(write(result, run, current.nearest()), result.isReproduced(), result.minimal());
        } catch (IOException | RuntimeException e) {
            if (!interrupted) {
                told.accept("replay   impossible: " + Reason.of(e));
            }
            return finding;
        } finally {
            Trees.remove(replaysOf(run));
        }
    }

    private Path replaysOf(Path run) {
        return directory.work().resolve("replays-" + run.getFileName());
    }

    private Reproducer reproducer(Path run, FailureKind kind, List<Scenario> earlier) throws IOException {
        return Reproducer.of(run, kind, earlier, new Reproducer.Workplace(setup, replaysOf(run), line -> {}));
    }

    private Entry.Reproduction write(Reproduction result, Path run, List<String> nearest) throws IOException {
        Path file = Files.writeString(run.resolve(SCENARIO), ScenarioYaml.text(result.scenario()));
        List<String> plan = result.scenario().plan().lines();
        return new Entry.Reproduction(
                run.getFileName() + "/" + SCENARIO,
                plan,
                ReplayLine.of(file, run),
                result.rate().replays(),
                result.rate().failed(),
                result.failsWithoutFaults(),
                plan.size() > MAX_FAULTS ? nearest : List.of());
    }

    void interrupt() {
        interrupted = true;
        running.forEach(Reproducer::interrupt);
    }
}
