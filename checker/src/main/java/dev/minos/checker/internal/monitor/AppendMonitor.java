package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.generic.ModelHistory;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.split.Splitter;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reduces a history of reads, writes and appends to one of a register. An append that some read contains becomes a
 * compare-and-set from the text before it to the text that ends with it; any other append becomes a write of a value
 * that is never read. If reads can be split in several ways, a guessed split can prove the history linearizable,
 * and leaving those reads out can prove it violated.
 *
 * <p>Both histories have the same linearizations. An append takes effect once, so one that is read directly follows its
 * predecessor, and no read falls between an unread append and the next write: every guard holds. Conversely, every
 * register value that can be read stands for exactly the current text. A split is ruled out only if real time forbids
 * it.
 */
public final class AppendMonitor implements Monitor {
    /** The register's values: 0 is the empty text; then come this one, the bases, and single operations. */
    private static final int UNREAD = 1;

    private static final int NONE = -1;
    private static final int[] NO_OPS = {};
    private static final String AMBIGUOUS = "a read can be split in several ways";

    /** Which of several appends with the same text to prefer; without a guess, such reads are left out. */
    private enum Guess {
        NONE,
        DUE_FIRST,
        DUE_LAST
    }

    private final Subject subject;
    private final Splitter splitter;
    /** For a read: the last invoked write or append among those that precede it; -1 without one. */
    private final int[] lastChange;
    /** For an append: the value before it. For a read: the value that it returned. */
    private final int[] observed;
    /** For an append: the first read that contains it. */
    private final int[] reader;

    /** The bases of which some read cannot tell which write it saw. */
    private final BitSet shared = new BitSet();

    private int unsplit = NONE;
    private boolean guessed;

    public AppendMonitor(Subject subject) {
        this.subject = subject;
        this.splitter = new Splitter(subject.history(), (String) subject.initial());
        this.lastChange = subject.history().latestBefore(op -> splitter.isAppend(op) || splitter.isWrite(op));
        this.observed = new int[subject.size()];
        this.reader = new int[subject.size()];
    }

    private int valueOfBase(int base) {
        return splitter.baseText(base).isEmpty() ? KeyHistory.ABSENT : UNREAD + 1 + base;
    }

    /** True if all writes of that text are one value of the register; otherwise each write has its own. */
    private boolean isShared(int base) {
        return base == Splitter.INITIAL
                || shared.get(base)
                || splitter.baseText(base).isEmpty();
    }

    private int startOf(int read, int base) {
        if (isShared(base)) {
            return valueOfBase(base);
        }
        int writer = splitter.lastWriter(read, base);
        return valueOf(writer >= 0 ? writer : splitter.writers(read, base)[0]);
    }

    private int valueOf(int op) {
        return UNREAD + 1 + splitter.bases() + op;
    }

    @Override
    public Finding decide() {
        Finding found = decide(Guess.DUE_FIRST);
        if (!guessed || found.is(Answer.YES)) {
            return found;
        }
        Finding relaxed = decide(Guess.NONE);
        if (relaxed.is(Answer.NO)) {
            return relaxed;
        }
        found = decide(Guess.DUE_LAST);
        return found.is(Answer.YES) ? found : Finding.unknown(AMBIGUOUS);
    }

    private Finding decide(Guess guess) {
        Arrays.fill(observed, NONE);
        splitter.repeated().reset();
        IntList undetermined = new IntList();
        BitSet toShare = new BitSet();
        for (int read = 0; read < subject.size(); read++) {
            subject.budget().step();
            Splitter.Split split = subject.reads(read) ? splitter.split(read) : null;
            if (split == null) {
                continue;
            }
            if (split.base() < 0) {
                unsplit = read;
                return Finding.no(Phrases.NO_ORDER, read);
            }
            int[] stale = split.ways() == Splitter.Ways.ONE ? staleness(read, split) : NO_OPS;
            if (stale.length > 0) {
                return Finding.no(Phrases.NO_ORDER, stale);
            }
            if (!isShared(split.base()) && splitter.countWriters(read, split.base()) > 1) {
                toShare.set(split.base());
                continue;
            }
            int[] conflict = split.ways() == Splitter.Ways.ONE ? link(read, split) : NO_OPS;
            if (conflict.length > 0) {
                return Finding.no(Phrases.NO_ORDER, conflict);
            }
            if (split.ways() == Splitter.Ways.MANY && guess != Guess.NONE) {
                undetermined.add(read);
            }
        }
        if (!toShare.isEmpty()) {
            shared.or(toShare);
            return decide(guess);
        }
        for (int read : undetermined.toArray()) {
            subject.budget().look();
            guessed = true;
            if (link(read, guessed(read, guess)).length > 0) {
                return Finding.unknown(AMBIGUOUS);
            }
        }
        return decideRegister();
    }

    /** The operations involved if the text changed after the last operation in it completed and before the read began. */
    private int[] staleness(int read, Splitter.Split split) {
        int change = lastChange[read];
        int[] appends = split.appends();
        int last = appends.length > 0 ? appends[appends.length - 1] : splitter.lastWriter(read, split.base());
        if (change < 0 || (last >= 0 && !subject.precedes(last, change))) {
            return NO_OPS;
        }
        return last < 0 ? new int[] {change, read} : new int[] {last, change, read};
    }

