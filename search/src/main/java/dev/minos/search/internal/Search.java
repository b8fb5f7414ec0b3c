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
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.result.AnomalyText;
import dev.minos.scenario.internal.result.Judge;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.reuse.ForwardingSystems;
import dev.minos.scenario.internal.reuse.WarmCluster;
import dev.minos.scenario.internal.shrink.FailureKind;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs episodes until the time is over. {@link #run} belongs to one thread; {@link #interrupt} may come from any. */
public final class Search {
    private static final int MAX_FAILURES_IN_A_ROW = 3;
    private static final int MAX_WARNINGS = 5;
    /** Replays are made even if the time is over, but for no longer than this. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(90);

    private static final Duration SHRINKING = Duration.ofMinutes(3);
    private static final Duration LEAST_SHRINKING = Duration.ofSeconds(90);

    private final Settings settings;
    private final Scope scope;
    private final SearchDirectory directory;
    private final Listener listener;
    private final Episodes episodes;
    private final Findings findings;
    private final WarmCluster warm;
    private final Suspects suspects = new Suspects();
    private final Set<String> warned = new HashSet<>();
    private final long began = System.nanoTime();
    private Duration reproducing = Duration.ZERO;
    private boolean hasStarted;
    private int failuresInARow;
    private volatile boolean interrupted;

    /**
     * @param seed of this shard
     * @param replays how many confirm a finding; with 0 it is neither replayed nor shrunk
     */
    public record Settings(long seed, String command, Duration time, int replays, boolean stopsAtFinding) {}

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
        episodes = new Episodes(system, scope, settings.seed(), directory.earlier());
        findings = new Findings(directory, setup(system.systems()), listener::line);
        warm = new WarmCluster(setup(new Watched(system.systems())), directory.work());
    }

    private ScenarioRun.Setup setup(ScenarioRun.Systems systems) {
        Progress.Display nowhere = new Progress.Display(new PrintWriter(Writer.nullWriter()), false);
        return new ScenarioRun.Setup(settings.seed(), "search", settings.command(), systems, nowhere).withDrawnFaults();
    }

    /** Tells the generator of each cluster that has started. */
    private final class Watched extends ForwardingSystems {
        private long madeNanos;

        Watched(ScenarioRun.Systems systems) {
            super(systems);
        }

        @Override
        public SystemUnderTest make(Scenario scenario, RunDirectory run) throws IOException {
            madeNanos = System.nanoTime();
            return super.make(scenario, run);
        }

        @Override
        public void whenStarted(SystemUnderTest system, BooleanSupplier stopped) throws IOException {
            super.whenStarted(system, stopped);
            hasStarted = true;
            if (madeNanos != 0 && episodes.started(system.cluster(), Duration.ofNanos(System.nanoTime() - madeNanos))) {
                directory.add(Entry.of(scope.entry()));
            }
            madeNanos = 0;
        }
    }

    /** @throws IOException if clusters do not start, or the directory cannot be written */
    public void run() throws IOException, InterruptedException {
        directory.add(Entry.of(scope.entry()));
        try (warm) {
            long number = directory.earlier().episodes();
            while (!interrupted && !left().isNegative() && !isSatisfied()) {
                listener.progress(directory.own(), "");
                episode(++number);
            }
        }
    }

    private boolean isSatisfied() {
        return settings.stopsAtFinding() && !directory.own().findings().isEmpty();
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private Duration left() {
        return settings.time().minus(elapsed());
    }

    private void episode(long number) throws IOException, InterruptedException {
        Episodes.Next next = episodes.next(number);
        Path run = directory.work().resolve("episode");
        Trees.remove(run);
        RunResult result;
        try {
            warm.prepareFor(next.expected());
            result = warm.run(next.fitted(), run);
        } catch (IOException | CannotInjectException | RuntimeException e) {
            couldNotRun(number, next, run, e);
            return;
        }
        failuresInARow = 0;
        if (result.cause() == Cause.INTERRUPTED) {
            return;
        }
        RunEvents events = RunEvents.read(run);
        episodes.ended(next, result, events);
        warn(number, result);
        // A signal to the process group may have hit the nodes too, which would look like a crash.
        boolean isSuspect = interrupted && result.cause() == Cause.SYSTEM_FAILURE;
        List<FailureKind> symptoms =
                result.conclusion() == Conclusion.VIOLATED && !isSuspect ? FailureKind.findings(run) : List.of();
        if (symptoms.isEmpty()) {
            Conclusion conclusion =
                    result.conclusion() == Conclusion.VIOLATED ? Conclusion.UNKNOWN : result.conclusion();
            String reason = conclusion == Conclusion.EXPECTED ? "" : result.sentence();
            record(number, next, conclusion, reason, result.operations(), result.took(), events, "");
            suspects.consider(reason, run, directory.kept(number));
            return;
        }
        FailureKind kind = findings.unexplained(symptoms);
        Entry.Finding finding = kind == null || findings.recurs(next.fitted(), kind, symptoms)
                ? null
                : findings.keep(result, number, kind, symptoms, elapsed());
        String key = kind == null ? findings.keyOf(symptoms) : kind.key();
        record(number, next, Conclusion.VIOLATED, "", result.operations(), result.took(), events, key);
        episodes.failed(next, finding == null);
        if (kind != null && finding != null) {
            listener.found(finding, directory.own().findings().size());
            directory.writePage();
            reproduce(finding, kind);
        }
    }

    /** Shrinking gets a fifth of a search, or the rest of one that ends with this finding. */
    private void reproduce(Entry.Finding finding, FailureKind kind) throws IOException, InterruptedException {
        if (settings.replays() == 0) {
            return;
        }
        Duration share = settings.stopsAtFinding()
                ? left()
                : settings.time().dividedBy(5).minus(reproducing);
        Duration time =
                Stream.of(share, left(), SHRINKING).min(Duration::compareTo).orElseThrow();
        boolean shrinks = time.compareTo(LEAST_SHRINKING) >= 0;
        listener.progress(directory.own(), shrinks ? "shrinking" : "replaying");
        List<Scenario> earlier = warm.earlier();
        warm.discard();
        Duration before = elapsed();
        findings.reproduce(finding, kind, earlier, shrinks ? time : CONFIRMATION, settings.replays(), shrinks);
        reproducing = reproducing.plus(elapsed().minus(before));
    }

    /** Random settings may not suit a store, so only a failure with its own settings, or several, end the search. */
    private void couldNotRun(long number, Episodes.Next next, Path run, Exception cause) throws IOException {
        if (interrupted) {
            return;
        }
        boolean hasOtherSettings = episodes.couldNotRun(next);
        boolean isHopeless = cause instanceof SystemFileException || (!hasStarted && !hasOtherSettings);
        RunEvents none = new RunEvents(List.of(), List.of(), Set.of());
        record(number, next, Conclusion.FAILED, Reason.of(cause), 0, Duration.ZERO, none, "");
        if (isHopeless || ++failuresInARow >= MAX_FAILURES_IN_A_ROW) {
            if (Files.exists(run)) {
                listener.line("logs     " + Files.move(run, directory.kept(number)));
            }
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (cause.getClass() == IOException.class) {
                // The message may name the nodes' directory, which has moved.
                String was =
                        directory.work().resolve("cluster").toAbsolutePath().toString();
                throw new IOException(
                        Reason.of(cause).replace(was, directory.kept(number).toString()), cause);
            }
            throw cause instanceof IOException io ? io : new IOException(cause.getMessage(), cause);
        }
    }

    private void record(
            long number,
            Episodes.Next next,
            Conclusion conclusion,
            String reason,
            long operations,
            Duration took,
            RunEvents events,
            String finding)
            throws IOException {
        List<String> situations = events.strikes().stream()
                .flatMap(strike -> strike.during().isEmpty()
                        ? Stream.of(strike.verb())
                        : strike.during().stream().map(event -> strike.verb() + " " + event))
                .distinct()
                .toList();
        directory.add(Entry.of(new Entry.Episode(
                number,
                next.drawn().workload(),
                next.fitted().nodes(),
                next.fitted().plan().lines(),
                next.drawn().choices(),
                conclusion.text(),
                reason,
                operations,
                took.toMillis(),
                episodes.failover().toMillis(),
                situations,
                events.events().stream().map(RunEvents.Event::kind).distinct().toList(),
                finding)));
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
        warm.interrupt();
        findings.interrupt();
    }
}
