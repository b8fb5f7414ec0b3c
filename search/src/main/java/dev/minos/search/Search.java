package dev.minos.search;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.WarmCluster;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.scenario.internal.execute.reuse.MachineUse;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.EpisodeResult;
import dev.minos.search.finding.Findings;
import dev.minos.search.finding.Findings.Found;
import dev.minos.search.finding.KnownFindings;
import dev.minos.search.finding.SearchDirectory;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.DataChoices;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs episodes until the time is over, in one or more jobs that each have a thread and a cluster. Episodes and replays
 * run in parallel, and {@link EpisodeRecorder} takes their results one at a time. {@link #run} is called once, and any thread may
 * call {@link #interrupt}.
 */
public final class Search {
    /** No episode begins if the start of a cluster would outlast the search by more than this. */
    private static final Duration OVERTIME = Duration.ofSeconds(3);
    /** The faults end early if final checks as long as the longest so far would outlast the search by more than this. */
    private static final Duration OVERTIME_OF_CHECKS = Duration.ofSeconds(12);

    private final SearchedSystem system;
    private final Settings settings;
    private final Scope scope;
    private final SearchDirectory directory;
    private final Listener listener;

    private final Episodes episodes;
    private final JobLimit limit;
    private final List<Job> jobs = new CopyOnWriteArrayList<>();

    private final EpisodeRecorder recorder;
    private final Engine engine = new Engine();
    private final Turns turns = new Turns();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final AtomicBoolean knowsValues = new AtomicBoolean();

    private int jobsSoFar;
    private boolean hasSuspected;

    private volatile boolean interrupted;
    /** Further jobs wait for the first cluster, which shows whether the store matches its file. */
    private volatile boolean hasStarted;

    /**
     * @param seed of this shard
     * @param replays how many confirm a finding; with 0 it is neither replayed nor shrunk
     * @param jobs how many clusters run at once
     * @param mostJobs how many may do so if the machine has room for them
     */
    public record Settings(
            long seed,
            String command,
            Duration time,
            int replays,
            boolean stopsAtFinding,
            int jobs,
            int mostJobs,
            KnownFindings known) {}

    /** Hears what happens while a search runs. */
    public interface Listener {
        /** @param activity what the oldest job is doing */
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
        Findings findings = new Findings(directory, engine.setup(system.systems()), settings.known(), listener::line);

        episodes = new Episodes(
                system,
                scope,
                settings.seed(),
                directory.earlier(),
                directory.own().starts().get(0).partOfSweep());
        Regressions regressions = episodes.regressions;
        for (KnownFindings.Known entry : settings.known().entries()) {
            if (entry.scenario() != null) {
                regressions.add(entry.name(), entry.scenario(), system, scope);
            } else if (entry.reproduction() != null) {
                regressions.add(entry.name(), entry.reproduction(), system, scope);
            }
        }
        limit = new JobLimit(
                settings.jobs(), settings.mostJobs(), !scope.crashRules().isAlone());

        this.system = system;
        EpisodeRecorder.Output output = new EpisodeRecorder.Output(directory, listener, findings);
        recorder = new EpisodeRecorder(settings, scope, output, episodes, engine);
    }

    /** What the recorder and the jobs see of this search. */
    private final class Engine implements EpisodeRecorder.Engine, Job.Engine {
        private final long began = System.nanoTime();

        @Override
        public Duration elapsed() {
            return Duration.ofNanos(System.nanoTime() - began);
        }

        @Override
        public Duration left() {
            return settings.time().minus(elapsed());
        }

        @Override
        public void interruptAllBut(WarmCluster spared) {
            jobs.stream()
                    .map(job -> job.warm)
                    .filter(other -> !other.equals(spared))
                    .forEach(WarmCluster::interrupt);
        }

        @Override
        public ScenarioRun.Setup setup(Systems systems) {
            Console nowhere = Console.silent();
            return new ScenarioRun.Setup(settings.seed(), "search", settings.command(), systems, nowhere)
                    .withDrawnFaults();
        }

        @Override
        public void work(Job job) {
            turns.enter();
            try (job.warm) {
                while (job.index < limit.allowed() && !job.isReplaced && !isOver()) {
                    episode(job);
                    giveWay(job);
                }
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                failure.compareAndSet(null, e);
                interrupt();
            } finally {
                turns.leave();
            }
        }

        @Override
        public void started(ClusterUse use, Cluster cluster, StoreProfile.@Nullable Start start) throws IOException {
            hasStarted = true;
            if (start != null && episodes.started(use, cluster, start)) {
                recorder.recordScope();
            }
        }
    }

    /** @throws IOException if clusters do not start, or the directory cannot be written */
    public void run() throws IOException, InterruptedException {
        recorder.recordScope();
        try {
            for (admit(1); !Waiting.until(this::isOver, Duration.ofSeconds(1)); ) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                jobs.removeIf(job -> !job.thread.isAlive());
                MachineUse machine = MachineUse.sample();
                // Processors that are idle during a replay are no room for further jobs.
                if (!turns.isWanted()) {
                    jobs.forEach(job -> replaceIfWaiting(job, machine));
                    admit(allowedJobs(machine));
                }
                jobs.stream()
                        .max(Comparator.comparing(job -> job.isReplaying))
                        .ifPresent(job -> recorder.showProgress(job.activity()));
            }
        } catch (InterruptedException | RuntimeException e) {
            interrupt();
            throw e;
        } finally {
            for (Job job : jobs) {
                job.thread.join();
            }
        }
        rethrow(failure.get());
    }

    /**
     * Marks a job as replaced if it only waits for its store. A broken store gets many seconds to recover, in which its
     * place should not be idle.
     */
    private void replaceIfWaiting(Job job, MachineUse machine) {
        StoreProfile profile = episodes.profile();
        if (!hasSuspected && !recorder.hasFindings()) {
            job.suspicion(profile).ifPresent(text -> {
                hasSuspected = true;
                listener.line(text);
            });
        }
        if (job.waiting(profile).isPresent() && limit.mayReplace(machine, jobs.size())) {
            job.isReplaced = true;
        }
    }

    private List<Job> placed() {
        return jobs.stream().filter(job -> !job.isReplaced).toList();
    }

    private int allowedJobs(MachineUse machine) {
        int started = (int) placed().stream().filter(job -> job.isUp).count();
        int allowed = limit.learn(
                machine,
                Math.max(1, placed().size()),
                started,
                episodes.profile().isHeavy());
        return hasStarted ? allowed : 1;
    }

    private static void rethrow(@Nullable Throwable cause) throws IOException {
        if (cause instanceof RuntimeException unchecked) {
            throw unchecked;
        } else if (cause != null) {
            throw cause instanceof IOException io ? io : new IOException(Reason.of(cause), cause);
        }
    }

    private synchronized void admit(int allowed) {
        for (int index = 0; index < allowed; index++) {
            if (!placed().stream().map(job -> job.index).toList().contains(index)) {
                Path work =
                        ++jobsSoFar == 1 ? directory.work() : directory.work().resolve("job-" + jobsSoFar);
                Job job = new Job(index, work, system.systems(), engine);
                jobs.add(job);
                job.thread.start();
            }
        }
    }

    private boolean isOver() {
        boolean isLate =
                engine.left().plus(OVERTIME).toMillis() < episodes.profile().start();
        return interrupted || isTimeUp() || isLate || episodes.areExhausted() || recorder.isSatisfied();
    }

    private boolean isTimeUp() {
        Duration left = engine.left();
        return left.isNegative() || left.plus(OVERTIME_OF_CHECKS).compareTo(recorder.longestCheck()) < 0;
    }

    /** Stops the job's cluster, and waits, while another job replays a finding. */
    private void giveWay(Job job) throws IOException {
        if (turns.isWanted()) {
            job.warm.discard();
            turns.leave();
            turns.enter();
        }
    }

    private void episode(Job job) throws IOException, InterruptedException {
        job.use.jobs = Math.max(1, placed().size());
        PlannedEpisode next = episodes.next(recorder.nextNumber(), job.use);
        if (job.use.owner != null && job.use.episodes == 0 && !job.warm.hasUnjudgedFailure()) {
            // The data of other episodes would disturb its owner.
            job.warm.discard();
        }
        // Large values may overwhelm a store whose timeouts the search has shortened, so that is a last resort.
        boolean suitsValues = (job.use.timeout == 0 && episodes.hasRandomFaults)
                || engine.elapsed().toMinutes() > 0;
        boolean probesValues =
                perform(job, next) && suitsValues && scope.padsValues() && !isOver() && !knowsValues.getAndSet(true);
        if (probesValues) {
            findValueLimits(job);
        }
        // A node may crash after its episode was judged. That episode is the likely cause, so it runs again.
        if (job.warm.hasUnjudgedFailure()) {
            repeat(job, job.latest.get(0));
        }
        boolean isBulky = probesValues || next.parts().stream().anyMatch(DataChoices::isBulky);
        if ((isBulky && episodes.isRestartCheap())
                || (probesValues
                        && (job.use.timeout > 0
                                || (job.use.owner != null && episodes.profile().start() < Millis.USUAL_RECOVERY)))) {
            job.warm.discard();
        }
    }

    private void repeat(Job job, Scenario scenario) throws IOException, InterruptedException {
        job.warm.judgeAgain();
        perform(job, PlannedEpisode.repeating(recorder.nextNumber(), scenario));
    }

    /** Returns whether every workload of the episode has passed. */
    private boolean perform(Job job, PlannedEpisode next) throws IOException, InterruptedException {
        if (interrupted || recorder.isSatisfied()) {
            return false;
        }
        long number = next.number();
        Path run = job.work.resolve("episode");
        Trees.remove(run);
        List<RunResult> results;
        try {
            job.episode = next;
            job.between = "starting a cluster";
            job.warm.limit(time -> job.mustHeal(next, time, isTimeUp()));
            job.warm.prepareFor(next.expected());
            results = job.warm.run(
                    next.fitted(), next.parts().subList(1, next.parts().size()), run);
        } catch (IOException | CannotInjectException | RuntimeException e) {
            couldNotRun(job, number, next, run, e);
            return false;
        }
        job.failuresInARow = 0;
        job.between = "judging an episode";
        job.latest.addAll(0, next.parts());
        boolean hasPassed = results.stream().allMatch(result -> result.conclusion() == Conclusion.EXPECTED);

        if (hasPassed && job.use.owner != null && scope.padsValues() && !knowsValues.get()) {
            // The probe of the values follows, but another job may end its recording first.
            episodes.awaitValues();
        }
        List<Found> found = recorder.judge(job.warm, job.use, next, results);
        for (RunResult result : results) {
            RunDirectory.delete(result.directory());
        }

        for (int i = 0; i < found.size() && settings.replays() > 0 && (i == 0 || !isOver()); i++) {
            job.isReplaying = true;
            Found one = found.get(i);
            job.warm.discard();
            turns.alone(() -> recorder.reproduce(job.warm, one));
            job.isReplaying = false;
        }
        return hasPassed;
    }

    private void findValueLimits(Job job) throws IOException, InterruptedException {
        episodes.awaitValues();
        job.between = "probing the size of values";
        ValueLimits limits;
        try {
            limits = ValueLimits.find(Objects.requireNonNull(job.cluster), this::isOver);
        } catch (RuntimeException e) {
            listener.line("warning: the size of values could not be probed: " + Reason.of(e));
            limits = ValueLimits.NONE;
        }
        episodes.padWithin(limits);
        if (!limits.harmful().isEmpty()) {
            Stream<Optional<Scenario>> harmful = job.latest.stream().map(limits::withHarmfulValues);
            repeat(job, harmful.flatMap(Optional::stream).findFirst().orElse(job.latest.get(0)));
        }
    }

    /**
     * Handles an episode that could not run. Random settings may not suit a store, so only a failure with its own
     * settings, or several, end the search.
     */
    private synchronized void couldNotRun(Job job, long number, PlannedEpisode next, Path run, Exception cause)
            throws IOException {
        if (interrupted || recorder.isSatisfied()) {
            return;
        }
        if (jobsSoFar > settings.jobs() && (limit.giveUp() || job.index >= settings.jobs())) {
            episodes.postpone(next);
            listener.line("The search goes back to --jobs " + settings.jobs()
                    + ", since an episode could not run beside others: " + Reason.of(cause));
            return;
        }
        boolean hasOtherSettings = episodes.couldNotRun(job.use, next);
        boolean isHopeless = cause instanceof SystemFileException || (!hasStarted && !hasOtherSettings);
        String message = Reason.of(cause);
        Path kept = directory.kept(number);
        if (Files.exists(run)) {
            listener.line("logs     " + Files.move(run, kept));
            // The message may name the nodes' directory, which has moved.
            message =
                    message.replace(job.work.resolve("cluster").toAbsolutePath().toString(), kept.toString());
        }
        recorder.record(EpisodeResult.unstarted(next, episodes.profile(), message));
        if (isHopeless || ++job.failuresInARow >= SearchRecord.MAX_FAILURES_IN_A_ROW) {
            if (cause instanceof SystemFileException) {
                throw new SystemFileException(message);
            }
            rethrow(cause.getClass() == IOException.class ? new IOException(message, cause) : cause);
        }
        new RunDirectory(kept).forgetData();
    }

    public void interrupt() {
        interrupted = true;
        jobs.forEach(job -> job.warm.interrupt());
        recorder.interrupt();
    }
}
