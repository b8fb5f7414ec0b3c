package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.internal.language.Trouble;
import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** An effect on some links. Unless a subclass does otherwise, it imposes one rule and lifts it again. */
abstract class RuleEffect implements Effect {
    static final String ABSENT = "not probed: a node of the link is down";

    final Network network;
    final Network.Rule rule;

    RuleEffect(Network network, SortedSet<Link> links, Trouble trouble) throws CannotInjectException {
        String obstacle = network.obstacle(trouble);
        if (obstacle != null) {
            throw new CannotInjectException(obstacle);
        }
        this.network = network;
        this.rule = new Network.Rule(links, trouble);
    }

    @Override
    public List<String> nodes() {
        return links().stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public SortedSet<Link> links() {
        return rule.links();
    }

    @Override
    public void install() throws IOException {
        network.impose(rule);
    }

    @Override
    public void undo() throws IOException {
        network.lift(rule);
    }

    /** Whether another rule lets nothing pass over the link. */
    final boolean isCutByAnother(Link link) {
        return network.rules().stream()
                .anyMatch(other -> other != rule
                        && other.links().contains(link)
                        && (other.trouble() instanceof Trouble.Cut || other.trouble() instanceof Trouble.Stall));
    }
}
