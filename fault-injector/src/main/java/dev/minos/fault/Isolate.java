package dev.minos.fault;

import dev.minos.fault.internal.effect.LinkEffect;
import dev.minos.fault.internal.language.Grudges;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trouble;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Each of the nodes is cut from all others and from the services, both ways; clients still reach it. */
public record Isolate(Target target) implements Fault {

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return "isolate " + target.text();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        if (scope.nodes().size() < 2 && Services.in(this).isEmpty()) {
            throw new CannotInjectException("there is no other node to isolate it from");
        }
        return new Isolate(Target.of(target.resolve(scope).toArray(String[]::new)));
    }

    SortedSet<Link> links(Scope scope, List<String> services) throws CannotInjectException {
        List<String> peers =
                Stream.concat(scope.nodes().stream(), services.stream()).toList();
        SortedSet<Link> cut = new TreeSet<>();
        for (String node : target.resolve(scope)) {
            cut.addAll(Grudges.links(List.of(node), peers));
            cut.addAll(Grudges.links(peers, List.of(node)));
        }
        return cut;
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        SortedSet<Link> links = links(Scope.of(cluster), cluster.network().linkedServices());
        return new LinkEffect(cluster.network(), links, new Trouble.Cut());
    }
}
