package dev.minos.bugs.search;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Runs {@code planted-bugs/hunt search} for a Java caller. The trials themselves run in {@code evidence/planted.py}. */
@Command(name = "search", description = "Measure 'minos search'; see 'hunt search --help'.")
public final class EvidenceCommand implements Callable<Integer> {
    @Unmatched
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path benchmarks = Path.of(System.getProperty("minos.benchmarks", "planted-bugs"));
        List<String> command =
                new ArrayList<>(List.of(benchmarks.resolve("hunt").toString(), "search"));
        command.addAll(arguments);
        Process hunt = new ProcessBuilder(command).inheritIO().start();
        try {
            return hunt.waitFor();
        } finally {
            hunt.destroy();
        }
    }
}
