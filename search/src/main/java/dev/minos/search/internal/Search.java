package dev.minos.search.internal;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Trees;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.Progress;
import dev.minos.scenario.Reason;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Saturation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.result.AnomalyText;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.reuse.ForwardingSystems;
import dev.minos.scenario.internal.reuse.WarmCluster;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs episodes until the time is over, in one or more jobs that each have a thread and a cluster. All but the episodes
 * themselves happens under this object's lock, so the other jobs wait while a finding is replayed. {@link #run} is
 * called once; {@link #interrupt} may come from any thread.
 */
public final class Search {
    private static final int MAX_WARNINGS = 5;
    /** How long a fault may outlast the time of the search. */
    private static final Duration OVERTIME = Duration.ofSeconds(5);

    private final Settings settings;
    private final Scope scope;
    private final SearchDirectory directory;
    private final Listener listener;
    private final Findings findings;
    private final Episodes episodes;
    private final JobLimit headroom;
    private final List<Job> jobs = new ArrayList<>();
    private final Suspects suspects = new Suspects();
    private final Set<String> warned = new HashSet<>();
    private final long began = System.nanoTime();
    /** The other jobs wait for the first episodes, which show whether the store matches its file and how fast it is. */
    private final CountDownLatch opened = new CountDownLatch(1);

    private Duration reproducing = Duration.ZERO;
    private long lastNumber;
    private int mostAtOnce;
    private boolean knowsValues;
    private volatile boolean interrupted;
    private volatile boolean isOver;

    /**
     * @param seed of this shard
     * @param replays how many confirm a finding; with 0 it is neither replayed nor shrunk
     * @param jobs how many clusters run at once
     * @param mostJobs how many may do so if the machine has room for them
     */
    public record Settings(
            long seed, String command, Duration time, int replays, boolean stopsAtFinding, int jobs, int mostJobs) {}

    /** Hears what happens while a search runs. */
    public interface Listener {
        /** @param activity what goes on if it is not an episode */
        void progress(SearchRecord search, String activity);

        /** @param number among the findings of this search, from 1 */
        void found(Entry.Finding finding, int number);

        void line(String text);
    }

    public Search(Settings settings, SearchedSystem system, Scope scope, SearchDirectory directory, Listener listener) {
        this.settings = settings;
        this.scope = scope;
        this.directory = directory;
        this.listener = listener;
        findings = new Findings(directory, setup(system.systems()), listener::line);
        lastNumber = directory.earlier().episodes();
        episodes = new Episodes(system, scope, settings.seed(), directory.earlier());
        headroom = new JobLimit(settings.jobs(), settings.mostJobs());
        mostAtOnce = settings.jobs();
        for (int index = 0; index < settings.mostJobs(); index++) {
            jobs.add(new Job(system, index));
        }
    }

    private ScenarioRun.Setup setup(ScenarioRun.Systems systems) {
        Progress.Display nowhere = new Progress.Display(new PrintWriter(Writer.nullWriter()), false);
        return new ScenarioRun.Setup(settings.seed(), "search", settings.command(), systems, nowhere).withDrawnFaults();
    }

    /** One cluster at a time, and the episodes that run on it. It tells them of each cluster that has started. */
    private final class Job extends ForwardingSystems {
        private final int index;
        private final ClusterUse use;
        private final Path work;
        private final WarmCluster warm;
        private long madeNanos;
        private volatile boolean hasStarted;
        private int failuresInARow;

        /** The cluster, while all its episodes have passed. */
        private @Nullable SystemUnderTest healthy;

        /** The scenarios that have run on the cluster, the latest first. */
        private final List<Scenario> latest = new ArrayList<>();

        Job(SearchedSystem system, int index) {
            super(system.systems());
            this.index = index;
            use = new ClusterUse(index == 0);
            work = index == 0 ? directory.work() : directory.work().resolve("job-" + (index + 1));
            warm = new WarmCluster(setup(this), work);
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory run) throws IOException {
            madeNanos = System.nanoTime();
            latest.clear();
            return super.make(scenario, run);
        }

        @Override
        public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
            // The preflight is no part of a start.
            Start start =
                    madeNanos == 0 ? null : Start.of(system.cluster(), Duration.ofNanos(System.nanoTime() - madeNanos));
            super.whenStarted(system, stopped);
            hasStarted = true;
            healthy = system;
            if (start != null && episodes.started(use, system.cluster(), start)) {
                synchronized (Search.this) {
                    directory.add(Entry.of(scope.entry()));
                }
            }
            madeNanos = 0;
        }

        void run() throws IOException, InterruptedException {
            try (warm) {
                for (long number = next(); number > 0; number = next()) {
                    episode(this, number);
                    if (hasStarted && episodes.isMeasured(use)) {
                        opened.countDown();
                    }
                }
            } finally {
                isOver = true;
                opened.countDown();
            }
        }

        private long next() throws IOException, InterruptedException {
            if (!headroom.admits(index)) {
                warm.discard();
                headroom.await(index, () -> isOver);
            }
            long number = nextNumber();
            reportLateCrash(this);
            return number;
        }
    }

    /** @throws IOException if clusters do not start, or the directory cannot be written */
    public void run() throws IOException, InterruptedException {
        directory.add(Entry.of(scope.entry()));
        List<FutureTask<Boolean>> others = new ArrayList<>();
        for (Job job : jobs.subList(1, jobs.size())) {
            others.add(new FutureTask<>(() -> {
                opened.await();
                return runOrEndAll(job);
            }));
            new Thread(others.get(others.size() - 1), "search-job-" + (others.size() + 1)).start();
        }
        Throwable failure = null;
        try {
            runOrEndAll(jobs.get(0));
        } finally {
            for (FutureTask<Boolean> other : others) {
                try {
                    other.get();
                } catch (ExecutionException e) {
                    failure = e.getCause();
                }
            }
        }
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        } else if (failure != null) {
            throw failure instanceof IOException io ? io : new IOException(Reason.of(failure), failure);
        }
    }

    private boolean runOrEndAll(Job job) throws IOException, InterruptedException {
        try {
            job.run();
            return true;
        } catch (IOException | InterruptedException | RuntimeException e) {
            interrupt();
            throw e;
        }
    }

    /** 0 when the search is over. */
    private synchronized long nextNumber() {
        if (interrupted || isOver || left().isNegative() || isSatisfied()) {
            return 0;
        }
        listener.progress(directory.own(), "");
        return ++lastNumber;
    }

    private synchronized boolean isSatisfied() {
        return settings.stopsAtFinding() && !directory.own().findings().isEmpty();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private Duration left() {
        return settings.time().minus(elapsed());
    }

    private void episode(Job job, long number) throws IOException, InterruptedException {
        PlannedEpisode next = episodes.next(number, job.use)
                .within(Duration.ofSeconds(Math.max(0, left().toSeconds())).plus(OVERTIME));
        if (job.index == 0 && !job.use.isOpening()) {
            findValueLimits(job);
        }
        perform(job, next);
        reportLateCrash(job);
        if (episodes.hasSpoiled(next)) {
            job.healthy = null;
            job.warm.discard();
        }
    }

    /** A node may crash after its episode was judged. That episode is the likely cause, so it runs again and reports it. */
    private void reportLateCrash(Job job) throws IOException, InterruptedException {
        if (job.warm.hasUnjudgedFailure()) {
            repeat(job, job.latest.get(0));
        }
    }

    private void repeat(Job job, Scenario scenario) throws IOException, InterruptedException {
        long number;
        synchronized (this) {
            number = ++lastNumber;
        }
        job.warm.judgeAgain();
        perform(job, PlannedEpisode.repeating(number, scenario));
    }

    private void perform(Job job, PlannedEpisode next) throws IOException, InterruptedException {
        if (interrupted || isSatisfied()) {
            return;
        }
        long number = next.number();
        Path run = job.work.resolve("episode");
        Trees.remove(run);
        List<RunResult> results;
        try {
            job.warm.prepareFor(next.expected());
            results = job.warm.run(
                    next.fitted(), next.parts().subList(1, next.parts().size()), run);
        } catch (IOException | CannotInjectException | RuntimeException e) {
            job.healthy = null;
            couldNotRun(job, number, next, run, e);
            return;
        }
        job.failuresInARow = 0;
        job.latest.addAll(0, next.parts());
        if (results.stream().anyMatch(result -> result.conclusion() != Conclusion.EXPECTED)) {
            job.healthy = null;
        }
        judge(job, number, next, results);
        for (RunResult result : results) {
            Trees.remove(result.directory());
        }
    }

    /** Probes the values once, on a cluster that is then judged and replaced, since it keeps the large ones. */
    private void findValueLimits(Job job) throws IOException, InterruptedException {
        SystemUnderTest system = job.healthy;
        if (!knowsValues && system != null && scope.padsValues()) {
            knowsValues = true;
            ValueLimits limits;
            try {
                limits = ValueLimits.find(system);
            } catch (RuntimeException e) {
                listener.line("values   could not be probed: " + Reason.of(e));
                limits = ValueLimits.NONE;
            }
            episodes.padWithin(limits);
            int most = limits.bytes().values().stream().reduce(0, Math::max);
            listener.line("values   " + (most == 0 ? "only short ones" : "up to " + most + " bytes")
                    + " were accepted; episodes keep within that");
            if (!limits.harmful().isEmpty()) {
                listener.line("values   a node failed after a value of "
                        + Collections.max(limits.harmful().values()) + " bytes");
                repeat(
                        job,
                        job.latest.stream()
                                .map(limits::withHarmfulValues)
                                .flatMap(Optional::stream)
                                .findFirst()
                                .orElse(job.latest.get(0)));
            }
            reportLateCrash(job);
            job.warm.discard();
        }
    }

    private synchronized void judge(Job job, long number, PlannedEpisode next, List<RunResult> results)
            throws IOException, InterruptedException {
        EpisodeResult judged = EpisodeResult.of(next, results, symptoms -> findings.unexplained(symptoms) != null);
        RunResult result = judged.result();
        if (isSatisfied() || result.cause() == Cause.INTERRUPTED) {
            return;
        }
        Path run = result.directory();
        RunEvents events = RunEvents.read(run);
        CrashRecord crashes = CrashRecord.read(run);
        Entry.Scope before = scope.entry();
        String gap = episodes.ended(job.use, next, result, events);
        if (!before.equals(scope.entry())) {
            directory.add(Entry.of(scope.entry()));
        }
        results.forEach(one -> warn(number, one));
        adaptJobs(next, result);
        List<FailureKind> symptoms = judged.symptoms();
        if (symptoms.isEmpty()) {
            record(judged.entry(episodes.failover(), events, crashes, gap, ""));
            suspects.consider(result.observations().untestedReasons(), run, directory.kept(number));
            return;
        }
        FailureKind kind = findings.unexplained(symptoms);
        Entry.Finding finding = kind == null || findings.recurs(next.fitted(), kind, symptoms)
                ? null
                : findings.keep(result, number, kind, symptoms, elapsed());
        String key = kind == null ? findings.keyOf(symptoms) : kind.key();
        record(judged.entry(episodes.failover(), events, crashes, gap, key));
        episodes.failed(job.use, next, finding == null);
        if (kind != null && finding != null) {
            listener.found(finding, directory.own().findings().size());
            findings.keepBeside(judged.otherFailures(), number);
            directory.writePage();
            if (settings.stopsAtFinding()) {
                jobs.stream().filter(other -> !other.equals(job)).forEach(other -> other.warm.interrupt());
            }
            reproduce(job, finding, kind);
        }
    }

    private void adaptJobs(PlannedEpisode next, RunResult result) {
        Saturation load = result.conditions().saturation();
        // The clients of a burst take all the time that they can get, so no trial should run beside the first ones.
        boolean isTelling = next.kind() == PlannedEpisode.Kind.MEASURING
                ? !scope.repertoire().reportsLeader()
                : next.author() != null && !next.drawn().draft().flow().saturates();
        if (load == null || !isTelling) {
            return;
        }
        int allowed = headroom.learn(load, episodes.start().cost());
        if (allowed > mostAtOnce) {
            mostAtOnce = allowed;
            listener.line("jobs     " + allowed + ", since processors are idle; --jobs sets the number");
        }
    }

    private void reproduce(Job job, Entry.Finding finding, FailureKind kind) throws IOException, InterruptedException {
        if (settings.replays() == 0) {
            return;
        }
        ReplayTime allowed = ReplayTime.of(settings, left(), reproducing, episodes.failover());
        listener.progress(directory.own(), allowed.shrinks() ? "shrinking" : "replaying");
        List<Scenario> earlier = job.warm.earlier();
        job.warm.discard();
        Duration before = elapsed();
        findings.reproduce(finding, kind, earlier, allowed.time(), settings.replays(), allowed.shrinks());
        reproducing = reproducing.plus(elapsed().minus(before));
    }

    /** Random settings may not suit a store, so only a failure with its own settings, or several, end the search. */
    private synchronized void couldNotRun(Job job, long number, PlannedEpisode next, Path run, Exception cause)
            throws IOException {
        if (interrupted || isSatisfied()) {
            return;
        }
        if (mostAtOnce > settings.jobs() && headroom.giveUp()) {
            episodes.dropped(next);
            listener.line("jobs     " + settings.jobs() + ", since an episode could not run beside others: "
                    + Reason.of(cause));
            return;
        }
        boolean hasOtherSettings = episodes.couldNotRun(job.use, next);
        boolean isHopeless = cause instanceof SystemFileException
                || (jobs.stream().noneMatch(any -> any.hasStarted) && !hasOtherSettings);
        record(EpisodeResult.unstarted(next, episodes.failover(), Reason.of(cause)));
        if (isHopeless || ++job.failuresInARow >= SearchRecord.MAX_FAILURES_IN_A_ROW) {
            if (Files.exists(run)) {
                listener.line("logs     " + Files.move(run, directory.kept(number)));
            }
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (cause.getClass() == IOException.class) {
                // The message may name the nodes' directory, which has moved.
                String was = job.work.resolve("cluster").toAbsolutePath().toString();
                throw new IOException(
                        Reason.of(cause).replace(was, directory.kept(number).toString()), cause);
            }
            throw cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
        }
    }

    private void record(Entry.Episode episode) throws IOException {
        directory.add(Entry.of(episode));
        episodes.recorded(episode);
    }

    /** The first few warnings that differ in more than their numbers. */
    private void warn(long number, RunResult result) {
        for (ModeResult mode : result.modes()) {
            for (String warning : mode.details().getOrDefault(Judge.WARNINGS, List.of())) {
                if (warned.size() < MAX_WARNINGS && warned.add(warning.replaceAll("-?\\d+", ""))) {
                    listener.line("warning  episode " + number + ": " + AnomalyText.plain(warning));
                }
            }
        }
    }

    public List<String> suspects() {
        return suspects.lines();
    }

    public void interrupt() {
        interrupted = true;
        jobs.forEach(job -> job.warm.interrupt());
        findings.interrupt();
    }
}
