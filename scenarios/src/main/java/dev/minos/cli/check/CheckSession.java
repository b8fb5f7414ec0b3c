package dev.minos.cli.check;

import dev.minos.cli.support.ExitCode;
import dev.minos.history.HistoryFormatException;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks files, and prints each result as soon as it and those before it are known. Instances are for one thread. */
public record CheckSession(
        HistoryJudge judge, Output output, @Nullable CheckReport report) {
    /**
     * Where and how results are printed.
     *
     * @param command the arguments of {@code minos}, as they were typed
     */
    public record Output(PrintWriter out, PrintWriter err, boolean json, boolean witness, List<String> command) {}

    /** Returns the exit code. */
    public int run(List<Path> files) {
        return run(files, List.of());
    }

    int run(List<Path> files, List<StoredCommands.Result> wholes) {
        List<Integer> codes = new ArrayList<>();
        Set<String> commands = new HashSet<>();
        SeparateFiles separate = new SeparateFiles(judge, files.size());
        try (Lookahead lookahead = new Lookahead(judge, files)) {
            for (int i = 0; i < files.size(); i++) {
                Path file = files.get(i);
                JudgedHistory known = lookahead.next();
                judge.progress().begin(file, i + 1, files.size());
                try {
                    JudgedHistory judged = known != null ? known : judged(file, List.of());
                    separate.add(judged).forEach(each -> codes.add(show(each, codes.size() + 1, files.size())));
                } catch (Unchecked e) {
                    separate.release().forEach(each -> codes.add(show(each, codes.size() + 1, files.size())));
                    codes.add(show(file, e, commands));
                }
            }
        }
        separate.finish().forEach(each -> codes.add(show(each, codes.size() + 1, files.size())));
        if (separate.mayBeOfOneRun()) {
            (output.json() ? output.err() : output.out())
                    .println("note: each file was checked separately; files of one run need --join");
        }
        wholes.forEach(whole -> codes.add(show(whole)));
        return finish(codes);
    }

    private int show(StoredCommands.Result whole) {
        String sentence = AnomalyText.plain(whole.sentence());
        output.out().println(output.json() ? whole.json() : whole.directory() + ": " + sentence);
        if (report != null && whole.outcome() != Conclusion.EXPECTED) {
            report.addUnchecked(whole.directory(), sentence);
        }
        return whole.outcome().exitCode();
    }

    /** Checks the files as one history, and returns the exit code. */
    public int runJoined(List<Path> files) {
        List<Integer> codes = new ArrayList<>();
        judge.progress().begin(files.get(0), 1, 1);
        try {
            codes.add(show(judged(files.get(0), files), 1, 1));
        } catch (Unchecked e) {
            codes.add(show(files.get(0), e, new HashSet<>()));
        }
        return finish(codes);
    }

    private int finish(List<Integer> codes) {
        if (report != null) {
            codes.add(write(report));
        }
        return JudgedHistory.worst(codes);
    }

    /** A file got no verdict. */
    private static final class Unchecked extends Exception {
        private static final long serialVersionUID = 1;
        private final int code;

        private final transient List<String> details;

        Unchecked(String message, int code) {
            this(message, code, List.of());
        }

        Unchecked(String message, int code, List<String> details) {
            super(message, null, false, false);
            this.code = code;
            this.details = details;
        }
    }

    private JudgedHistory judged(Path file, List<Path> joined) throws Unchecked {
        try {
            return joined.isEmpty() ? judge.judge(file) : judge.judgeJoined(joined);
        } catch (OwnerQuestion e) {
            throw new Unchecked(String.valueOf(e.getMessage()), e.code(), e.lines(output.command()));
        } catch (HistoryFormatException e) {
            throw new Unchecked(String.valueOf(e.getMessage()), ExitCode.UNREADABLE_INPUT);
        } catch (IOException e) {
            throw new Unchecked("cannot read " + file + ": " + e.getMessage(), ExitCode.UNREADABLE_INPUT);
        } catch (OutOfMemoryError e) {
            // A checker that breaks down has decided nothing.
            throw new Unchecked(
                    file + " does not fit into the heap; give the JVM more memory (MINOS_JAVA_OPTS=-Xmx8g)",
                    ExitCode.UNKNOWN);
        } catch (StackOverflowError e) {
            throw new Unchecked(file + " could not be checked: the checker ran out of stack", ExitCode.UNKNOWN);
        } catch (IllegalArgumentException e) {
            throw new Unchecked(file + ": " + e.getMessage(), ExitCode.USAGE);
        }
    }

    /** Returns the exit code. */
    private int show(JudgedHistory judged, int number, int files) {
        CheckProgress progress = judge.progress();
        progress.end();
        print(judged);
        output.out().flush();
        if (report != null) {
            progress.begin(judged.file(), number, files);
            progress.doing("drawing the report");
            report.add(judged);
            progress.end();
        }
        return judged.verdict().conclusion().exitCode();
    }

    private void print(JudgedHistory judged) {
        if (output.json()) {
            output.out().println(output.witness() ? CheckJson.lineWithWitness(judged) : CheckJson.line(judged));
            return;
        }
        CheckText text = new CheckText(output.out());
        text.print(judged);
        if (output.witness()) {
            text.printWitness(judged);
        }
    }

    /** Shows why a file got no verdict. Its reading is left out if it ends in one of the commands that were shown before. */
    private int show(Path file, Unchecked failure, Set<String> commands) {
        String sentence = AnomalyText.plain(String.valueOf(failure.getMessage()));
        judge.progress().end();
        if (output.json()) {
            output.out().println(CheckJson.unreadable(file.toString(), sentence));
        }
        output.err().println("minos: " + sentence);
        if (!failure.details.isEmpty() && commands.add(failure.details.get(failure.details.size() - 1))) {
            failure.details.forEach(new CheckText(output.err())::printPlain);
        }
        if (report != null) {
            report.addUnchecked(file, sentence);
        }
        output.out().flush();
        return failure.code;
    }

    private int write(CheckReport page) {
        String line = "report   none: no history was checked";
        if (page.hasVerdict()) {
            try {
                line = "report   " + page.write();
            } catch (IOException e) {
                output.err().println("minos: " + e.getMessage());
                return ExitCode.TESTBED;
            }
        }
        if (!output.json()) {
            output.out().println(line);
        }
        return ExitCode.AS_EXPECTED;
    }
}
