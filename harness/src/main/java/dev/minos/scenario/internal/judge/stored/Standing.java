package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.DirectoryLock;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;

/**
 * How far the command of a run, a suite or a search has come. Every reader and writer of their outcomes asks
 * {@link #outcome}.
 *
 * @param subject {@code run}, {@code suite} or {@code search}
 * @param position such as {@code at scenario 2 of 3}; may be empty
 */
public record Standing(State state, String subject, String position) {
    public enum State {
        RUNNING,
        ENDED,
        KILLED;

        /** @param wasLocked must be read first, because a command stores its end before it releases its lock */
        public static State of(boolean wasLocked, boolean hasEnded) {
            if (hasEnded) {
                return ENDED;
            }
            return wasLocked ? RUNNING : KILLED;
        }

        /** Returns the worst outcome of the parts. A violation counts at once, but nothing passes before its end. */
        public Conclusion outcome(Collection<Conclusion> parts) {
            Conclusion worst = Conclusion.worst(parts);
            return this != ENDED && worst == Conclusion.EXPECTED ? Conclusion.UNKNOWN : worst;
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the standing of the suite in a directory, or else of the run. */
    public static Standing of(Path directory) throws IOException {
        boolean isLocked = DirectoryLock.isHeld(directory);
        Path file = new RunDirectory(directory).suite();
        if (!Files.exists(file)) {
            return RecordedRun.isRun(directory)
                    ? new RecordedRun(directory).standing()
                    : new Standing(State.ENDED, "run", "");
        }
        JsonNode suite = RunFiles.object(file);
        int done = suite.path("scenarios").size();
        int pending = suite.path("pending").size();
        return new Standing(
                State.of(isLocked, suite.path("finished").asBoolean(true)),
                "suite",
                "at scenario " + (done + 1) + (pending == 0 ? "" : " of " + (done + pending)));
    }

    public boolean hasEnded() {
        return state == State.ENDED;
    }

    public Conclusion outcome(Collection<Conclusion> parts) {
        return state.outcome(parts);
    }

    /** Returns the word for an outcome. One that is unknown for lack of an end is called by its state. */
    public String word(Conclusion outcome) {
        return !hasEnded() && outcome == Conclusion.UNKNOWN ? state.text() : RunVerdict.outcome(outcome);
    }

    /** Returns why the outcome is not final; empty if it is. */
    public String sentence() {
        String where = position.isEmpty() ? "" : ", " + position;
        return switch (state) {
            case RUNNING -> "The " + subject + " has not finished" + where + ".";
            case KILLED -> "The " + subject + " did not finish: it was killed" + where + ".";
            case ENDED -> "";
        };
    }
}
