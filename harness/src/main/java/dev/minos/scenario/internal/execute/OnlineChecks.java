package dev.minos.scenario.internal.execute;

import dev.minos.checker.online.OnlineVerdict;
import dev.minos.history.RecordedEvent;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.service.RunningTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks read modes while the clients run, and ends the run at a violation if the scenario asks for that. */
final class OnlineChecks implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final RunFacts run;
    private final Scenario scenario;
    private final RunState state;
    private final Set<String> modes;
    private final AtomicReference<OnlineResult.@Nullable Stop> stop = new AtomicReference<>();
    private final OnlineJudge judge;

    /** @param isWatched whether a live page shows the verdicts */
    OnlineChecks(RunFacts run, RunState state, boolean isWatched) {
        this.run = run;
        this.scenario = run.scenario();
        this.state = state;
        this.modes = modes(scenario, isWatched);
        this.judge = OnlineJudge.start(modes, (mode, violation) -> violated(mode));
    }

    /**
     * Returns the modes whose violation is announced, or stops the run or its rounds, or all modes if a live page shows the verdicts.
     */
    private static Set<String> modes(Scenario scenario, boolean isWatched) {
        if (!scenario.workload().kind().isOfRegisters()) {
            return Set.of();
        }
        if (isWatched) {
            return scenario.workload().modes();
        }
        if (!scenario.timing().endless()) {
            Set<String> stopping = new TreeSet<>(scenario.stopAt());
            scenario.workload().readModes().stream()
                    .filter(mode -> endsRounds(scenario, mode)
                            || (scenario.breaks() && scenario.expected(mode) == Expectation.LINEARIZABLE))
                    .forEach(stopping::add);
            return stopping;
        }
        Set<String> expected = new TreeSet<>(scenario.workload().modes());
        expected.removeIf(mode -> scenario.expected(mode) == Expectation.ANY);
        return expected;
    }

    /**
     * Returns whether a violation of the mode ends the rounds. Only one that may be the scenario's symptom does, since
     * another bug must not cut the test for this one short.
     */
    private static boolean endsRounds(Scenario scenario, String mode) {
        return scenario.rounds() > 1 && FailureKind.mayViolate(scenario.symptom(), mode, scenario.expected(mode));
    }

    /** Returns whether a violation has made further rounds needless. */
    boolean endsRounds() {
        return judge.violated().keySet().stream()
                .anyMatch(mode -> scenario.stopAt().contains(mode) || endsRounds(scenario, mode));
    }

    /** Returns a listener for the history's events that passes each to {@code first} and then checks it. */
    Consumer<RecordedEvent> after(Consumer<RecordedEvent> first) {
        return modes.isEmpty() ? first : first.andThen(judge::accept);
    }

    Map<String, OnlineVerdict> verdicts() {
        return judge.verdicts();
    }

    /**
     * Returns the verdicts of the modes that can end the run. A mode that was only watched decides nothing, so that
     * watching does not change a result.
     *
     * @param allStopped false if clients still run; the history then grows, and only a violation is certain
     */
    OnlineResult finish(boolean allStopped) throws InterruptedException {
        Map<String, OnlineVerdict> online = new TreeMap<>();
        boolean isEndless = scenario.timing().endless();
        if (isEndless || !scenario.stopAt().isEmpty()) {
            online.putAll(allStopped ? judge.finish(PATIENCE) : judge.violated());
            online.keySet().retainAll(isEndless ? modes : scenario.stopAt());
        }
        return new OnlineResult(online, stop.get());
    }

    private void violated(String mode) {
        if (scenario.expected(mode) == Expectation.LINEARIZABLE) {
            state.foundViolation(mode + " reads are not linearizable");
        }
        if (!scenario.stopAt().contains(mode)) {
            return;
        }
        stop.compareAndSet(null, new OnlineResult.Stop(mode, run.clock().getAsLong()));
        if (scenario.expected(mode).isStrict()) {
            state.fail();
        }
        state.enough();
    }

    /** Returns the progress line of an endless run. */
    String progress(RunningTally tally) {
        Runtime runtime = Runtime.getRuntime();
        List<String> soFar = new ArrayList<>();
        judge.verdicts()
                .forEach((mode, verdict) ->
                        soFar.add(mode + " " + verdict.decision().name().toLowerCase(Locale.ROOT) + " so far"));
        return String.format(
                Locale.ROOT,
                "%s after %d min: %s; %s; heap %d MB, %d operations in memory",
                scenario.name(),
                state.elapsed().toMinutes(),
                String.join(", ", soFar),
                tally.text(),
                (runtime.totalMemory() - runtime.freeMemory()) >> 20,
                judge.remembered());
    }

    @Override
    public void close() throws InterruptedException {
        judge.close();
    }
}
