package dev.minos.fault;

import dev.minos.fault.internal.effect.LinkEffect;
import dev.minos.fault.internal.effect.PacketEffect;
import dev.minos.fault.internal.language.LinkPattern;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trouble;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One fault on some links. */
public record LinkFault(List<LinkPattern> patterns, Trouble trouble) implements Fault {
    public LinkFault {
        patterns = LinkPattern.checked(patterns);
    }

    public static LinkFault cut(Collection<Link> links) {
        return new LinkFault(LinkPattern.ofAll(new TreeSet<>(links)), new Trouble.Cut());
    }

    @Override
    public List<Target> targets() {
        return LinkPattern.ends(patterns);
    }

    @Override
    public String line() {
        String parameters = trouble.parameters();
        return trouble.verb() + " " + LinkPattern.text(patterns) + (parameters.isEmpty() ? "" : " " + parameters);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new LinkFault(LinkPattern.resolveAll(patterns, scope), trouble);
    }

    SortedSet<Link> links(Scope scope) throws CannotInjectException {
        return LinkPattern.links(patterns, scope);
    }

    @Override
    public @Nullable String obstacle(Cluster cluster) {
        return cluster.network().obstacle(trouble);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        if (trouble instanceof Trouble.Packets packets) {
            return new PacketEffect(cluster.network(), links(Scope.of(cluster)), packets);
        }
        return new LinkEffect(cluster.network(), links(Scope.of(cluster)), trouble);
    }
}
