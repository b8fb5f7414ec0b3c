package dev.minos.cli.support;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.StringUtils;
import picocli.CommandLine;

/** The output of a command that runs clusters. Its last line is the result. An instance belongs to one thread. */
public final class Narration {
    private static final int ENDS_OF_A_TRACE = 4;

    private final Console console;
    private final boolean hasColours;
    private final PrintWriter err;

    /** Runs a command, and returns its exit code. */
    public interface Body {
        int run() throws IOException, InterruptedException;
    }

    /** Also masks the secrets in all that the command prints from now on. */
    public Narration(CommandLine command, Secrets secrets, boolean printsData) {
        Terminal people = Terminal.forPeople(command, printsData);
        console = new Console(people.out(), people.rewritable(), secrets::masked);
        hasColours = people.colours();
        MaskedOutput.installForErrors(command, secrets);
        err = command.getErr();
    }

    public Console console() {
        return console;
    }

    /** Runs the body with a live status. If the testbed or the system file fails, it prints the error and the result. */
    public int around(Body body) throws InterruptedException {
        try (Console live = console.live()) {
            return body.run();
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            Failure failure = Failure.of(e);
            err.println("minos: " + failure.sentence());
            if (e instanceof SystemFileException) {
                result(Conclusion.VIOLATED, "the system file does not match the store.");
            } else {
                result(Conclusion.FAILED, "the test could not be completed.");
            }
            return failure.exitCode();
        }
    }

    /** Prints a path or a command after its label. */
    public void labelled(String label, Object text) {
        console.line("%-8s %s".formatted(label, text));
    }

    /** Prints what happened in a failure. The log of a crash replaces the summary. */
    public void explain(String summary, List<String> story, List<String> trace) {
        if (trace.isEmpty()) {
            console.say("  ", summary);
        }
        for (String line : story) {
            int text = line.indexOf(" s  ") + " s  ".length();
            console.say("  " + line.substring(0, text), line.substring(text));
        }
        // Some runtimes print the message and the innermost frame first, and others last.
        List<String> log = new ArrayList<>(trace);
        if (log.size() > 2 * ENDS_OF_A_TRACE + 1) {
            log.subList(ENDS_OF_A_TRACE, log.size() - ENDS_OF_A_TRACE).clear();
            log.add(ENDS_OF_A_TRACE, "...");
        }
        log.forEach(line -> console.say("  | ", line));
    }

    /** Prints the last line. */
    public void result(Conclusion outcome, String text) {
        result(outcome, StringUtils.capitalize(word(outcome)), text);
    }

    public void result(Conclusion outcome, String word, String text) {
        console.close();
        console.say(
                painted(outcome, word + ":") + " ", StringUtils.abbreviate(text, Console.COLUMNS - word.length() - 2));
    }

    public static String word(Conclusion outcome) {
        return switch (outcome) {
            case EXPECTED -> "passed";
            case VIOLATED -> "failed";
            case UNKNOWN, FAILED -> "unknown";
        };
    }

    public String painted(Conclusion outcome, String text) {
        int colour = switch (outcome) {
            case EXPECTED -> 32;
            case VIOLATED -> 31;
            case UNKNOWN, FAILED -> 33;
        };
        return hasColours ? "\033[" + colour + "m" + text + "\033[0m" : text;
    }
}
