package dev.minos.cli.internal.search;

import dev.minos.fault.Trees;
import dev.minos.report.ReportPage;
import dev.minos.scenario.Reason;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.ScenarioYaml;
import dev.minos.scenario.internal.result.ViolationText;
import dev.minos.scenario.internal.search.Entry;
import dev.minos.scenario.internal.search.SearchRecord;
import dev.minos.scenario.internal.shrink.FailureKind;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproducer;
import dev.minos.scenario.internal.shrink.Reproduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups failed episodes by cause, keeps the first of each group, and finds a scenario that reproduces it. Belongs to one
 * thread, except for {@link #interrupt}.
 */
final class Findings {
    private static final String SCENARIO = "finding.yaml";
    private static final int MAX_CANDIDATES = 30;
    /** Of groups, which bounds the disk that a store with many symptoms fills. */
    private static final int MAX_KEPT = 50;

    private final SearchDirectory directory;
    private final ScenarioRun.Setup setup;
    private final Consumer<String> told;
    /** The finding of each symptom that has been seen. */
    private final Map<String, Entry.Finding> bySymptom = new HashMap<>();

    private volatile boolean interrupted;
    private volatile @Nullable Reproducer reproducer;

    Findings(SearchDirectory directory, ScenarioRun.Setup setup, Consumer<String> told) {
        this.directory = directory;
        this.setup = setup;
        this.told = told;
    }

    /**
     * The finding to which an episode with these symptoms belongs; null if they are new. One bug shows with more symptoms
     * in some episodes than in others: a lost write is also a stale read, if it is read before it is overwritten.
     */
    Entry.@Nullable Finding known(List<FailureKind> symptoms) throws IOException {
        Entry.Finding finding = bySymptom.get(symptoms.get(0).key());
        if (finding != null) {
            return finding;
        }
        for (SearchRecord.Located own : directory.own().findings()) {
            if (directory.own().findings().size() >= MAX_KEPT
                    || symptoms.stream()
                            .anyMatch(kind -> kind.key().equals(own.finding().key()))) {
                return own.finding();
            }
        }
        for (SearchRecord.Located earlier : directory.earlier().findings()) {
            Entry.Finding old = earlier.finding();
            if (old.key().equals(symptoms.get(0).key()) && old.reproduction().failed() > 0) {
                told.accept("again    " + old.description());
                return record(old, symptoms);
            }
        }
        return null;
    }

    /** Moves the episode out of the work directory, and records it as a finding that has not been replayed. */
    Entry.Finding keep(RunResult episode, long number, List<FailureKind> symptoms, Duration after) throws IOException {
        List<String> counterexample = ViolationText.lines(episode.modes(), episode.directory());
        Path run = Files.move(episode.directory(), directory.kept(number));
        try {
            ReportPage.write(run);
        } catch (IOException e) {
            told.accept("report   none for episode " + number + ": " + Reason.of(e));
        }
        Entry.Finding finding = new Entry.Finding(
                symptoms.get(0).key(),
                symptoms.get(0).description(),
                episode.sentence(),
                counterexample,
                run.getFileName().toString(),
                after.toMillis(),
                write(episode.scenario(), run, 0, 0));
        return record(finding, symptoms);
    }

    private Entry.Finding record(Entry.Finding finding, List<FailureKind> symptoms) throws IOException {
        symptoms.forEach(kind -> bySymptom.putIfAbsent(kind.key(), finding));
        directory.add(Entry.of(finding));
        return finding;
    }

    /**
     * Replays a finding on fresh clusters.
     *
     * @param earlier the episodes before it on its cluster
     * @param shrinks whether it is made smaller first
     */
    Entry.Finding reproduce(
            Entry.Finding finding,
            FailureKind kind,
            List<Scenario> earlier,
            Duration time,
            int replays,
            boolean shrinks)
            throws IOException, InterruptedException {
        Path run = directory.path().resolve(finding.run());
        Path trials = directory.work().resolve("replays");
        Reproducer current = Reproducer.of(run, kind, earlier, new Reproducer.Workplace(setup, trials, line -> {}));
        reproducer = current;
        if (interrupted) {
            return finding;
        }
        Reproducer.Budget budget = new Reproducer.Budget(time, replays, MAX_CANDIDATES);
        Reproduction result;
        try {
            result = shrinks ? current.shrink(budget) : current.confirm(budget);
        } catch (IOException e) {
            if (!interrupted) {
                told.accept("replay   impossible: " + Reason.of(e));
            }
            return finding;
        } finally {
            Trees.remove(trials);
        }
        Entry.Finding reproduced = finding.with(write(
                result.scenario(), run, result.rate().replays(), result.rate().failed()));
        directory.add(Entry.of(reproduced));
        return reproduced;
    }

    private Entry.Reproduction write(Scenario scenario, Path run, int replays, int failed) throws IOException {
        Path file = Files.writeString(run.resolve(SCENARIO), ScenarioYaml.text(scenario));
        return new Entry.Reproduction(
                run.getFileName() + "/" + SCENARIO, scenario.plan().lines(), ReplayLine.of(file, run), replays, failed);
    }

    void interrupt() {
        interrupted = true;
        Reproducer running = reproducer;
        if (running != null) {
            running.interrupt();
        }
    }
}
