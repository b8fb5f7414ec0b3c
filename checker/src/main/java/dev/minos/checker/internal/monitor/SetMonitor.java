package dev.minos.checker.internal.monitor;

import dev.minos.checker.Counterexample.Kind;
import dev.minos.checker.internal.invariant.FinalSet;
import dev.minos.checker.internal.model.SetModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides every history of a grow-only set. The reads must form a chain of subsets, which fixes the order of the reads
 * and of the first add of each element; that order must respect real time.
 *
 * <p>Only an element's first add changes the set: the one that reported it as new, or else the earliest invoked that
 * did not report it as present, which can move up to any other's position. Reads of one size, and the adds between two
 * sizes, are legal in any order, so invocation order within these groups loses no linearization.
 */
public final class SetMonitor implements Monitor {
    private static final int UNSEEN = Integer.MAX_VALUE / 2;

    /** What the history says about an element that is not in the initial set. */
    private static final class Element {
        /** The add that takes effect first, and the add that completes first; -1 without one. */
        int first = -1;

        int due = -1;
        /** The smallest read that contains it, and the size of that read. */
        int reader = -1;

        int level = UNSEEN;
    }

    private final Subject subject;
    private final Set<@Nullable Object> initial;
    private final Map<@Nullable Object, Element> elements = new LinkedHashMap<>();
    /** Of a read: how many elements it has beyond the initial ones. */
    private final int[] sizes;

    private Members lastRead;
    private @Nullable Violation violation;
    private Kind kind = Kind.OTHER;

    public SetMonitor(Subject subject) {
        this.subject = subject;
        this.initial = new HashSet<>((Collection<?>) subject.initial());
        this.lastRead = new Members(initial);
        this.sizes = new int[subject.size()];
    }

    @Override
    public Finding decide() {
        Finding found = null;
        // Every add is registered even after a violation, because projections need all elements.
        for (int op = 0; op < subject.size(); op++) {
            subject.budget().step();
            Finding wrong = isAdd(op) ? add(op) : null;
            found = wrong == null ? found : wrong;
        }
        for (int op = 0; op < subject.size() && found == null; op++) {
            found = isAdd(op) ? repeatedAdd(op) : null;
        }
        // From here on, an element without a first add has no add at all.
        for (int op = 0; op < subject.size() && found == null; op++) {
            found = subject.reads(op) ? read(op) : null;
        }
        found = found == null ? chain() : found;
        return found == null ? order() : found;
    }

    private boolean isAdd(int op) {
        return subject.operation(op).f().equals("add");
    }

    private boolean returned(int add, boolean isNew) {
        Operation operation = subject.operation(add);
        return SetModel.reportsNovelty(operation) && Boolean.valueOf(isNew).equals(operation.result());
    }

    private Element elementOf(int add) {
        return elements.computeIfAbsent(subject.operation(add).argument(), value -> new Element());
    }

    private String valueOf(int add) {
        return Subject.quoted(subject.operation(add).argument());
    }

    private @Nullable Finding add(int op) {
        if (initial.contains(subject.operation(op).argument())) {
            return returned(op, true)
                    ? no(op, -1, "reported " + valueOf(op) + " as new, but it is in the initial set")
                    : null;
        }
        Element element = elementOf(op);
        if (returned(op, true) && element.first >= 0 && returned(element.first, true)) {
            return no(
                    op,
                    element.first,
                    "reported " + valueOf(op) + " as new, and so did " + subject.name(element.first));
        }
        if (returned(op, true) || (element.first < 0 && !returned(op, false))) {
            element.first = op;
        }
        int[] completed = subject.history().completed;
        if (element.due < 0 || completed[op] < completed[element.due]) {
            element.due = op;
        }
        return null;
    }

    private @Nullable Finding repeatedAdd(int op) {
        Element element = elements.get(subject.operation(op).argument());
        if (element == null || element.due != op || (element.first >= 0 && !subject.precedes(op, element.first))) {
            return null;
        }
        return returned(op, false)
                ? no(op, element.first, "reported " + valueOf(op) + " as present before any add can have inserted it")
                : no(
                        element.first,
                        op,
                        "reported " + valueOf(op) + " as new, but " + subject.name(op) + " had added it");
    }

    private @Nullable Finding read(int op) {
        subject.budget().look();
        Members now = new Members(subject.operation(op).result());
        for (Object value : now.minus(lastRead)) {
            Element element = elements.get(value);
            if (element == null || element.first < 0) {
                return no(op, -1, "contains " + Subject.quoted(value) + ", which was never added");
            }
        }
        for (Object value : lastRead.minus(now)) {
            if (initial.contains(value)) {
                return no(op, -1, "lacks " + Subject.quoted(value) + ", which is in the initial set");
            }
        }
        sizes[op] = now.size() - initial.size();
        lastRead = now;
        return null;
    }

    private void findSmallestReaders() {
        Members smaller = Members.NONE;
        for (int op : Subject.sortedBy(sizes.length, read -> sizes[read])) {
            if (sizes[op] > 0) {
                subject.budget().look();
                Members now = new Members(subject.operation(op).result());
                for (Object value : now.minus(smaller)) {
                    Element element = elements.get(value);
                    if (element != null && element.reader < 0) {
                        element.level = sizes[op];
                        element.reader = op;
                    }
                }
                smaller = now;
            }
        }
    }

