package dev.minos.cli.internal.check;

import dev.minos.checker.Validity;
import dev.minos.cli.internal.model.IgnoredFailures;
import dev.minos.history.Event;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.scenario.internal.result.AnomalyText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Accounts for what a check did not use: operations of named processes, times that contradict the order of the lines, and
 * ignored fields. It checks the file again with them, and warns if a verdict changes. One thread, one file.
 */
final class UnusedInput {
    private static final int MAX_OPERATIONS = 100_000;
    private static final int MOST_COMBINED = 6;
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final List<String> NAMED = List.of("process=process");
    private static final String EMPTY = "that an empty string may mean an absent key";

    /** Something unused, and the rules of {@code --field} that would use it. */
    private record Unused(String what, List<String> rules) {
        String note() {
            return AnomalyText.plain("the check ignores " + what + "; see --field");
        }
    }

    private final HistoryJudge judge;
    private final Path file;
    private final History history;
    private final List<Unused> unused = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    UnusedInput(HistoryJudge judge, Path file, History history) throws IOException {
        this.judge = judge;
        this.file = file;
        this.history = history;
        for (Event event : history.events()) {
            if (event.type().equals("ok") && !event.process().equals("nemesis")) {
                unused.add(new Unused(
                        "the operations of named processes, such as the " + event.f() + " by \"" + event.process()
                                + "\" at index " + event.index(),
                        NAMED));
                break;
            }
        }
        if (history.firstLineOutOfOrder() > 0) {
            unused.add(new Unused(
                    "the times, which contradict the order of the lines (first on line " + history.firstLineOutOfOrder()
                            + ")",
                    List.of("order=time")));
        }
        if (history.hasIgnoredFields() && history.size() > MAX_OPERATIONS) {
            notes.add(
                    "the history is too long to try whether its ignored fields would change the verdict; see --field");
        } else if (history.hasIgnoredFields()) {
            for (List<String> rules : Histories.guessFields(file, judge.reading(), judge.fields())) {

                if (!rules.isEmpty() && !rules.equals(NAMED)) {
                    unused.add(new Unused(describe(rules), rules));
                }
            }
        }
    }

    private static String describe(List<String> rules) {
        FieldRule first = FieldRule.parse(rules.get(0));
        String names = String.join(
                ", ",
                rules.stream()
                        .map(rule -> '"' + FieldRule.parse(rule).field() + '"')
                        .distinct()
                        .toList());
        if (first.content() == null) {
            return (first.meaning().equals("order") ? "the times in " : "the meaning of ") + names;
        }
        return "".equals(first.content()) ? EMPTY : "how " + names + " varies with the outcome";
    }

    /** Only the note on skipped operations, if there is one. */
    List<String> skipped() {
        return unused.isEmpty() || !unused.get(0).rules().equals(NAMED)
                ? List.of()
                : List.of(unused.get(0).note());
    }

    /** Call it after {@link #warn}: what has a warning gets no note. */
    List<String> notes() {
        for (Unused each : unused) {
            if (!each.what().equals(EMPTY)) {
                notes.add(each.note());
            }
        }
        notes.addAll(IgnoredFailures.notes(history));
        return List.copyOf(new LinkedHashSet<>(notes));
    }

    /** The same results, each with a warning about the fewest unused things that reverse it. */
    List<JudgedMode> warn(List<JudgedMode> modes) {
        if (unused.isEmpty() || history.size() > MAX_OPERATIONS) {
            return modes;
        }
        List<Unused> tried = List.copyOf(unused.subList(0, Math.min(unused.size(), MOST_COMBINED)));
        List<JudgedMode> warned = new ArrayList<>(modes);
        List<JudgedMode> open =
                new ArrayList<>(modes.stream().filter(mode -> !mode.unknown()).toList());
        long deadline = System.nanoTime()
                + Math.min(LIMIT.toNanos(), judge.options().timeout().toNanos());
        for (int subset : IntStream.range(1, 1 << tried.size())
                .boxed()
                .sorted(Comparator.comparing(Integer::bitCount))
                .toList()) {
            long left = deadline - System.nanoTime();
            // One piece of evidence convicts, but an acquittal may need several.
            open.removeIf(mode -> !mode.violated() && Integer.bitCount(subset) > 1);
            if (left <= 0 || open.isEmpty()) {
                break;
            }
            List<Unused> used = IntStream.range(0, tried.size())
                    .filter(i -> ((subset >> i) & 1) == 1)
                    .mapToObj(tried::get)
                    .toList();
            List<String> rules = used.stream()
                    .flatMap(each -> each.rules().stream())
                    .distinct()
                    .toList();
            if (rules.get(0).startsWith("info=") && open.stream().noneMatch(JudgedMode::violated)) {
                continue; // Less certainty cannot convict.
            }
            for (JudgedMode other : judge.trial(file, rules, Duration.ofNanos(left))) {
                for (JudgedMode mode : List.copyOf(open)) {
                    if (mode.result().mode().equals(other.result().mode())
                            && other.check().validity() == (mode.violated() ? Validity.VALID : Validity.INVALID)) {
                        String warning = "the check ignores "
                                + String.join(
                                        ", and ",
                                        used.stream()
                                                .map(Unused::what)
                                                .distinct()
                                                .toList()) + ". With " + FieldRule.option(rules) + " the history is "
                                + (other.violated() ? "invalid" : "valid");
                        warned.set(
                                modes.indexOf(mode),
                                new JudgedMode(
                                        mode.result(),
                                        mode.check().withWarning(warning),
                                        mode.history(),
                                        mode.vacuity(),
                                        mode.hints()));
                        open.remove(mode);
                        unused.removeIf(each -> warning.contains(each.what()));
                    }
                }
            }
        }
        return warned;
    }
}
