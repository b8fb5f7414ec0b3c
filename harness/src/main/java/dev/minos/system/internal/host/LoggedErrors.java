package dev.minos.system.internal.host;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the lines that a node has logged at the level of an error or above. They are hints, never a verdict. */
public final class LoggedErrors {
    /** The first level in a line is its own: a warning may go on to quote an error. The letters are glog's and MongoDB's. */
    private static final Pattern LEVEL = Pattern.compile(
            "(\\b(?i:err(?:or?)?|fatal|panic|crit(?:ical)?|severe|emerg(?:ency)?)\\b|^[EF]\\d{4} |\"s\":\"[EF]\")"
                    + "|\\b(?i:warn(?:ing)?|wrn|notice|info?|debug|trace)\\b|^[IW]\\d{4} |\"s\":\"[IWD]\"");

    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");
    private static final int LATEST = 2;
    private static final int LONGEST = 300;

    private LoggedErrors() {}

    /** @param line without colours */
    public static boolean isError(String line) {
        Matcher level = LEVEL.matcher(line);
        return level.find() && level.group(1) != null;
    }

    /** The first error and the latest different ones, on lines that each begin with a line break; empty if there is none. */
    public static String of(String node, Path home) {
        return of(node, home, "");
    }

    /** The same without the lines that are part of a text which is quoted already. */
    public static String of(String node, Path home, String quoted) {
        Map<String, String> byTemplate = new LinkedHashMap<>();
        try (BufferedReader log = new NodeOutput(home).reader()) {
            for (String raw = log.readLine(); raw != null; raw = log.readLine()) {
                String line = COLOUR.matcher(raw)
                        .replaceAll("")
                        .replaceAll("\\p{Cc}", " ")
                        .strip();
                if (isError(line) && !line.startsWith("at ") && !quoted.contains(line)) {
                    String shown = line.length() > LONGEST ? line.substring(0, LONGEST) + "..." : line;
                    byTemplate.putIfAbsent(shown.replaceAll("\\w*\\d\\w*", "#"), shown);
                }
            }
        } catch (IOException e) {
            return "\n  The log of " + node + " cannot be read: " + e.getMessage();
        }
        List<String> errors = new ArrayList<>(byTemplate.values());
        if (errors.size() > LATEST + 1) {
            errors.subList(1, errors.size() - LATEST).clear();
        }
        return errors.stream()
                .map(error -> "\n  " + node + " logged an error: " + error)
                .collect(Collectors.joining());
    }
}
