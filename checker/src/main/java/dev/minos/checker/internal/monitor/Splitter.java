package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.order.IntList;
import dev.minos.history.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Splits the text that a read returned into a base (the initial or a written text) and the appends after it. */
final class Splitter {
    /** The number of the initial text among the bases. */
    static final int INITIAL = 0;

    enum Ways {
        /** No base and appends spell the text. */
        NONE,
        /** Several do, but each uses an operation that began too late or was certainly overwritten. */
        NONE_VISIBLE,
        ONE,
        MANY
    }

    /** {@code base} and {@code appends} (in order) are exact for {@link Ways#ONE}, and one of the splits for {@link Ways#MANY}. */
    record Split(Ways ways, int base, int[] appends) {}

    private final Subject subject;
    private final TextGroups writes;
    private final TextGroups appends;
    private final RepeatedAppends repeated;
    /** For a read: the last invoked write among those that completed before it began; -1 without one. */
    private final int[] barrier;

    private long[] prefixes = new long[0];
    /** For each prefix of the text: in how many ways it splits (2 is many), and how one of them ends. */
    private byte[] ways = new byte[0];

    private int[] via = new int[0];
    private int reached;

    Splitter(Subject subject) {
        this.subject = subject;
        int size = subject.size();
        this.writes = new TextGroups(
                subject.history(),
                IntStream.range(0, size).filter(this::isWrite).toArray(),
                List.of((String) subject.initial()));
        this.appends = new TextGroups(
                subject.history(),
                IntStream.range(0, size).filter(this::isAppend).toArray(),
                List.of());
        this.repeated = new RepeatedAppends(subject.history(), appends);
        this.barrier = new int[size];
        int last = -1;
        for (int event : subject.history().events) {
            if (event >= 0) {
                barrier[event] = last;
            } else if (isWrite(~event)) {
                last = Math.max(last, ~event);
            }
        }
    }

    boolean isWrite(int op) {
        return subject.operation(op).f().equals(Operation.WRITE);
    }

    /** An append of the empty text has no effect, and does not count. */
    boolean isAppend(int op) {
        return subject.operation(op).f().equals("append") && !argument(op).isEmpty();
    }

    String argument(int op) {
        return AppendModel.text(subject.operation(op).argument());
    }

    int baseOf(int write) {
        return writes.textOf(write);
    }

    String baseText(int base) {
        return writes.index().text(base);
    }

    int barrier(int read) {
        return barrier[read];
    }

    /** The length of the longest prefix that the last {@link #split} could spell. */
    int reached() {
        return reached;
    }

    /** The writes that can be the base of the read; if none can, the one that comes closest. */
    int[] writers(int read, int base) {
        return writes.overlapping(base, visibleFrom(read), subject.history().completed[read]);
    }

    /** What completed before this time was certainly overwritten when the read began. */
    private int visibleFrom(int read) {
        return barrier[read] < 0 ? -1 : subject.history().begun[barrier[read]];
    }

    Split split(int read) {
        String text = AppendModel.text(subject.operation(read).result());
        if (text.length() >= ways.length) {
            prefixes = new long[2 * text.length() + 1];
            ways = new byte[prefixes.length];
            via = new int[prefixes.length];
        }
        TextIndex.hashPrefixes(text, prefixes);
        int found = countAll(text);
        if (found == 0) {
            return new Split(Ways.NONE, -1, new int[0]);
        }
        found = found == 1 ? 1 : countVisible(text, read);
        if (found == 0) {
            return new Split(Ways.NONE_VISIBLE, -1, new int[0]);
        }
        IntList backwards = new IntList();
        boolean repeats = false;
        int end = text.length();
        for (;
                via[end] >= 0;
                end -= appends.index().text(appends.textOf(via[end])).length()) {
            backwards.add(via[end]);
            repeats |= appends.isRepeated(via[end]);
        }
        int[] ops = backwards.toArray();
        Arrays.setAll(ops, i -> backwards.pop());
        int base = ~via[end];
        boolean isDetermined =
                !repeats || repeated.chooseLatest(ops, earliestStart(read, base), subject.history().completed[read]);
        return new Split(found == 1 && isDetermined ? Ways.ONE : Ways.MANY, base, ops);
    }

    RepeatedAppends repeated() {
        return repeated;
    }

    /** No append of the read takes effect before this time. */
    int earliestStart(int read, int base) {
        int from = visibleFrom(read);
        int first = base == INITIAL && from < 0 ? -1 : writes.firstAfter(base, from);
        return first < 0 ? from : Math.max(from, subject.history().begun[writes.member(first)]);
    }

    /** The bases that the text starts with, the shortest first. */
    private int[] basesOf(String text) {
        TextIndex index = writes.index();
        IntList bases = new IntList();
        for (int k = 0; k < index.lengths() && index.length(k) <= text.length(); k++) {
            int base = index.find(text, prefixes, 0, k);
            if (base >= 0) {
                bases.add(base);
            }
        }
        return bases.toArray();
    }

    private int countAll(String text) {
        return count(text, basesOf(text), -1, Integer.MAX_VALUE);
    }

    /** Counts only operations that the read can have seen, and leaves a split with the longest base in {@link #via}. */
    private int countVisible(String text, int read) {
        int from = visibleFrom(read);
        int to = subject.history().completed[read];
        int found = 0;
        int longest = -1;
        for (int base : basesOf(text)) {
            boolean isVisible =
                    (base == INITIAL && from < 0) || writes.countAfter(writes.lastBefore(base, to), from) > 0;
            int splits = isVisible ? count(text, new int[] {base}, earliestStart(read, base), to) : 0;
            found += splits;
            longest = splits > 0 ? base : longest;
        }
        if (longest >= 0) {
            count(text, new int[] {longest}, earliestStart(read, longest), to);
        } else {
            reached = 0;
        }
        return found;
    }

    /** The number of splits, at most 2, with appends that complete after one time and begin before another. */
    private int count(String text, int[] bases, int after, int before) {
        Arrays.fill(ways, 0, text.length() + 1, (byte) 0);
        for (int base : bases) {
            ways[baseText(base).length()] = 1;
            via[baseText(base).length()] = ~base;
        }
        reached = 0;
        for (int from = 0; from < text.length(); from++) {
            if (ways[from] > 0) {
                reached = from;
                extend(text, from, after, before);
            }
        }
        return ways[text.length()];
    }

    private void extend(String text, int from, int after, int before) {
        TextIndex index = appends.index();
        for (int k = 0; k < index.lengths() && from + index.length(k) <= text.length(); k++) {
            int id = index.find(text, prefixes, from, k);
            int position = id < 0 ? -1 : appends.lastBefore(id, before);
            if (appends.countAfter(position, after) > 0) {
                int to = from + index.length(k);
                ways[to] = (byte) Math.min(2, ways[to] + ways[from]);
                via[to] = appends.completingLast(position);
            }
        }
    }
}
