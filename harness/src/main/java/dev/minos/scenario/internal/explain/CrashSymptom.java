package dev.minos.scenario.internal.explain;

import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.LogLine;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Tells when a node crashed or exited, and with which message. */
final class CrashSymptom {
    private static final int MESSAGE_IN_A_TITLE = 120;

    /** The story of a crash so soon after a restart begins with the fault that ended the node. */
    private static final long START_NANOS = Duration.ofSeconds(10).toNanos();

    private CrashSymptom() {}

    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        for (Note crash : run.verdict().recorded().failures()) {
            Clause clause = crash.clause();
            OptionalLong nanos = crash.symptom().equals(kind.key()) ? timeOf(run, clause) : OptionalLong.empty();
            if (nanos.isPresent()) {
                return of(run, crash, nanos.getAsLong());
            }
        }
        return Symptom.undated(kind.description(), run.verdict().sentence());
    }

    private static Symptom of(RecordedRun run, Note crash, long nanos) throws IOException {
        Clause clause = crash.clause();
        long fromNanos = run.faults().stream()
                .filter(fault -> fault.tookEffect()
                        && fault.impact().restartsNodes()
                        && fault.nodes().contains(clause.node()))
                .filter(fault ->
                        fault.fromNanos() < nanos && nanos - fault.certain().toNanos() < START_NANOS)
                .mapToLong(FaultSpan::fromNanos)
                .max()
                .orElse(nanos);
        String what =
                clause.kind() == Clause.Kind.CRASH_LINE ? " logs a crash" : " exits with code " + clause.exitCode();
        String message = crash.details().message().isEmpty()
                ? ""
                : ": " + crash.details().message();
        return new Symptom(
                "a node crashes"
                        + (message.isEmpty()
                                ? ": exit code " + clause.exitCode()
                                : LogLine.cut(message, MESSAGE_IN_A_TITLE)),
                "node " + clause.node() + what + message,
                fromNanos,
                List.of(new Line(nanos, clause.node() + what)),
                List.of());
    }

    private static OptionalLong timeOf(RecordedRun run, Clause crash) throws IOException {
        boolean isLine = crash.kind() == Clause.Kind.CRASH_LINE;
        LongStream exits = run.timeline().crashes().stream()
                .filter(exit -> exit.node().equals(crash.node()) && (isLine || exit.exitCode() == crash.exitCode()))
                .mapToLong(Timeline.Crash::nanos);
        if (!isLine) {
            return exits.findFirst();
        }
        // A line without a time of its own is dated when Minos reads it, which can be after the exit. A crashed node
        // stays down.
        OptionalLong logged = run.log(crash.node(), List.of()).timeOf(crash.logged());
        return logged.isEmpty()
                ? logged
                : LongStream.concat(logged.stream(), exits).min();
    }
}
