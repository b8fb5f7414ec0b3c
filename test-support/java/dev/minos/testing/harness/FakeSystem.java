package dev.minos.testing.harness;

import dev.minos.system.Capability;
import dev.minos.system.InProcessSystem;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Simulated;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A system in the test's JVM whose replies the test decides, with a function or in a subclass. {@link MapStore} is the one
 * that replies correctly. Its capabilities and read modes are the standard ones unless they are set before it is used.
 */
public abstract class FakeSystem extends InProcessSystem implements Simulated {
    private Set<Capability> capabilities = Capability.STANDARD;
    private List<ReadMode> readModes = ReadMode.STANDARD;

    protected FakeSystem(String name, int nodes) {
        super(name, nodes);
    }

    /** @param replies gives the reply of a node, such as n1, to a request */
    public static FakeSystem replying(int nodes, BiFunction<String, Request, Reply> replies) {
        return new FakeSystem("fake", nodes) {
            @Override
            protected Reply serve(String node, Request request) {
                return replies.apply(node, request);
            }
        };
    }

    /** A system that is only asked about itself. A request to it fails the test. */
    public static FakeSystem withoutClients(int nodes) {
        return replying(nodes, (node, request) -> {
            throw new AssertionError(node + " got the request " + request);
        });
    }

    /** Every client calls this on its own thread. */
    protected abstract Reply serve(String node, Request request);

    public final FakeSystem declaring(Set<Capability> only) {
        capabilities = Set.copyOf(only);
        return this;
    }

    public final FakeSystem reading(List<ReadMode> modes) {
        readModes = List.copyOf(modes);
        return this;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public List<ReadMode> readModes() {
        return readModes;
    }

    @Override
    public final SystemClient client(String node, Duration timeout) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                return serve(node, request);
            }

            @Override
            public void close() {}
        };
    }
}
