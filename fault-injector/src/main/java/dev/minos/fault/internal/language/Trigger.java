package dev.minos.fault.internal.language;

import dev.minos.fault.Need;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.NthFile;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The event for which a fault waits, written as {@code EVENT [after DELAY] [within LIMIT [or anyway]]}.
 *
 * @param argument the regular expression of {@code log}, the operation, glob and context of {@code file}, or {@code received}
 *     for a {@code snapshot} that the node gets from another, or the number of a {@code write}; otherwise empty
 * @param delay from the event to the fault
 * @param limit how long the event is awaited; null for as long as the fault phase lasts
 * @param strikesAnyway whether the fault strikes at the limit if the event has not come, instead of being skipped
 */
public record Trigger(
        Event event,
        String argument,
        Duration delay,
        @Nullable Duration limit,
        boolean strikesAnyway) {
    private static final Pattern TEXT = Pattern.compile(
            "(\\S*)(.*?)(?:\\s+after\\s+(\\d\\S*))?(?:\\s+within\\s+(\\d\\S*)(\\s+or\\s+anyway)?)?", Pattern.DOTALL);

    /** What can happen at a node. */
    public enum Event {
        /** The leader is lost, or a term rises. */
        ELECTION,
        NEW_LEADER,
        /** A node's process has just been started. */
        RESTART,
        /** A node that has missed writes is back, or its lag shrinks. */
        CATCH_UP,
        /** A node logs that it takes, sends or receives a snapshot. */
        SNAPSHOT,
        LOG,
        FILE,
        /** A node leads. Unlike the others it is a state, so its trigger fires at once if there is a leader. */
        LEADER,
        /** A client's write is acknowledged. Its node is the leader. */
        WRITE,
        /** The leader's commit index rises, or a write is acknowledged. */
        COMMIT;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public Trigger {
        Durations.notNegative(delay);
        if (limit != null && Durations.notNegative(limit).isZero()) {
            throw new IllegalArgumentException("the limit of a trigger must be positive");
        }
        Predicate<String> unused = matcher(event, argument);
    }

    /** A trigger whose step is skipped if the event does not come. */
    public Trigger(Event event, String argument, Duration delay, @Nullable Duration limit) {
        this(event, argument, delay, limit, false);
    }

    /** Reads {@link #text}; an {@link IllegalArgumentException} says what was expected. */
    public static Trigger parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        List<String> events = Arrays.stream(Event.values()).map(Event::text).toList();
        if (!parts.matches() || !events.contains(parts.group(1))) {
            throw new IllegalArgumentException(
                    "expected one of the events " + String.join(", ", events) + ", not '" + text.strip() + "'");
        }
        if (parts.group(2).matches("(?s).*\\sor\\s+anyway")) {
            throw new IllegalArgumentException("expected 'within LIMIT' before 'or anyway', in '" + text.strip() + "'");
        }
        return new Trigger(
                Event.values()[events.indexOf(parts.group(1))],
                parts.group(2).strip(),
                parts.group(3) == null ? Duration.ZERO : Durations.parse(parts.group(3)),
                parts.group(4) == null ? null : Durations.parse(parts.group(4)),
                parts.group(5) != null);
    }

    public String text() {
        return event.text()
                + (argument.isEmpty() ? "" : " " + argument)
                + (delay.isZero() ? "" : " after " + Durations.text(delay))
                + (limit == null ? "" : " within " + Durations.text(limit) + (strikesAnyway ? " or anyway" : ""));
    }

    /** The N of {@code write N}, which fires at its limit too; 0 for any other trigger. */
    public int writes() {
        return event == Event.WRITE && !argument.isEmpty() ? Integer.parseInt(argument) : 0;
    }

    /** What must be set up before the nodes start for the event to be visible. */
    public Set<Need> needs() {
        return event == Event.FILE ? Set.of(Need.DISK) : Set.of();
    }

    /**
     * Tests the detail of an event of this kind: a log line, or a file operation, a space and the path. The line of a
     * received snapshot is preceded by {@code received:} and a space.
     */
    public Predicate<String> matcher() {
        return matcher(event, argument);
    }

    private static Predicate<String> matcher(Event event, String argument) {
        try {
            if (event == Event.FILE) {
                return fileMatcher(argument);
            }
            if (event == Event.WRITE && argument.matches("[1-9]\\d{0,8}")) {
                return any -> true;
            }
            if (event == Event.SNAPSHOT && argument.equals("received")) {
                return SnapshotReceipts::isReceipt;
            }
            if (argument.isEmpty() == (event == Event.LOG)) {
                throw new IllegalArgumentException(
                        event == Event.LOG
                                ? "'log' needs a regular expression"
                                : "expected '" + event.text()
                                        + (event == Event.SNAPSHOT ? " [received]" : event == Event.WRITE ? " [N]" : "")
                                        + " [after DELAY] [within LIMIT]', not '" + event.text() + " " + argument
                                        + "'");
            }
            return Pattern.compile(argument).asPredicate();
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + e.getPattern() + "' is not a valid pattern: " + e.getDescription(), e);
        }
    }

    private static Predicate<String> fileMatcher(String argument) {
        Optional<NthFile> nth = NthFile.parse(argument);
        List<String> words = LinkPattern.words(nth.map(NthFile::step).orElse(argument));
        int split = words.size() > 2 && words.get(2).equals(FileStep.FOLLOWING) ? 2 : words.indexOf(FileStep.FOLLOWING);
        if (split < 0
                && nth.isEmpty()
                && Stream.of("write", "truncate", FileStep.READ).noneMatch(argument::startsWith)) {
            return operationMatcher(words, argument);
        }
        List<String> masked = words.stream().map(FileStep::withoutNumbers).toList();
        List<String> context = masked.subList(split + 1, masked.size());
        Predicate<String> own = operationMatcher(split < 0 ? masked : masked.subList(0, split), argument);
        Predicate<String> previous = split < 0
                ? any -> true
                : context.equals(List.of(FileStep.START))
                        ? FileStep.START::equals
                        : operationMatcher(context, argument);
        return detail -> {
            FileStep step = detail.startsWith(FileStep.BEFORE)
                    ? FileStep.parse(detail.substring(FileStep.BEFORE.length()))
                    : null;
            return step != null && own.test(step.operation() + " " + step.path()) && previous.test(step.previous());
        };
    }

    private static Predicate<String> operationMatcher(List<String> words, String argument) {
        if (words.isEmpty()
                || words.size() > 2
                || !(FileStep.OPERATIONS.contains(words.get(0)) || words.get(0).equals(FileStep.READ))) {
            throw new IllegalArgumentException("expected 'file " + String.join("|", FileStep.OPERATIONS)
                    + "|read [GLOB] [following start|OPERATION [GLOB]] [in file N [since restart]]', not '"
                    + ("file " + argument).strip() + "'");
        }
        String prefix = words.get(0) + " ";
        PathMatcher glob = FileSystems.getDefault().getPathMatcher("glob:" + (words.size() == 2 ? words.get(1) : "**"));
        // A path cannot hold other characters in every locale.
        return detail -> detail.startsWith(prefix)
                && glob.matches(Path.of(detail.substring(prefix.length()).replaceAll("[^ -~]", "?")));
    }
}
