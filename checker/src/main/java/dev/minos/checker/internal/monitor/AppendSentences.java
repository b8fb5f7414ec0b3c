package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.split.Splitter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Says what is wrong with a minimal violated history of reads, writes and appends. */
final class AppendSentences {
    private final Subject subject;
    private final Subject recorded;
    private final Splitter splitter;

    /** What each read of {@link #contents} returned before the projection erased parts of it. */
    private final Map<Integer, String> returned = new TreeMap<>();

    /** For each read with one split: the write that it starts with, if only one can be, and its appends. */
    private final Map<Integer, List<Integer>> contents = new TreeMap<>(Comparator.reverseOrder());

    AppendSentences(Subject subject, Subject recorded, Splitter splitter) {
        this.recorded = recorded;
        this.subject = subject;
        this.splitter = splitter;
    }

    /** For a read whose text no operations spell. */
    Monitor.Violation unsplit(int read) {
        String text = AppendModel.text(subject.operation(read).result());
        boolean isUnwritten = splitter.split(read).ways() == Splitter.Ways.NONE;
        int barrier = isUnwritten ? -1 : splitter.barrier(read);
        int reached = isUnwritten ? splitter.reached() : 0;
        String rest = Subject.quoted(text.substring(reached));
        String sentence = subject.name(read)
                + (reached == 0 ? " returned " : " returned a text that ends with ") + rest
                + ", which no sequence of writes and appends produces"
                + (isUnwritten ? "" : " in an order that real time allows")
                + (barrier < 0 ? "" : ", given " + subject.name(barrier));
        return subject.violation(new int[] {barrier, read}, subject.initial(), false, read, barrier, sentence);
    }

    Monitor.Violation violation() {
        int last = subject.size() - 1;
        for (int op = 0; op < subject.size(); op++) {
            last = subject.reads(op) ? op : last;
            if (subject.reads(op) && subject.size() <= Subject.SMALL) {
                addContents(op);
            }
        }
        List<Function<Integer, Monitor.@Nullable Violation>> patterns =
                List.of(this::misplaced, this::lacking, this::overwritten, this::disagreeing);
        for (Function<Integer, Monitor.@Nullable Violation> pattern : patterns) {
            for (int read : contents.keySet()) {
                Monitor.Violation found = pattern.apply(read);
                if (found != null) {
                    return found;
                }
            }
        }
        return subject.unexplained(last);
    }

    private void addContents(int read) {
        Splitter.Split split = splitter.split(read);
        if (split.ways() == Splitter.Ways.ONE) {
            int[] writers = splitter.writers(read, split.base());
            boolean isKnown = writers.length == 1 && split.base() != Splitter.INITIAL;
            IntStream base = isKnown ? Arrays.stream(writers) : IntStream.empty();
            recorded.history().operations.stream()
                    .filter(operation ->
                            operation.invoked() == subject.operation(read).invoked())
                    .forEach(operation -> returned.put(read, AppendModel.text(operation.result())));
            contents.put(
                    read,
                    IntStream.concat(base, Arrays.stream(split.appends()))
                            .boxed()
                            .toList());
        }
    }

    private List<Integer> of(int read) {
        return Objects.requireNonNull(contents.get(read));
    }

    private String returned(int read) {
        return Objects.requireNonNull(returned.get(read));
    }

    /** The recorded text up to the first occurrence of what {@code op} appended or wrote. */
    private String before(int op, int read) {
        return returned(read).substring(0, Math.max(0, returned(read).indexOf(splitter.argument(op))));
    }

    private long appendsLike(int op) {
        return recorded.history().operations.stream()
                .filter(other -> other.f().equals(AppendModel.APPEND)
                        && AppendModel.text(other.argument()).equals(splitter.argument(op)))
                .count();
    }

    private String text(int op) {
        return Subject.quoted(splitter.argument(op));
    }

    private String whose(int op) {
        return text(op) + ", whose " + subject.operation(op).f() + " by process "
                + subject.operation(op).process();
    }

    private Monitor.Violation says(int read, int evidence, String predicate) {
        return subject.violation(read, evidence, subject.name(read) + " " + predicate);
    }

    private Monitor.@Nullable Violation misplaced(int read) {
        List<Integer> parts = of(read);
        for (int i = 0; i < parts.size(); i++) {
            int op = parts.get(i);
            if (subject.precedes(read, op)) {
                return says(read, op, "contains " + whose(op) + " began only after the read completed");
            }
            for (int before : parts.subList(0, i)) {
                if (before == op && appendsLike(op) == 1) {
                    return says(read, op, "contains " + text(op) + " twice, but it was appended once");
                }
                if (subject.precedes(op, before)) {
                    return says(
                            read,
                            op,
                            "has " + text(before) + " before " + whose(op) + " had completed before the "
                                    + subject.operation(before).f() + " of " + text(before) + " began");
                }
            }
        }
        return null;
    }

    /** Whether the read starts with a later write, and so is right not to show {@code op}. */
    private boolean isReplaced(int op, int read) {
        return of(read).stream().anyMatch(part -> splitter.isWrite(part) && subject.precedes(op, part));
    }

    private Monitor.@Nullable Violation lacking(int read) {
        for (int op = 0; op < subject.size(); op++) {
            // Another operation may spell the same text; then the reader would not see that the read lacks it.
            if (!splitter.isAppend(op) || returned(read).contains(splitter.argument(op)) || isReplaced(op, read)) {
                continue;
            }
            if (subject.precedes(op, read)) {
                return says(read, op, "lacks " + whose(op) + " had completed before the read began")
                        .as(Kind.STALE_READ);
            }
            for (int other : contents.keySet()) {
                if (subject.precedes(other, read) && of(other).contains(op)) {
                    return says(
                                    read,
                                    other,
                                    "lacks " + text(op) + ", which " + subject.name(other)
                                            + " had returned before this read began")
                            .as(Kind.STALE_READ);
                }
            }
            for (int later : of(read)) {
                if (splitter.isAppend(later) && subject.precedes(op, later)) {
                    return says(
                            read,
                            op,
                            "contains " + text(later) + " but lacks " + whose(op) + " had completed before "
                                    + text(later) + " was appended");
                }
            }
        }
        return null;
    }

    private Monitor.@Nullable Violation overwritten(int read) {
        for (int op = 0; op < subject.size(); op++) {
            if (!splitter.isWrite(op) || returned(read).startsWith(splitter.argument(op)) || isReplaced(op, read)) {
                continue;
            }
            if (subject.precedes(op, read)) {
                return says(read, op, "does not start with " + whose(op) + " had completed before the read began")
                        .as(Kind.STALE_READ);
            }
            for (int other : contents.keySet()) {
                if (subject.precedes(other, read) && of(other).contains(op)) {
                    return says(
                                    read,
                                    other,
                                    "does not start with " + text(op) + ", which " + subject.name(other)
                                            + " had returned before this read began")
                            .as(Kind.STALE_READ);
                }
            }
        }
        return null;
    }

    private Monitor.@Nullable Violation disagreeing(int read) {
        for (int other : contents.keySet()) {
            for (int op : of(read)) {
                if (of(other).contains(op) && !before(op, other).equals(before(op, read))) {
                    return says(
                            read, other, "and " + subject.name(other) + " disagree on what comes before " + text(op));
                }
            }
        }
        return null;
    }
}
