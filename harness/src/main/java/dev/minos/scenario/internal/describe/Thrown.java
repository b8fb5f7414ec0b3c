package dev.minos.scenario.internal.describe;

import java.util.Arrays;
import java.util.List;

/** Describes an exception from a workload's code in one line, in place of a stack trace. */
public final class Thrown {
    /** The classes of Minos that a workload calls. */
    private static final String LIBRARY =
            "dev\\.minos\\.(checker|history|yaml|scenario\\.(ClientSession|internal\\.client)).*";

    private Thrown() {}

    /** Returns the exception and the line of the workload that caused it. */
    public static String text(Throwable thrown) {
        List<StackTraceElement> frames = Arrays.stream(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
                .toList();
        String where = frames.stream()
                .filter(frame -> !frame.getClassName().matches(LIBRARY))
                .findFirst()
                .or(() -> frames.stream().findFirst())
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return thrown.toString().lines().findFirst().orElse("") + where;
    }
}
