package dev.minos.checker.internal.generic;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.generic.ReadPrefixes.Prefix;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The depth-first search for reads, writes and appends, guided by the reads: it follows only texts that some read starts
 * with, and all other texts are one state. One thread.
 *
 * <p>An operation that is not due takes effect only if some read starts with the result; otherwise no read falls
 * between it and the next write, so it can wait or hide before that write. A configuration is dropped unless the next
 * read to complete starts with its text, or with that of a write that can still take effect.
 */
public final class AppendSearch {
    private static final int CONFIGURATION_BYTES = 240;

    /**
     * @param moment the next completion of an operation that has not taken effect
     * @param lastWrite operations invoked before this moment can hide directly before the last write
     * @param spent the open and optional operations that have taken effect, ascending
     */
    private record Configuration(int moment, Prefix text, int lastWrite, List<Integer> spent) {}

    /** The operations that took effect, the last first; {@code ~op} hides before the last write. */
    private record Trail(int op, @Nullable Trail before) {}

    private record Branch(Configuration at, @Nullable Trail trail) {}

    private final ModelHistory h;
    private final SearchBudget budget;
    private final ReadPrefixes prefixes;

    /** The argument or the result of each operation. */
    private final String[] texts;

    /** The text that a read returned or a write stored; null for an append, and for a read that says nothing. */
    private final @Nullable Prefix[] whole;

    /** For each completion: the open required operations, and the read that completes next (-1 if none does). */
    private final int[][] open;

    private final int[] nextRead;
    private final int[] optional;
    private final int[] writes;
    private final Map<Integer, int[]> basesOfRead = new HashMap<>();
    private final Set<Configuration> visited = new HashSet<>();
    private final Deque<Branch> branches = new ArrayDeque<>();
    private int furthest = -1;

    /** @param ignored accepts the reads that say nothing */
    public AppendSearch(ModelHistory history, Predicate<Operation> ignored, SearchBudget budget) {
        this.h = history;
        this.budget = budget;
        this.texts = new String[h.size()];
        Arrays.setAll(texts, op -> AppendModel.text(isRead(op) ? of(op).result() : of(op).argument()));
        this.prefixes = new ReadPrefixes(
                all().filter(this::isRead).mapToObj(op -> texts[op]).toList());
        this.whole = new Prefix[h.size()];
        all().filter(op -> isRead(op) ? !ignored.test(of(op)) : isWrite(op))
                .forEach(op -> whole[op] = prefixes.of(texts[op]));
        this.optional = all().filter(op -> !h.required(op)).toArray();
        this.writes = all().filter(this::isWrite).toArray();
        this.open = new int[h.events.length][];
        this.nextRead = new int[h.events.length];
        sweep();
    }

    private void sweep() {
        List<Integer> running = new ArrayList<>();
        for (int at = 0; at < h.events.length; at++) {
            int event = h.events[at];
            if (event < 0) {
                budget.reserve(16 + 4L * running.size());
                open[at] = running.stream().mapToInt(op -> op).toArray();
                running.remove((Integer) ~event);
            } else if (h.required(event)) {
                running.add(event);
            }
        }
        for (int at = h.events.length - 1, read = -1; at >= 0; at--) {
            int op = ~h.events[at];
            read = op >= 0 && isRead(op) && whole[op] != null ? op : read;
            nextRead[at] = read;
        }
    }

    private IntStream all() {
        return IntStream.range(0, h.size());
    }

    private Operation of(int op) {
        return h.operations.get(op);
    }

    private boolean isRead(int op) {
        return of(op).f().equals(Operation.READ);
    }

    private boolean isWrite(int op) {
        return of(op).f().equals(Operation.WRITE);
    }

    /** @throws SearchBudget.Exceeded when it gave up */
    public Finding decide(String initial) {
        advance(new Configuration(0, prefixes.of(initial), 0, List.of()), null);
        while (!branches.isEmpty()) {
            Branch branch = branches.pop();
            if (branch.at().moment() == h.events.length) {
                return Finding.yes(order(branch.trail()));
            }
            expand(branch.at(), branch.trail());
        }
        return Finding.no(Phrases.NO_ORDER, ~h.events[furthest]);
    }

    /** What is pushed last is tried first: the operations that lead to the next read, by deadline. */
    private void expand(Configuration at, @Nullable Trail trail) {
        int due = ~h.events[at.moment()];
        int read = pendingRead(at);
        List<Integer> choices = choices(at);
        choices.sort(Comparator.comparing((Integer op) -> read >= 0 && leadsTo(read, after(at, op)))
                .thenComparing(op -> -h.completed[op]));
        if (!isRead(due) && h.begun[due] < at.lastWrite()) {
            advance(
                    new Configuration(at.moment(), at.text(), at.lastWrite(), with(at.spent(), due)),
                    new Trail(~due, trail));
        }
        for (int op : choices) {
            int lastWrite = isWrite(op) ? at.moment() : at.lastWrite();
            advance(
                    new Configuration(at.moment(), after(at, op), lastWrite, with(at.spent(), op)),
                    new Trail(op, trail));
        }
    }

