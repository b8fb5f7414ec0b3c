package dev.minos.checker.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The cost of one whole process, as GNU time reports it. */
record Measurement(double cpuSeconds, double peakMebibytes, String verdict) {
    static final String VALID = "valid";
    static final String VIOLATED = "violated";

    /** The process's output is left in {@code directory}. */
    static Measurement of(List<String> command, Duration limit, Path directory)
            throws IOException, InterruptedException {
        Path cost = directory.resolve("cost");
        List<String> timed = new ArrayList<>(List.of("time", "--quiet", "-f", "%U %S %M", "-o", cost.toString()));
        timed.addAll(command);
        Process process = new ProcessBuilder(timed)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
        boolean ended = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (!ended) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        int code = process.waitFor();
        String[] figures = Files.readString(cost).trim().split(" ", -1);
        return new Measurement(
                Double.parseDouble(figures[0]) + Double.parseDouble(figures[1]),
                Double.parseDouble(figures[2]) / 1024,
                ended ? verdict(code) : "out of time");
    }

    private static String verdict(int exitCode) {
        return switch (exitCode) {
            case 0 -> VALID;
            case 1 -> VIOLATED;
            case 2 -> "unknown";
            default -> "exit code " + exitCode;
        };
    }
}
