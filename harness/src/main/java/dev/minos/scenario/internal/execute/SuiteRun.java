package dev.minos.scenario.internal.execute;

import dev.minos.checker.Engine;
import dev.minos.fault.CannotInjectException;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.reuse.ReusePolicy;
import dev.minos.scenario.internal.execute.reuse.SharedCluster;
import dev.minos.scenario.internal.explain.JUnitXml;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunJson;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.AtomicFiles;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scenarios of a suite one after the other. One thread calls {@link #run}. Any thread may call
 * {@link #interrupt}, which ends the current scenario and skips the rest.
 */
public final class SuiteRun {
    private final Suite suite;
    private final ScenarioRun.Setup setup;
    private final RunDirectory directory;
    private final Consumer<RunResult> onResult;
    private final List<RunResult> results = new ArrayList<>();
    /** The files that could not be written, with the error. The write after the next scenario may still succeed. */
    private final Map<Path, IOException> unwritten = new LinkedHashMap<>();

    private Engine engine = Engine.AUTO;

    /** The mismatch between the system file and its store, which ends the suite; null if there is none. */
    private @Nullable SystemFileException mismatch;

    private boolean reusesClusters;
    /** The cluster that the current or the next scenario shares; null if that scenario gets its own. */
    private @Nullable SharedCluster shared;

    private volatile boolean interrupted;
    private volatile @Nullable ScenarioRun current;

    /** @param onResult receives each result as soon as it is known */
    public SuiteRun(Suite suite, ScenarioRun.Setup setup, RunDirectory directory, Consumer<RunResult> onResult) {
        this.suite = suite;
        this.setup = setup;
        this.directory = directory;
        this.onResult = onResult;
    }

    /**
     * Lets consecutive scenarios share a running cluster, each with keys of its own. They must have the same nodes and
     * options, workloads that take fresh keys, and only faults that leave nothing behind. A scenario that does not end
     * as expected is followed by a fresh cluster. Use it only for systems whose nodes are processes of this machine.
     */
    public SuiteRun reusingClusters() {
        reusesClusters = true;
        return this;
    }

    /** Chooses the engine for the final check of register workloads. Call it just before {@link #run}. */
    public void checkWith(Engine other) {
        engine = other;
    }

    public void interrupt() {
        interrupted = true;
        ScenarioRun running = current;
        if (running != null) {
            running.interrupt();
        }
    }

    /**
     * Runs the suite, and returns the result of each scenario.
     *
     * @throws IOException if the results could not be written although all were as expected, or if the system file does
     *     not fit its store
     */
    public List<RunResult> run() throws IOException, InterruptedException {
        try (DirectoryLock lock = DirectoryLock.take(directory.path())) {
            runAll();
        } finally {
            stopSharedCluster();
        }
        if (!unwritten.isEmpty() && results.stream().allMatch(result -> result.conclusion() == Conclusion.EXPECTED)) {
            throw unwritten.values().iterator().next();
        }
        return List.copyOf(results);
    }

    private void runAll() throws IOException, InterruptedException {
        Instant started = Instant.now();
        long startedNanos = System.nanoTime();
        store(started, 0);
        for (Scenario scenario : suite.scenarios()) {
            boolean sharesWithNext = sharesWithNext(results.size());
            chooseCluster(scenario, sharesWithNext);
            RunResult result = interrupted ? notRun(scenario) : one(scenario);
            if (shared != null && !(sharesWithNext && shared.isKept())) {
                stopSharedCluster();
            }
            results.add(result);
            interrupted |= mismatch != null;
            if (mismatch == null) {
                onResult.accept(result);
            }
            store(started, Duration.ofNanos(System.nanoTime() - startedNanos).toMillis());
        }
        if (mismatch != null) {
            throw mismatch;
        }
    }

    private void store(Instant started, long millis) {
        if (!isOne()) {
            RunJson.SuiteFacts facts =
                    new RunJson.SuiteFacts(setup.seed(), started.toString(), millis, setup.command());
            write(directory.suite(), RunJson.suite(suite, facts, results));
        }
        write(directory.junit(), JUnitXml.of(suite.name(), withUnfinished(), suite.skipped()));
    }

    /**
     * Returns the results so far, and an unknown one for each remaining scenario. The stored results must not pass if
     * the testbed is killed before the suite has ended.
     */
    private List<RunResult> withUnfinished() {
        Stream<RunResult> unfinished = suite.scenarios().stream()
                .skip(results.size())
                .map(one -> result(one, directory.path(), Conclusion.UNKNOWN, RecordedRun.NOT_RUN));
        return Stream.concat(results.stream(), unfinished).toList();
    }

    private boolean sharesWithNext(int index) {
        List<Scenario> scenarios = suite.scenarios();
        return reusesClusters
                && !setup.drawn()
                && index + 1 < scenarios.size()
                && ReusePolicy.canShare(scenarios.get(index), scenarios.get(index + 1));
    }

    /** Keeps the previous scenario's cluster if it is still healthy, or has a crash that no scenario has reported. */
    private void chooseCluster(Scenario scenario, boolean sharesWithNext) {
        String problem = shared == null || interrupted || shared.hasUnjudgedFailure() ? null : shared.problem();
        if (problem != null) {
            setup.display().say(scenario.name() + " starts a fresh cluster: " + problem);
            stopSharedCluster();
        }
        if (shared == null && sharesWithNext) {
            shared = new SharedCluster(setup.systems());
        }
    }

    private void stopSharedCluster() {
        SharedCluster cluster = shared;
        shared = null;
        if (cluster != null) {
            try {
                cluster.close();
            } catch (IOException e) {
                unwritten.put(directory.path(), e);
            }
        }
    }

    /** Writes a file, and defers any failure to the end of the suite, so that a full disk does not lose the results. */
    private void write(Path file, String text) {
        try {
            MaskedText masked = new MaskedText(setup.systems().secrets());
            AtomicFiles.write(file, file.equals(directory.junit()) ? masked.xml(text) : masked.json(text));
            unwritten.remove(file);
        } catch (IOException e) {
            unwritten.put(file, e);
        }
    }

    private RunResult notRun(Scenario scenario) {
        return result(scenario, directory.path(), Conclusion.UNKNOWN, "Not run: the suite was interrupted.");
    }

    private static RunResult result(Scenario scenario, Path path, Conclusion conclusion, String sentence) {
        Cause cause = conclusion == Conclusion.FAILED ? Cause.TESTBED_FAILURE : Cause.INCONCLUSIVE;
        return new RunResult(
                scenario,
                path,
                Duration.ZERO,
                new RunVerdict(conclusion, cause, sentence, List.of(), RunRecord.NONE),
                Availability.NONE);
    }

    /** Returns whether a single scenario runs outside a suite, and so needs no subdirectory. */
    private boolean isOne() {
        return setup.suite() == null;
    }

    /**
     * Returns the seed of a scenario. Each randomly drawn scenario gets its own, so that their other random choices
     * differ too.
     */
    private long seedOf(Scenario scenario) {
        return setup.drawn()
                ? new SplittableRandom(new SplittableRandom(setup.seed()).nextLong()
                                        + scenario.name().hashCode())
                                .nextLong()
                        >>> 1
                : setup.seed();
    }

    private RunResult skipped(Scenario scenario, RunDirectory own, String obstacle) {
        String sentence = "Skipped: its faults cannot be injected: " + obstacle + ".";
        RunResult skipped = result(scenario, own.path(), Conclusion.UNKNOWN, sentence);
        write(own.verdict(), RunJson.verdict(skipped));
        return skipped;
    }

    private RunResult one(Scenario scenario) throws InterruptedException {
        RunDirectory own =
                isOne() ? directory : new RunDirectory(directory.path().resolve(scenario.name()));
        try {
            Files.createDirectories(own.path());
            String unsaid = scenario.unsaid();
            String obstacle = unsaid == null ? setup.systems().obstacle(scenario.needs()) : unsaid;
            if (obstacle != null) {
                AtomicFiles.write(own.scenario(), ScenarioYaml.text(scenario));
                return skipped(scenario, own, obstacle);
            }
            long seed = scenario.seedOr(seedOf(scenario));
            SharedCluster cluster = shared;
            ScenarioRun run = new ScenarioRun(
                    scenario.withSeed(seed), setup.on(cluster == null ? setup.systems() : cluster, seed), own);
            run.checkWith(engine);
            current = run;
            if (interrupted) {
                run.interrupt();
            }
            RunResult result = run.run();
            if (cluster != null) {
                cluster.ended(result);
            }
            if (run.unwritten() != null) {
                unwritten.put(own.verdict(), run.unwritten());
            }
            return result;
        } catch (CannotInjectException e) {
            return skipped(scenario, own, String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            if (e instanceof SystemFileException wrong) {
                mismatch = wrong;
            }
            String why = e instanceof IOException ? Reason.of(e) : "The testbed failed: " + e;
            RunResult failed = result(scenario, own.path(), Conclusion.FAILED, why);
            write(own.verdict(), RunJson.verdict(failed));
            return failed;
        } finally {
            current = null;
        }
    }
}