    /** The operation that is due, and those whose result a read starts with; of equivalent ones, the first to complete. */
    private List<Integer> choices(Configuration at) {
        int due = ~h.events[at.moment()];
        Map<List<Object>, Integer> first = new HashMap<>();
        IntStream begun = Arrays.stream(optional).takeWhile(op -> h.begun[op] < at.moment());
        IntStream.concat(Arrays.stream(open[at.moment()]), begun).forEach(op -> {
            budget.step();
            if (!isRead(op) && !at.spent().contains(op) && (op == due || isUseful(at, op))) {
                boolean owed = h.required(op) && h.begun[op] >= at.lastWrite();
                first.merge(
                        List.of(of(op).f(), texts[op], owed), op, (a, b) -> h.completed[b] < h.completed[a] ? b : a);
            }
        });
        return new ArrayList<>(first.values());
    }

    private boolean isUseful(Configuration at, int op) {
        return (isWrite(op) || !texts[op].isEmpty()) && !after(at, op).equals(ReadPrefixes.UNREAD);
    }

    private Prefix after(Configuration at, int op) {
        Prefix written = whole[op];
        return written != null ? written : prefixes.extended(at.text(), texts[op]);
    }

    private static List<Integer> with(List<Integer> spent, int op) {
        List<Integer> more = new ArrayList<>(spent);
        more.add(op);
        return more;
    }

    /** Lets the reads that hold take effect, moves to the next completion that needs a choice, and pushes that. */
    private void advance(Configuration from, @Nullable Trail before) {
        List<Integer> spent = new ArrayList<>(from.spent());
        Trail trail = before;
        int at = from.moment();
        for (; at < h.events.length; at++) {
            for (int op : h.events[at] < 0 ? open[at] : new int[0]) {
                if (isRead(op) && (whole[op] == null || from.text().equals(whole[op])) && !spent.contains(op)) {
                    spent.add(op);
                    trail = new Trail(op, trail);
                }
            }
            if (h.events[at] < 0 && !spent.remove((Integer) ~h.events[at])) {
                break;
            }
        }
        spent.sort(null);
        Configuration to = new Configuration(at, from.text(), earliestAlike(from.lastWrite(), at), spent);
        if ((at == h.events.length || canReachNextRead(to)) && visited.add(to)) {
            budget.reserve(CONFIGURATION_BYTES + 24L * spent.size());
            branches.push(new Branch(to, trail));
        }
    }

    /** Moments of the last write are equivalent if the same open operations were invoked before them. */
    private int earliestAlike(int lastWrite, int moment) {
        int earliest = 0;
        for (int op : moment < open.length ? open[moment] : new int[0]) {
            earliest = h.begun[op] < lastWrite && !isRead(op) ? h.begun[op] + 1 : earliest;
        }
        return earliest;
    }

    private int pendingRead(Configuration at) {
        int read = nextRead[at.moment()];
        while (read >= 0 && at.spent().contains(read)) {
            read = h.completed[read] + 1 < nextRead.length ? nextRead[h.completed[read] + 1] : -1;
        }
        return read;
    }

    private boolean leadsTo(int read, @Nullable Prefix text) {
        Prefix returned = whole[read];
        return returned != null
                && text != null
                && text.length() <= returned.length()
                && ReadPrefixes.startsWith(returned, text);
    }

    /** The next read starts with the current text, or with that of a write which can still take effect. */
    private boolean canReachNextRead(Configuration at) {
        int read = pendingRead(at);
        boolean can = read < 0
                || leadsTo(read, at.text())
                || Arrays.stream(basesOfRead.computeIfAbsent(read, this::bases))
                        .anyMatch(write ->
                                h.completed[write] >= at.moment() && !at.spent().contains(write));
        furthest = Math.max(furthest, can ? at.moment() : h.completed[read]);
        return can;
    }

    private int[] bases(int read) {
        int[] bases = Arrays.stream(writes)
                .takeWhile(write -> h.begun[write] < h.completed[read])
                .filter(write -> leadsTo(read, whole[write]))
                .toArray();
        budget.reserve(64 + 4L * bases.length);
        return bases;
    }

    private int[] order(@Nullable Trail last) {
        IntList backwards = new IntList();
        IntList hidden = new IntList();
        for (Trail trail = last; trail != null; trail = trail.before()) {
            if (trail.op() < 0) {
                hidden.add(~trail.op());
                continue;
            }
            backwards.add(trail.op());
            if (isWrite(trail.op())) {
                Arrays.stream(hidden.toArray()).forEach(backwards::add);
                hidden = new IntList();
            }
        }
        int[] order = backwards.toArray();
        Arrays.setAll(order, i -> backwards.pop());
        return order;
    }
}
