package dev.minos.scenario.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.scenario.internal.explain.Story.Line;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Tells when a node crashed or exited, and with which message. */
final class CrashSymptom {
    private CrashSymptom() {}

    static Symptom of(RecordedRun run, FailureKind kind) throws IOException {
        for (Note crash : run.verdict().recorded().failures()) {
            Clause clause = crash.clause();
            OptionalLong nanos = crash.symptom().equals(kind.key()) ? timeOf(run, clause) : OptionalLong.empty();
            if (nanos.isPresent()) {
                String what = clause.node()
                        + (clause.kind() == Clause.Kind.CRASH_LINE
                                ? " logs a crash"
                                : " exits with code " + clause.exitCode());
                String message = crash.details().message().isEmpty()
                        ? ""
                        : (clause.kind() == Clause.Kind.CRASH_LINE ? ": " : "; the end of its log has: ")
                                + crash.details().message();
                long at = nanos.getAsLong();
                return new Symptom(
                        what + " at " + Phrases.seconds(at) + message, at, List.of(new Line(at, what + message)), null);
            }
        }
        return new Symptom(kind.description(), 0, List.of(), null);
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
