package dev.minos.fault.internal.language;

import dev.minos.fault.Link;
import dev.minos.fault.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The active rules of a network that is configured with the complete set of faults of each link. Any thread may read
 * the list. Rules are added and removed one at a time, and the change has taken effect when the call returns.
 */
public final class Rules {
    private final List<Network.Rule> rules = new CopyOnWriteArrayList<>();
    private final Treatment treatment;

    /** Sets exactly these faults on the link. */
    @FunctionalInterface
    public interface Treatment {
        void treat(Link link, List<Trouble> troubles) throws IOException;
    }

    public Rules(Treatment treatment) {
        this.treatment = treatment;
    }

    public synchronized void impose(Network.Rule rule) throws IOException {
        rules.add(rule);
        treat(rule);
    }

    /** An inactive rule is ignored; one that could not be lifted everywhere remains active. */
    public synchronized void lift(Network.Rule rule) throws IOException {
        if (rules.remove(rule)) {
            try {
                treat(rule);
            } catch (IOException | RuntimeException e) {
                rules.add(rule);
                throw e;
            }
        }
    }

    private void treat(Network.Rule changed) throws IOException {
        for (Link link : changed.links()) {
            List<Trouble> troubles = new ArrayList<>();
            for (Network.Rule rule : rules) {
                if (rule.links().contains(link)) {
                    troubles.add(rule.trouble());
                }
            }
            treatment.treat(link, troubles);
        }
    }

    public Collection<Network.Rule> inForce() {
        return List.copyOf(rules);
    }
}
