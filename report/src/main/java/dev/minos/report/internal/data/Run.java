package dev.minos.report.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.fault.internal.support.Durations;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.stored.MeasuresJson;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One run as its files tell it.
 *
 * @param recorded null for a history without a run
 * @param faults those of the timeline; one that was never healed ends with the run
 * @param startNanos when the first client asked; before that the cluster was started
 * @param endNanos the last moment that any file knows of
 */
public record Run(
        String anchor,
        RunInfo info,
        RunVerdict judgement,
        @Nullable RecordedRun recorded,
        Timeline timeline,
        List<FaultSpan> faults,
        LinkTraffic links,
        History history,
        long startNanos,
        long endNanos,
        Timing timing,
        Duration warmUp) {
    private static final Pattern WARM_UP = Pattern.compile("(?m)^warm-up: *(\\S+)$");

    public Run {
        faults = List.copyOf(faults);
    }

    /** Where a page takes a finished run's verdict from. That of a run that was killed is always derived. */
    public enum Source {
        STORED,
        RECHECK
    }

    public static Run read(Path directory, Source source) throws IOException {
        RecordedRun recorded = new RecordedRun(directory);
        RunInfo info = recorded.info();
        Timeline timeline = recorded.timeline();
        History history = recorded.history();
        long end = end(history, timeline.tracks());
        long start = history.size() == 0 ? 0 : Math.max(0, history.invokedNanos(0));
        return new Run(
                anchor(info.scenario()),
                info,
                verdict(recorded, history, source),
                recorded,
                timeline,
                timeline.faults().stream()
                        .map(fault -> fault.toNanos() == Interval.OPEN
                                ? fault.until(Math.max(end, fault.fromNanos()))
                                : fault)
                        .toList(),
                LinkTraffic.of(RunFiles.lines(recorded.files().links()), start, end),
                history,
                start,
                end,
                Timing.OF_RUN,
                warmUp(recorded.files().scenario()));
    }

    public List<NodeTrack> tracks() {
        return timeline.tracks();
    }

    /** Returns null for a history without a run. */
    public @Nullable Path directory() {
        return recorded == null ? null : recorded.files().path();
    }

    /** Returns the warnings of the preflight and of the checks, a sentence each. */
    public List<String> warnings() throws IOException {
        List<String> all = new ArrayList<>(judgement.warnings());
        if (recorded != null) {
            recorded.warnings().forEach(line -> all.add("Warning: " + line));
        }
        return all;
    }

    /** Returns whether the run is known only from its suite, because it was deleted or never started. */
    public boolean lacksFiles() {
        return recorded != null && !recorded.exists();
    }

    /** Returns the scenario's warm-up, or zero if it has none that can be read. */
    private static Duration warmUp(Path scenario) throws IOException {
        if (!Files.isRegularFile(scenario)) {
            return Duration.ZERO;
        }
        Matcher line = WARM_UP.matcher(Files.readString(scenario, StandardCharsets.ISO_8859_1));
        try {
            return line.find() ? Durations.parse(line.group(1)) : Duration.ZERO;
        } catch (IllegalArgumentException e) {
            return Duration.ZERO;
        }
    }

    private static RunVerdict verdict(RecordedRun run, History history, Source source) {
        try {
            return source == Source.STORED && run.isFinished() ? run.stored() : run.recheck(history);
        } catch (HistoryFormatException workloadIsMissing) {
            return run.stored(); // A page needs only the files, not the jar of the workload.
        }
    }

    /** Returns a run that is only a history, without the other files of a run. */
    public static Run of(String anchor, History history, RunVerdict judgement) {
        long start = IntStream.range(0, history.size())
                .mapToLong(history::invokedNanos)
                .min()
                .orElse(0);
        return new Run(
                anchor,
                RunInfo.named(anchor),
                judgement,
                null,
                Timeline.NONE,
                List.of(),
                new LinkTraffic(0, Map.of()),
                history,
                start,
                end(history, List.of()),
                Timing.of(history),
                Duration.ZERO);
    }

    /** Returns the verdicts in the order of the system's read modes. */
    public List<ModeResult> verdicts() {
        return info.inOrder(judgement);
    }

    /** Returns the measures of a mode as JSON, or a missing node if it has none. */
    public JsonNode measures(ModeResult mode) {
        ModeConsistency measured = mode.measures();
        if (measured == null) {
            return recorded == null ? MissingNode.getInstance() : recorded.measures(mode.mode());
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        MeasuresJson.write(json, measured);
        return json;
    }

    /** Returns when the clients were told to stop. Later requests are those of the testbed. */
    public long servedUntilNanos() {
        return info.endedNanos() > startNanos ? Math.min(info.endedNanos(), endNanos) : endNanos;
    }

    /** A part of the run that charts mark. */
    public record Phase(String name, long fromNanos, long toNanos) {}

    /** Returns the warm-up and the time after the clients were stopped, as far as the run has them. */
    public List<Phase> phases() {
        List<Phase> phases = new ArrayList<>();
        long stopped = servedUntilNanos();
        long warm = Math.min(stopped, info.begunNanos() + warmUp.toNanos());
        if (warm > startNanos) {
            phases.add(new Phase("warm-up", startNanos, warm));
        }
        if (stopped < endNanos) {
            boolean reads = history.size() > 0 && history.invokedNanos(history.size() - 1) > stopped;
            phases.add(new Phase(reads ? "final reads" : "clients stopped", stopped, endNanos));
        }
        return phases;
    }

    /** Returns for how many seconds the clients sent requests. The result is always positive. */
    public double servedSeconds() {
        return Math.max(1e-9, (servedUntilNanos() - startNanos) / 1e9);
    }

    private static long end(History history, List<NodeTrack> tracks) {
        long end = 0;
        for (int i = 0; i < history.size(); i++) {
            end = Math.max(end, Math.max(history.invokedNanos(i), history.completedNanos(i)));
        }
        for (NodeTrack track : tracks) {
            for (NodeSpan span : track.spans()) {
                end = Math.max(end, span.toNanos());
            }
        }
        return end;
    }

    private static String anchor(String scenario) {
        return scenario.replaceAll("[^A-Za-z0-9-]", "-");
    }
}
