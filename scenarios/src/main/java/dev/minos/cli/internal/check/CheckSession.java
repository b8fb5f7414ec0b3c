package dev.minos.cli.internal.check;

import dev.minos.cli.support.ExitCode;
import dev.minos.history.HistoryFormatException;
import dev.minos.scenario.internal.result.AnomalyText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks files, and prints each result as soon as it and those before it are known. One thread. */
public record CheckSession(
        HistoryJudge judge, Output output, @Nullable CheckReport report) {
    /** Where and how results are printed. */
    public record Output(PrintWriter out, PrintWriter err, boolean json, boolean witness) {}

    /** @param report null without {@code --report} */

    /** Returns the exit code. */
    public int run(List<Path> files) {
        List<Integer> codes = new ArrayList<>();
        JoinAdvice advice = files.size() > 1 ? new JoinAdvice() : null;
        try (Lookahead lookahead = new Lookahead(judge, files)) {
            for (Path file : files) {
                codes.add(check(file, List.of(), lookahead.next(), advice, codes.size() + 1, files.size()));
                output.out().flush();
            }
        }
        String warning = advice == null ? null : advice.warning(judge);
        PrintWriter remarks = output.json() ? output.err() : output.out();
        if (warning != null) {
            remarks.println(warning);
        } else if (advice != null && advice.mayBeOfOneRun()) {
            remarks.println("note: each file was checked separately; files of one run need --join");
        }
        return finish(codes);
    }

    /** Checks the files as one history, and returns the exit code. */
    public int runJoined(List<Path> files) {
        int code = check(files.get(0), files, null, null, 1, 1);
        return finish(new ArrayList<>(List.of(code)));
    }

    private int finish(List<Integer> codes) {
        if (report != null) {
            codes.add(write(report));
        }
        return JudgedHistory.worst(codes);
    }

    private int check(
            Path file,
            List<Path> joined,
            @Nullable JudgedHistory known,
            @Nullable JoinAdvice advice,
            int number,
            int files) {
        CheckProgress progress = judge.progress();
        progress.begin(file, number, files);
        JudgedHistory judged;
        try {
            if (known != null) {
                judged = known;
            } else {
                judged = joined.isEmpty() ? judge.judge(file) : judge.judgeJoined(joined);
            }
        } catch (HistoryFormatException e) {
            return unchecked(file, String.valueOf(e.getMessage()), ExitCode.UNREADABLE_INPUT);
        } catch (IOException e) {
            return unchecked(file, "cannot read " + file + ": " + e.getMessage(), ExitCode.UNREADABLE_INPUT);
        } catch (OutOfMemoryError e) {
            // A checker that breaks down has decided nothing.
            return unchecked(
                    file,
                    file + " does not fit into the heap; give the JVM more memory (MINOS_JAVA_OPTS=-Xmx8g)",
                    ExitCode.UNKNOWN);
        } catch (StackOverflowError e) {
            return unchecked(file, file + " could not be checked: the checker ran out of stack", ExitCode.UNKNOWN);
        } catch (IllegalArgumentException e) {
            return unchecked(file, file + ": " + e.getMessage(), ExitCode.USAGE);
        }
        progress.end();
        print(judged);
        if (advice != null) {
            advice.add(judged);
        }
        if (report != null) {
            output.out().flush();
            progress.begin(file, number, files);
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

    private int unchecked(Path file, String message, int code) {
        String sentence = AnomalyText.plain(message);
        judge.progress().end();
        if (output.json()) {
            output.out().println(CheckJson.unreadable(file.toString(), sentence));
        }
        output.err().println("minos: " + sentence);
        if (report != null) {
            report.addUnchecked(file, sentence);
        }
        return code;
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
