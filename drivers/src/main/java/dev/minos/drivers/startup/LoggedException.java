package dev.minos.drivers.startup;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.LogRules;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.io.LineNumberReader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the exception that may explain why a running node does not serve. It is a hint, never a verdict. */
public final class LoggedException {

    private static final Pattern FRAME = Pattern.compile("\\s+at \\S.*");

    private LoggedException() {}

    /** The first uncaught exception, or else the last one: a starting node often logs that its peers are not up yet. */
    public static Optional<String> of(String node, Path home, LogRules rules) {
        String found = null;
        boolean isUncaught = false;
        try (LineNumberReader log = new LineNumberReader(new NodeOutput(home).reader())) {
            String previous = "";
            boolean isInPythonTrace = false;
            for (String line = log.readLine(); line != null; previous = line, line = log.readLine()) {
                if (line.contains("Traceback (most recent call last)") || (isInPythonTrace && line.startsWith(" "))) {
                    isInPythonTrace = true;
                } else if (isUncaught && !isInPythonTrace) {
                    break;
                } else if (FRAME.matcher(line).matches()
                        && !FRAME.matcher(previous).matches()) {
                    found = (log.getLineNumber() - 1) + "): " + Excerpt.of(previous);
                } else {
                    isUncaught |= rules.isCrash(line, Set.of(), Set.of());
                    found = isUncaught || isInPythonTrace ? log.getLineNumber() + "): " + Excerpt.of(line) : found;
                    isInPythonTrace = false;
                }
            }
        } catch (IOException e) {
            return Optional.of("The log of " + node + " cannot be read: " + e.getMessage());
        }
        return Optional.ofNullable(found)
                .map(text -> node + " logged an exception, which may be the cause (node.log:" + text);
    }
}
