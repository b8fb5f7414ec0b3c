package dev.minos.checker.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.Arrays;

/** Finds the key to which a stray value was written: a sign of crossed responses or mixed-up keys. One thread. */
public final class OtherKeys {
    private final History history;

    /** By value, its first write that did not fail, or -1. Filled on first use. */
    private int[] firstWriter = {};

    public OtherKeys(History history) {
        this.history = history;
    }

    /** The end of "nobody had ever written 7"; empty if no write of the value began before the observer completed. */
    String clause(int observer, int value) {
        if (firstWriter.length == 0) {
            firstWriter = new int[history.values().size()];
            Arrays.fill(firstWriter, -1);
            for (int op = history.size() - 1; op >= 0; op--) {
                boolean writes =
                        history.f(op).equals(Operation.WRITE) || history.f(op).equals(Operation.CAS);
                if (writes && history.outcome(op) != Outcome.FAIL && history.argument(op) >= 0) {
                    firstWriter[history.argument(op)] = op;
                }
            }
        }
        int op = value < 0 ? -1 : firstWriter[value];
        if (op < 0 || history.key(op) == history.key(observer) || history.invoked(op) > history.ended(observer)) {
            return "";
        }
        Operation write = history.operation(op);
        return " to this key; process " + write.process()
                + (write.outcome() == Outcome.OK ? " wrote" : " tried to write") + " it to key "
                + Phrases.key(write.key()) + " (#" + write.index() + ")";
    }
}