    private Set<@Nullable Object> contents(int read) {
        return FinalSet.elements(subject.operation(read).result());
    }

    /** The reads form a chain if each has all elements that any read of at most its size has. */
    private @Nullable Finding chain() {
        findSmallestReaders();
        int[] upTo = new int[elements.size() + 1];
        elements.values().stream().filter(element -> element.reader >= 0).forEach(element -> upTo[element.level]++);
        for (int size = 1; size < upTo.length; size++) {
            upTo[size] += upTo[size - 1];
        }
        for (int op = 0; op < subject.size(); op++) {
            if (subject.reads(op) && upTo[sizes[op]] != sizes[op]) {
                return incomparable(op);
            }
        }
        return null;
    }

    /** The first element that the read lacks and that passes the test. */
    private Element lacked(int read, Predicate<Element> test) {
        Set<@Nullable Object> contents = contents(read);
        return elements.entrySet().stream()
                .filter(entry -> !contents.contains(entry.getKey()) && test.test(entry.getValue()))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** An element that {@code read} has and {@code other} lacks. */
    private Element onlyIn(int read, int other) {
        Set<@Nullable Object> contents = contents(read);
        return lacked(
                other,
                element -> element.first >= 0
                        && contents.contains(subject.operation(element.first).argument()));
    }

    private Finding incomparable(int read) {
        Element theirs = lacked(read, element -> element.level <= sizes[read]);
        Element ours = onlyIn(read, theirs.reader);
        return no(
                read,
                theirs.reader,
                "contains " + valueOf(ours.first) + " but not " + valueOf(theirs.first) + ", while "
                        + subject.name(theirs.reader) + " contains " + valueOf(theirs.first) + " but not "
                        + valueOf(ours.first),
                ours.first,
                theirs.first);
    }

    /** The position of an operation in the chain; -1 for one that has no effect or need not have one. */
    private int group(int op) {
        if (!isAdd(op)) {
            return subject.reads(op) ? 2 * sizes[op] + 1 : -1;
        }
        Element element = elements.get(subject.operation(op).argument());
        boolean happened = element != null
                && element.first == op
                && (element.reader >= 0 || subject.history().required(element.due));
        return element != null && happened ? 2 * element.level : -1;
    }

    private Finding order() {
        int[] groups = new int[subject.size()];
        Arrays.setAll(groups, this::group);
        int[] order = Arrays.stream(Subject.sortedBy(groups.length, op -> groups[op]))
                .filter(op -> groups[op] >= 0)
                .toArray();
        int latest = -1;
        for (int op : order) {
            int due = isAdd(op) ? elementOf(op).due : op;
            if (latest >= 0 && subject.precedes(due, latest)) {
                return conflict(latest, due);
            }
            latest = Math.max(latest, op);
        }
        return Finding.yes(order);
    }

    /** The reads put {@code later} first, but {@code earlier} completed before it began. */
    private Finding conflict(int later, int earlier) {
        if (isAdd(later)) {
            return isAdd(earlier)
                    ? no(
                            elementOf(later).reader,
                            earlier,
                            "contains " + valueOf(later) + " but lacks " + valueOf(earlier)
                                    + ", whose add had completed before " + valueOf(later) + " was added",
                            later)
                    : no(
                            earlier,
                            later,
                            "contains " + valueOf(later) + ", but completed before " + subject.name(later)
                                    + " added it");
        }
        kind = Kind.LOST_WRITE;
        if (isAdd(earlier)) {
            return no(
                    later,
                    earlier,
                    "lacks " + valueOf(earlier) + ", whose add by process "
                            + subject.operation(earlier).process() + " had completed before the read began");
        }
        int add = onlyIn(earlier, later).first;
        return no(
                later,
                earlier,
                "lacks " + valueOf(add) + ", which " + subject.name(earlier) + " had returned before this read began",
                add);
    }

    private Finding no(int culprit, int evidence, String predicate, int... others) {
        violation = subject.violation(culprit, evidence, subject.name(culprit) + " " + predicate)
                .as(kind);
        return Finding.no(
                Phrases.NO_ORDER,
                IntStream.concat(IntStream.of(culprit, evidence), Arrays.stream(others))
                        .filter(op -> op >= 0)
                        .toArray());
    }

    @Override
    public Violation violation(Subject recorded) {
        return Objects.requireNonNull(violation);
    }

    @Override
    public boolean projects() {
        return true;
    }

    /** An element stays if one of its adds does, and then so does its first add. */
    @Override
    public Part project(int[] seeds) {
        BitSet kept = new BitSet();
        for (int op : seeds) {
            kept.set(op);
            Element element = isAdd(op) ? elements.get(subject.operation(op).argument()) : null;
            if (element != null && element.first >= 0) {
                kept.set(element.first);
            }
        }
        List<Operation> operations = new ArrayList<>();
        kept.stream().forEach(op -> operations.add(subject.reads(op) ? projected(op, kept) : subject.operation(op)));
        return new Part(subject.initial(), operations);
    }

    private Operation projected(int read, BitSet kept) {
        Set<@Nullable Object> contents = contents(read);
        contents.removeIf(value -> {
            Element element = elements.get(value);
            return element != null && element.first >= 0 && !kept.get(element.first);
        });
        return Subject.with(subject.operation(read), null, contents);
    }
}
