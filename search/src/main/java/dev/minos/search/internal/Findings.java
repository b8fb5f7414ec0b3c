package dev.minos.search.internal;

import dev.minos.fault.Trees;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Reason;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.result.ViolationText;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups failed episodes by cause, keeps the first of each group, and finds a scenario that reproduces it. Belongs to one
 * thread, except for {@link #reproduce} and {@link #interrupt}.
 */
final class Findings {
    private static final String SCENARIO = "finding.yaml";

    /** A plan of so many faults is worth printing, and replaying as it is. */
    private static final int MAX_FAULTS = 10;

    private static final int MAX_CANDIDATES = 50;
    /** This number of findings bounds the disk that a store with many symptoms fills. */
    private static final int MAX_KEPT = 50;

    private final SearchDirectory directory;
    private final ScenarioRun.Setup setup;
    private final Consumer<String> told;
    private final Symptoms seen = new Symptoms();

    private volatile boolean interrupted;
    private final Set<Reproducer> running = ConcurrentHashMap.newKeySet();

    Findings(SearchDirectory directory, ScenarioRun.Setup setup, Consumer<String> told) {
        this.directory = directory;
        this.setup = setup;
        this.told = told;
    }

    /** The symptom that makes an episode with these a new finding; null if it belongs to a known one. */
    @Nullable
    FailureKind unexplained(List<FailureKind> symptoms) {
        return directory.own().findings().size() < MAX_KEPT ? seen.unexplained(symptoms) : null;
    }

    /** The key of the finding of an episode without an unexplained symptom. Beyond the limit, it may be of none. */
    String keyOf(List<FailureKind> symptoms) {
        return Objects.requireNonNullElse(
                seen.findingOf(symptoms), symptoms.get(0).key());
    }

    /**
     * Records a finding of an earlier search again, if this was its scenario. Any other episode with its symptom may
     * show another bug, so it needs evidence of its own.
     */
    boolean recurs(Scenario episode, FailureKind kind, List<FailureKind> symptoms) throws IOException {
        for (SearchRecord.Located earlier : directory.earlier().findings()) {
            Entry.Finding old = earlier.finding();
            Path file = earlier.directory().resolve(old.reproduction().scenario());
            if (old.key().equals(kind.key())
                    && old.reproduction().failed() > 0
                    && old.reproduction().plan().equals(episode.plan().lines())
                    && Files.exists(file)) {
                told.accept("again    " + old.description());
                record(old, kind, symptoms);
                return true;
            }
        }
        return false;
    }

    /** Moves the episode out of the work directory, and records it as a finding that has not been replayed. */
    Entry.Finding keep(RunResult episode, long number, FailureKind kind, List<FailureKind> symptoms, Duration after)
            throws IOException {
        Path run = Files.move(episode.directory(), directory.kept(number));
        String name = run.getFileName().toString();
        Path scenario = new RunDirectory(run).scenario();
        List<String> counterexample = List.of();
        List<String> plan = episode.scenario().plan().lines();
        Entry.Reproduction reproduction = new Entry.Reproduction(
                name + "/" + scenario.getFileName(), plan, ReplayLine.command("replay", run), 0, 0, false, List.of());
        try {
            counterexample = ViolationText.lines(episode.modes(), run);
            Reproducer unreplayed = reproducer(run, kind, List.of());
            reproduction = write(unreplayed.original(), run, unreplayed.nearest());
            ReportPage.write(run);
        } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError e) {
            // The verdict holds without its explanation.
            told.accept("report   incomplete for episode " + number + ": " + Reason.of(e));
        }
        long millis = after.toMillis();
        Entry.Finding finding = new Entry.Finding(
                kind.key(), kind.description(), episode.sentence(), counterexample, name, millis, reproduction);
        return record(finding, kind, symptoms);
    }

    /**
     * Keeps the runs of a finding's other workloads that failed in a way that no finding explains. The cause is usually the
     * same, so they are not findings of their own.
     */
    void keepBeside(List<EpisodeResult> others, long number) throws IOException {
        for (EpisodeResult other : others) {
            FailureKind kind = unexplained(other.symptoms());
            if (kind != null) {
                RunResult run = other.result();
                Path kept = Path.of(directory.kept(number) + "-" + (other.all().indexOf(run) + 1));
                told.accept("also     " + kind.description() + ": " + Files.move(run.directory(), kept));
            }
        }
    }

    private Entry.Finding record(Entry.Finding finding, FailureKind kind, List<FailureKind> symptoms)
            throws IOException {
        seen.add(kind, symptoms);
        directory.add(Entry.of(finding));
        return finding;
    }

    /**
     * Returns the finding after its replays on fresh clusters. Several threads may call this at once.
     *
     * @param earlier the episodes before it on its cluster
     */
    Entry.Finding reproduce(
            Entry.Finding finding, FailureKind kind, List<Scenario> earlier, ReplayTime allowed, int replays)
            throws IOException, InterruptedException {
        Path run = directory.path().resolve(finding.run());
        // The trials of a slow store can use up the time that was meant for replays.
        Reproducer.Budget budget = new Reproducer.Budget(
                allowed.time(), allowed.shrinks() ? ReplayTime.CONFIRMATION : Duration.ZERO, replays, MAX_CANDIDATES);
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
            return finding.with(write(result, run, current.nearest()));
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
