package dev.minos.cli.run;

import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** Prints the commands that lead from a failed run to a confirmed fix. They write their runs to {@code out}. */
record NextSteps(PrintWriter terminal, Path out) {
    static final int MAX_RUNS = 3;

    static List<Path> failed(List<RunResult> results) {
        return results.stream()
                .filter(result -> result.verdict().isStoreFailure())
                .map(RunResult::directory)
                .filter(Replay::isRun)
                .toList();
    }

    void afterFailure(Path run) {
        terminal.println();

        terminal.println("replay   " + command("replay", run) + " --times 3");
        terminal.println("shrink   " + command("shrink", run));
    }

    String command(String name, Path run) {
        return ReplayLine.command(name, run) + (out.equals(Path.of("runs")) ? "" : " --out " + ReplayLine.word(out));
    }
}
