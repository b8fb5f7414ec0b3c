package dev.minos.cli.internal.check;

import dev.minos.checker.Validity;
import dev.minos.checker.internal.interpret.IgnoredFailures;
import dev.minos.history.Event;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import dev.minos.scenario.internal.result.AnomalyText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Accounts for what a check did not use: operations of named processes, times that contradict the order of the lines, and
 * ignored fields. It checks the file again with them, and warns if a verdict changes. One thread, one file.
 */
final class UnusedInput {
    static final int MAX_OPERATIONS = 100_000;
    private static final int MOST_COMBINED = 6;
    static final Duration LIMIT = Duration.ofSeconds(5);

    private static final List<String> NAMED = List.of("process=process");

    private enum Kind {
        PROCESSES,
        TIMES,
        /** The reader has a note of its own for this kind. */
        SHADOWED,
        LAYOUT,
        OUTCOME,
        /** A word of unknown meaning, taken for a definite failure. It is tried only against a pass. */
        REFUSAL,
        EMPTY_STRING
    }

    /** Something unused, and the rules of {@code --field} that would use it. A field can have several such readings. */
    private record Unused(Kind kind, String field, String what, List<String> rules) {
        boolean hasSubjectOf(Unused other) {
            return what.equals(other.what) && field.equals(other.field);
        }
    }

    private final HistoryJudge judge;
    private final HistoryFile.Report report;
    private final Format format;
    private final History history;
    private final List<Unused> unused = new ArrayList<>();
    private final FieldTrials trials = new FieldTrials();

    UnusedInput(HistoryJudge judge, Format format, HistoryFile.Report report) throws IOException {
        this.judge = judge;
        this.report = report;
        this.format = format;
        this.history = report.history();
        for (Event event : history.events()) {
            if (event.type().equals("ok") && !event.process().equals("nemesis")) {
                String what = "the operations of named processes, such as the " + event.f() + " by \"" + event.process()
                        + "\" at index " + event.index();
                unused.add(new Unused(Kind.PROCESSES, "process", what, NAMED));
                break;
            }
        }
        if (report.firstLineOutOfOrder() > 0) {
            String what = "the times, which contradict the order of the lines (first on line "
                    + report.firstLineOutOfOrder() + ")";
            unused.add(new Unused(Kind.TIMES, "time", what, List.of("order=time")));
        }
        for (String field : report.shadowed()) {
            String what = '"' + field + "\" where the field that is named in its place is null";
            unused.add(new Unused(Kind.SHADOWED, field, what, List.of(field + "=" + field)));
        }
        if (report.hasIgnoredFields() && history.size() <= MAX_OPERATIONS) {
            for (List<String> rules : new GuessingReader(report.source()).guessFields()) {
                if (!rules.isEmpty() && !rules.equals(NAMED)) {
                    unused.add(guessed(rules));
                }
            }
            // A model of the user's own knows what its empty string means.
            unused.removeIf(
                    each -> each.kind() == Kind.EMPTY_STRING && judge.models().isOwn());
        }
    }

    private static Unused guessed(List<String> rules) {
        FieldRule first = FieldRule.parse(rules.get(0));
        String names = rules.stream()
                .map(rule -> '"' + FieldRule.parse(rule).field() + '"')
                .distinct()
                .collect(Collectors.joining(", "));
        if (first.content() == null) {
            String what = first.meaning().equals("order") ? "the times in " : "the meaning of ";
            return new Unused(Kind.LAYOUT, first.field(), what + names, rules);
        }
        Kind kind = first.meaning().equals("fail") && first.namedOutcome() == null ? Kind.REFUSAL : Kind.OUTCOME;
        return "".equals(first.content())
                ? new Unused(Kind.EMPTY_STRING, first.field(), "that an empty string may mean an absent key", rules)
                : new Unused(kind, first.field(), "how " + names + " varies with the outcome", rules);
    }

    /** Call it after {@link #warn}: what has a warning gets no note. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (Unused each : unused) {
            if (isReported(each)) {
                notes.add(AnomalyText.plain("the check ignores " + describe(each)));
            }
        }
        if (HistoryJudge.isHomeMade(format)) {
            if (report.hasIgnoredFields() && history.size() > MAX_OPERATIONS) {
                notes.add(
                        "the history is too long to try whether its ignored fields would change the verdict; see --field");
            }
            notes.addAll(IgnoredFailures.notes(history));
        }
        return List.copyOf(new LinkedHashSet<>(notes));
    }

    private boolean isReported(Unused each) {
        return HistoryJudge.isHomeMade(format)
                ? each.kind() != Kind.EMPTY_STRING && each.kind() != Kind.SHADOWED
                : each.kind() == Kind.PROCESSES;
    }

    /** Whether the format allows a trial, but none has shown that the verdict stays. */
    private boolean isInDoubt(Unused each) {
        return HistoryFile.hasNamedFields(format) && !trials.isDecided(each.rules());
    }

    private String describe(Unused each) {
        return each.what() + (isInDoubt(each) ? ". " + trials.doubt(each.rules()) : "");
    }

    /** The same results, with warnings about what reverses them and about operations and times that could not be tried. */
    List<JudgedMode> warn(List<JudgedMode> modes) {
        if (unused.isEmpty()) {
            return modes;
        }
        if (modes.stream().anyMatch(JudgedMode::violated)) {
            unused.removeIf(each -> each.kind() == Kind.REFUSAL);
        }
        List<JudgedMode> warned = new ArrayList<>(modes);
        if (history.size() <= MAX_OPERATIONS) {
            warnOfReversals(warned);
        }
        for (Unused each : List.copyOf(unused)) {
            boolean holdsOutcomes = each.rules().stream().anyMatch(rule -> rule.startsWith("outcome="));
            if ((each.kind() == Kind.PROCESSES || each.kind() == Kind.TIMES || holdsOutcomes)
                    && isReported(each)
                    && isInDoubt(each)) {
                warned.replaceAll(mode -> warned(mode, describe(each)));
                unused.remove(each);
            }
        }
        return warned;
    }

    /** Gives each result a warning about the fewest unused things that reverse it. */
    private void warnOfReversals(List<JudgedMode> modes) {
        List<Unused> tried = List.copyOf(unused.subList(0, Math.min(unused.size(), MOST_COMBINED)));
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
            // Less certainty cannot convict.
            boolean staysValid =
                    rules.get(0).startsWith("info=") && open.stream().noneMatch(JudgedMode::violated);
            HistoryFile file = report.source().with(rules);
            List<JudgedMode> results = trials.run(
                    rules, () -> staysValid ? open : FieldTrials.check(judge, file, format, Duration.ofNanos(left)));
            for (JudgedMode other : results) {
                for (JudgedMode mode : List.copyOf(open)) {
                    if (mode.result().mode().equals(other.result().mode())
                            && other.check().validity() == (mode.violated() ? Validity.VALID : Validity.INVALID)) {
                        String what = used.stream().map(Unused::what).distinct().collect(Collectors.joining(", and "));
                        String verdict = other.violated()
                                ? "invalid"
                                : "valid, but if that guess is wrong, it hides a real violation";
                        String warning = what + ". With " + FieldRule.option(rules) + " the history is " + verdict;
                        modes.set(modes.indexOf(mode), warned(mode, warning));
                        open.remove(mode);
                        unused.removeIf(each -> used.stream().anyMatch(each::hasSubjectOf));
                    }
                }
            }
        }
    }

    private static JudgedMode warned(JudgedMode mode, String ignored) {
        return mode.withWarning("the check ignores " + ignored);
    }
}
