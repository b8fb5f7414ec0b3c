package dev.minos.checker.internal.monitor;

import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.MultiRegisterModel.Step;
import dev.minos.checker.txn.internal.observe.Ints;
import dev.minos.history.internal.column.ValueTable;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/**
 * For each step of the transactions of a multi-register, the transaction that wrote its value. Steps are numbered through
 * the whole history. Of several writers, those count that began before the read completed and were not overwritten before it
 * began. If all were overwritten, the source is the one that completed last. Immutable once built.
 */
final class ReadSources {
    /** The sources of a read that are not a transaction. */
    static final int INITIAL = -1;

    static final int NONE = -2;
    static final int SEVERAL = -3;

    private static final int NO_STEP = -1;

    /** Two writers make a read ambiguous, and a third may be the reader itself. */
    private static final int LATEST_WRITERS = 3;

    private final int[] first;
    private final Ints registers = new Ints();
    private final Ints sources = new Ints();
    private final BitSet reads = new BitSet();
    private final BitSet repeats = new BitSet();

    ReadSources(Subject subject) {
        first = new int[subject.size() + 1];
        Matching matching = new Matching(subject);
        for (int op = 0; op < subject.size(); op++) {
            subject.budget().step();
            matching.add(op, steps(subject, op));
        }
        for (int event : subject.history().events) {
            subject.budget().step();
            if (event >= 0) {
                matching.invoke(event);
            } else {
                matching.complete(~event);
            }
        }
        matching.takeLaterWriters();
    }

    /** The steps from {@link #begin} up to {@link #end}. */
    static List<Step> steps(Subject subject, int op) {
        return ((MultiRegisterModel) subject.model().base()).tellingSteps(subject.operation(op));
    }

    int begin(int op) {
        return first[op];
    }

    int end(int op) {
        return first[op + 1];
    }

    boolean reads(int step) {
        return reads.get(step);
    }

    /** Whether the transaction has written the register before, and this step is a write or a correct read. */
    boolean repeats(int step) {
        return repeats.get(step);
    }

    /** Registers are numbered. */
    int register(int step) {
        return registers.get(step);
    }

    /** The source of a write is its own transaction. */
    int source(int step) {
        return sources.get(step);
    }

    /** Matches reads with writes by their content, which is a register with a value. */
    private final class Matching {
        private final Subject subject;
        private final ValueTable registerNumbers = new ValueTable();
        private final ValueTable valueNumbers = new ValueTable();
        private final ValueTable contentNumbers = new ValueTable();

        /** By step. */
        private final Ints contents = new Ints();

        /** The reads of registers that their transaction has not written before. */
        private final BitSet external = new BitSet();

        /** By register, the latest write so far. */
        private final Ints latestWrite = new Ints();

        /** The last write of each transaction to each register. */
        private final BitSet finals = new BitSet();

        /** By register, the latest invocation of a writer that has completed; and by step, what that was at its invocation. */
        private final Ints horizons = new Ints();

        private final Ints horizonOfStep = new Ints();

        /** The final writes so far form a list for each content, by falling completion: its head, and by step the next one. */
        private final Ints heads = new Ints();

        private final Ints next = new Ints();

        Matching(Subject subject) {
            this.subject = subject;
        }

        void add(int op, List<Step> steps) {
            for (Step step : steps) {
                add(op, step);
            }
            first[op + 1] = sources.size();
            for (int step = begin(op); step < end(op); step++) {
                finals.set(step, latestWrite.get(register(step)) == step);
            }
        }

        private void add(int op, Step step) {
            int number = sources.size();
            int register = registerNumbers.intern(step.register());
            int content = contentNumbers.intern((long) register << 32 | valueNumbers.intern(step.value()));
            extend(latestWrite, register);
            extend(horizons, register);
            extend(heads, content);
            registers.add(register);
            contents.add(content);
            next.add(NO_STEP);
            reads.set(number, step.reads());
            int ownWrite = latestWrite.get(register);
            if (!step.reads()) {
                latestWrite.set(register, number);
                repeats.set(number, ownWrite >= begin(op));
                sources.add(op);
            } else if (ownWrite >= begin(op)) {
                repeats.set(number, contents.get(ownWrite) == content);
                sources.add(repeats(number) ? op : NONE);
            } else {
                external.set(number);
                sources.add(
                        Objects.equals(step.value(), subject.model().values().of(step.register())) ? INITIAL : NONE);
            }
        }

        void invoke(int op) {
            for (int step = begin(op); step < end(op); step++) {
                horizonOfStep.add(horizons.get(register(step)));
                if (finals.get(step)) {
                    insert(step);
                }
            }
        }

        private void insert(int write) {
            int before = NO_STEP;
            int after = heads.get(contents.get(write));
            for (int place = 1; after != NO_STEP && completed(after) > completed(write); place++) {
                if (place == LATEST_WRITERS) {
                    return;
                }
                before = after;
                after = next.get(after);
            }
            next.set(write, after);
            if (before == NO_STEP) {
                heads.set(contents.get(write), write);
            } else {
                next.set(before, write);
            }
        }

        void complete(int op) {
            for (int step = begin(op); step < end(op); step++) {
                int write = external.get(step) ? ofOther(heads.get(contents.get(step)), op) : NO_STEP;
                if (write != NO_STEP) {
                    int horizon = horizonOfStep.get(step);
                    int rival = ofOther(next.get(write), op);
                    boolean isAmbiguous = (rival != NO_STEP && completed(rival) > horizon)
                            || (source(step) == INITIAL && horizon < 0);
                    sources.set(step, isAmbiguous ? SEVERAL : source(write));
                } else if (finals.get(step)) {
                    horizons.set(register(step), Math.max(horizons.get(register(step)), subject.history().begun[op]));
                }
            }
        }

        /** A read of a value that is written only afterwards is shown with such a write. */
        void takeLaterWriters() {
            for (int op = 0; op < subject.size(); op++) {
                for (int step = begin(op); step < end(op); step++) {
                    if (source(step) == NONE && external.get(step)) {
                        int write = ofOther(heads.get(contents.get(step)), op);
                        sources.set(step, write == NO_STEP ? NONE : source(write));
                    }
                }
            }
        }

        /** This write or the next in its list, whichever is not of the transaction. */
        private int ofOther(int write, int op) {
            return write != NO_STEP && source(write) == op ? next.get(write) : write;
        }

        private int completed(int write) {
            return subject.history().completed[source(write)];
        }

        private static void extend(Ints steps, int index) {
            while (steps.size() <= index) {
                steps.add(NO_STEP);
            }
        }
    }
}