    /** A split of the read that agrees with the reads linked so far, if possible. */
    private Splitter.Split guessed(int read, Guess guess) {
        ModelHistory h = subject.history();
        Splitter.Split split = splitter.split(read);
        int[] ops = split.appends();
        int[] before = new int[ops.length + 1];
        before[ops.length] = h.completed[read];
        for (int i = ops.length - 1; i >= 0; i--) {
            before[i] = Math.min(before[i + 1], h.completed[ops[i]]);
        }
        int value = startOf(read, split.base());
        int time = splitter.earliestStart(read, split.base());
        for (int i = 0; i < ops.length; i++) {
            ops[i] = splitter.repeated().guess(ops[i], value, time, before[i + 1], guess == Guess.DUE_FIRST);
            splitter.repeated().assign(ops[i], value);
            value = valueOf(ops[i]);
            time = Math.max(time, h.begun[ops[i]]);
        }
        return split;
    }

    /** Records the predecessor of each append of the read; returns the operations involved if one gets two. */
    private int[] link(int read, Splitter.Split split) {
        int value = startOf(read, split.base());
        for (int append : split.appends()) {
            if (observed[append] == NONE) {
                observed[append] = value;
                reader[append] = read;
                splitter.repeated().assign(append, value);
            } else if (observed[append] != value) {
                int first = valueOf(0);
                return IntStream.of(read, reader[append], append, value - first, observed[append] - first)
                        .filter(op -> op >= 0)
                        .toArray();
            }
            value = valueOf(append);
        }
        observed[read] = value;
        return NO_OPS;
    }

    private Finding decideRegister() {
        KeyHistory register = register();
        Finding found = subject.registers().apply(register, subject.budget());
        int[] ops = found.is(Answer.YES) ? found.order() : found.blame();
        int[] sources = new int[ops.length];
        Arrays.setAll(sources, i -> register.source[ops[i]]);
        return switch (found.answer()) {
            case YES -> Finding.yes(sources);
            case NO -> Finding.no(Phrases.NO_ORDER, sources);
            case UNKNOWN -> found;
        };
    }

    private KeyHistory register() {
        ModelHistory h = subject.history();
        int[] numbers = new int[h.size()];
        int size = 0;
        int required = 0;
        for (int op = 0; op < h.size(); op++) {
            boolean counts = splitter.isWrite(op) || observed[op] != NONE || (splitter.isAppend(op) && h.required(op));
            numbers[op] = counts ? size++ : NONE;
            required += counts && h.required(op) ? 1 : 0;
        }
        byte[] guard = new byte[size];
        int[] guarded = new int[size];
        int[] effect = new int[size];
        int[] invoked = new int[size];
        int[] completed = new int[size];
        int[] source = new int[size];
        int[] events = new int[size + required];
        int at = 0;
        for (int event : h.events) {
            int k = numbers[event < 0 ? ~event : event];
            if (k != NONE && event < 0) {
                completed[k] = at;
                events[at++] = ~k;
            } else if (k != NONE) {
                guard[k] = observed[event] == NONE ? KeyHistory.ANY : KeyHistory.EQUALS;
                guarded[k] = Math.max(0, observed[event]);
                effect[k] = effectOf(event);
                invoked[k] = at;
                completed[k] = KeyHistory.NEVER;
                source[k] = event;
                events[at++] = k;
            }
        }
        int initial = valueOfBase(Splitter.INITIAL);
        return new KeyHistory(
                valueOf(h.size()), initial, guard, guarded, effect, invoked, completed, source, new long[0], events);
    }

    private int effectOf(int op) {
        if (splitter.isWrite(op)) {
            return isShared(splitter.baseOf(op)) ? valueOfBase(splitter.baseOf(op)) : valueOf(op);
        }
        if (!splitter.isAppend(op)) {
            return KeyHistory.KEEP;
        }
        return observed[op] == NONE ? UNREAD : valueOf(op);
    }

    @Override
    public boolean projects() {
        return unsplit == NONE;
    }

    @Override
    public Violation violation(Subject recorded) {
        AppendSentences sentences = new AppendSentences(subject, recorded, splitter);
        return unsplit == NONE ? sentences.violation() : sentences.unsplit(unsplit);
    }

    /** A read keeps the writes that can be its base, and of its appends those that are seeds. */
    @Override
    public Part project(int[] seeds) {
        BitSet kept = new BitSet();
        int readCount = 0;
        for (int op : seeds) {
            kept.set(op);
            readCount += subject.reads(op) ? 1 : 0;
        }
        Map<Integer, Operation> reads = new HashMap<>();
        for (int op : seeds) {
            Splitter.Split split = subject.reads(op) ? splitter.split(op) : null;
            if (split != null && split.ways() == Splitter.Ways.ONE) {
                StringBuilder text = new StringBuilder(splitter.baseText(split.base()));
                for (int append : split.appends()) {
                    text.append(kept.get(append) ? splitter.argument(append) : "");
                }
                keepWriters(splitter.writers(op, split.base()), readCount, kept);
                reads.put(op, Subject.with(subject.operation(op), null, text.toString()));
            } else if (split != null) {
                kept.clear(op);
            }
        }
        List<Operation> operations = new ArrayList<>();
        for (int op = kept.nextSetBit(0); op >= 0; op = kept.nextSetBit(op + 1)) {
            operations.add(reads.getOrDefault(op, subject.operation(op)));
        }
        return new Part(subject.initial(), operations);
    }

    /** An optional write can replace any later one of its text, and each read needs at most one. */
    private void keepWriters(int[] writers, int reads, BitSet kept) {
        Arrays.sort(writers);
        int optional = 0;
        for (int writer : writers) {
            if (subject.history().required(writer) || optional++ < reads) {
                kept.set(writer);
            }
        }
    }
}
