package dev.minos.fault.internal.process;

import dev.minos.fault.Limit;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;

/** Applies one resource limit to each process of a node. */
record JointLimit(List<Limit> limits) implements Limit {
    @Override
    public void impose() throws IOException {
        ForEach.forEach(limits, Limit::impose);
    }

    @Override
    public void lift() throws IOException {
        ForEach.forEach(limits, Limit::lift);
    }

    @Override
    public boolean isInForce() throws IOException {
        for (Limit limit : limits) {
            if (!limit.isInForce()) {
                return false;
            }
        }
        return !limits.isEmpty();
    }

    @Override
    public String describe() throws IOException {
        StringJoiner all = new StringJoiner("; ");
        for (Limit limit : limits) {
            all.add(limit.describe());
        }
        return all.toString();
    }
}
