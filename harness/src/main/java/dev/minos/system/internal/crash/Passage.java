package dev.minos.system.internal.crash;

import dev.minos.fault.internal.process.ProcessGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds what a process wrote before it died, without the table of runtimes. It reads backwards, and takes the errors, the
 * lines that were written together with them, and the reason before a frame, a signal or a farewell. These lines only add
 * to an identity, so one too many makes a known crash look new, and never excuses one. Belongs to one thread.
 */
final class Passage {
    /** It reads past so many different lines that it does not take, such as those of a shutdown. */
    private static final int REACH = 50;

    /** A line that seems to give the reason may be a farewell in unknown words. So many are taken if they are adjacent. */
    private static final int REASONS = 3;

    private static final Pattern FRAME =
            Pattern.compile("\\b0x\\p{XDigit}{3}|(^|\\s)#\\d+ |[<(]unknown[)>]|\\?\\?|^\\d+: ");

    private static final int LONGEST_FAREWELL = 160;
    private static final Pattern FAREWELL =
            Pattern.compile("(?i)abort|exit|shut|terminat(ed|ing)|stop|bye|crash|report|trace|stack|:$");

    private static final Pattern FATAL =
            Pattern.compile("(?i:fatal|panic|assert|critical|check failed)|^F\\d{4,8} \\d");

    /** The process has survived whatever precedes such a line. */
    private static final Pattern READY =
            Pattern.compile("(?i)^(?!.*(stop|clos|shut|\\bnot? )).*\\b(listening|ready|serving)\\b");

    private final List<String> log;
    private final Map<Integer, String> masked = new HashMap<>();

    Passage(List<String> log) {
        this.log = log;
    }

    static boolean isFatal(String text) {
        return FATAL.matcher(text).find();
    }

    /** Whether the line is more than a frame, a signal, a heading or a farewell. */
    static boolean givesReason(String line) {
        return !FRAME.matcher(line).find()
                && (line.length() > LONGEST_FAREWELL || !FAREWELL.matcher(line).find())
                && Signal.namedIn(line).isEmpty();
    }

    /** The indexes of the lines that lead to this line of a crash, in order. */
    List<Integer> leadingTo(int index, int first) {
        return read(first, index, new ArrayList<>(List.of(index))).stream()
                .filter(one -> one != index)
                .toList();
    }

    /** A program may log its reason, and then crash with a message that is always the same. Returns indexes in order. */
    List<Integer> errorsDirectlyBefore(int index, int first) {
        List<Integer> errors = new ArrayList<>();
        String message = Masking.of(log.get(index).replaceFirst("^.*?: ", ""));
        for (int i = index - 1; i >= first && errors.size() < REASONS; i--) {
            String line = log.get(i);
            if (line.isBlank()) {
                continue;
            }
            boolean isError = LastWords.isError(line) && !LastWords.isRoutine(line) && !StackTrace.isIndented(line);
            if (!isError || !addsReason(line) || isRepeated(i) || masked(i).contains(message)) {
                break;
            }
            errors.add(0, i);
        }
        return errors;
    }

    private static boolean addsReason(String line) {
        return givesReason(line) && !LastWords.isAboutConnections(line) && !line.startsWith(ProcessGroup.NOTE);
    }

    /** The indexes of the lines with which this part of the log ends, in order. */
    List<Integer> closing(int first, int end) {
        return read(first, end, new ArrayList<>());
    }

    /**
     * A line is adjacent if the next one was taken, or if it is the last. Indented lines and plain ones, which have neither a
     * time nor a low level, wait in {@code between} and are taken together with the line above them.
     */
    private List<Integer> read(int first, int end, List<Integer> taken) {
        List<Integer> between = new ArrayList<>();
        Set<String> passed = new HashSet<>();
        long reasons = taken.stream().map(log::get).filter(Passage::givesReason).count();
        boolean isAdjacent = true;
        boolean precedesFrame = !taken.isEmpty() && log.get(end).endsWith(")");
        for (int i = end - 1;
                i >= first && passed.size() <= REACH && end - i - taken.size() < CrashReader.MOST_LINES;
                i--) {
            String line = log.get(i);
            if (line.isBlank() || line.startsWith(ProcessGroup.NOTE)) {
                continue;
            }
            if (StackTrace.isIndented(line)) {
                between.add(i);
                precedesFrame = true;
                continue;
            }
            boolean isFrame = FRAME.matcher(line).find();
            boolean isPlain = !LastWords.hasTime(line) && !LastWords.isRoutine(line);
            boolean isOfTrace = (isFrame && isAdjacent) || (isPlain && (isFrame || precedesFrame));
            if (!isOfTrace && !LastWords.isError(line) && READY.matcher(line).find()) {
                break;
            }
            boolean mayBeReason = reasons < REASONS
                    && addsReason(line)
                    && (LastWords.isError(line) || taken.stream().map(log::get).noneMatch(LastWords::isError));
            boolean isWanted = taken.isEmpty()
                    ? isAdjacent && !LastWords.isOrdinary(log, i)
                    : reasons == 0 || (isAdjacent && (isPlain || mayBeReason));
            // Under faults, a node complains of its peers all the time.
            boolean isTelling = isFatal(line)
                    || ((isOfTrace || LastWords.isError(line))
                            && !LastWords.isAboutPeers(line)
                            && !passed.contains(masked(i)));
            boolean isWarning = isAdjacent
                    && !taken.isEmpty()
                    && line.contains("WARN")
                    && !(reasons > 0 && LastWords.hasTime(line));
            isAdjacent = LastWords.isRoutine(line)
                    ? isWarning && !isRepeated(i)
                    : ((isAdjacent && isOfTrace) || ((isWanted || isTelling) && !isRepeated(i)));
            if (isAdjacent) {
                taken.addAll(between);
                taken.add(i);
                reasons += givesReason(line) ? 1 : 0;
            } else {
                passed.add(masked(i));
            }
            if (isAdjacent || !isPlain || isRepeated(i)) {
                between.clear();
            } else {
                between.add(i);
            }
            // Go prints a function above its indented file, and a heading above that.
            precedesFrame = isFrame || (precedesFrame && line.endsWith(")"));
        }
        return taken.stream().sorted().toList();
    }

    private boolean isRepeated(int index) {
        return IntStream.range(Math.max(0, index - 2 * REACH), index)
                .anyMatch(i -> masked(i).equals(masked(index)));
    }

    private String masked(int index) {
        return masked.computeIfAbsent(index, i -> Masking.of(log.get(i)));
    }
}
