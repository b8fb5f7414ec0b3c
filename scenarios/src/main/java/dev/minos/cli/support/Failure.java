package dev.minos.cli.support;

import dev.minos.history.HistoryFormatException;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.system.internal.spi.SystemFileException;
import dev.minos.testbed.UnusableException;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** How an exception is told to people: one sentence and an exit code, never a stack trace (unless {@code MINOS_DEBUG} is set). */
public record Failure(String sentence, int exitCode) {
    public static Failure of(Throwable exception) {
        if (System.getenv("MINOS_DEBUG") != null) {
            exception.printStackTrace();
        }
        if (exception instanceof UsageException || exception instanceof UnusableException) {
            return new Failure(Reason.of(exception), ExitCode.USAGE);
        }
        if (exception instanceof UnreadableInputException
                || exception instanceof FileMistakeException
                || exception instanceof HistoryFormatException
                || exception instanceof SystemFileException) {
            return new Failure(Reason.of(exception), ExitCode.UNREADABLE_INPUT);
        }
        if (exception instanceof IOException
                || exception instanceof UncheckedIOException
                || exception instanceof IllegalStateException) {
            return new Failure(Reason.of(exception), ExitCode.TESTBED);
        }
        return new Failure(
                "The testbed failed: " + exception.getClass().getSimpleName() + ": " + Reason.of(exception)
                        + " (set MINOS_DEBUG=1 for a stack trace)",
                ExitCode.TESTBED);
    }
}
