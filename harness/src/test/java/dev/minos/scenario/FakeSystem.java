package dev.minos.scenario;

import dev.minos.fault.Cluster;
import dev.minos.fault.NodeProcess;
import dev.minos.system.EventStream;
import dev.minos.system.NodeStatus;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Three nodes in front of one {@link FakeStore}, or the third in front of another one. */
public final class FakeSystem implements SystemUnderTest {
    private final @Nullable FakeStore store;
    private final Function<Request, Reply> first;
    private final Function<Request, Reply> third;

    /** With this, a watch never breaks. */
    public volatile boolean repeatsOneEvent;

    public FakeSystem(FakeStore store) {
        this(store, store);
    }

    public FakeSystem(FakeStore store, FakeStore third) {
        this(store, store::ask, third::ask);
    }

    /** Nodes whose replies are scripted; nothing can be watched. */
    public FakeSystem(Function<Request, Reply> first, Function<Request, Reply> third) {
        this(null, first, third);
    }

    private FakeSystem(@Nullable FakeStore store, Function<Request, Reply> first, Function<Request, Reply> third) {
        this.store = store;
        this.first = first;
        this.third = third;
    }

    @Override
    public String name() {
        return "fake";
    }

    @Override
    public String networkKind() {
        return "none";
    }

    @Override
    public List<String> nodes() {
        return List.of("n1", "n2", "n3");
    }

    @Override
    public void start(Duration patience) {}

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public String states() {
        return "";
    }

    @Override
    public List<NodeProcess.Exit> crashes() {
        return List.of();
    }

    @Override
    public Cluster cluster() {
        return new UnbreakableCluster(nodes(), "nothing of it can be broken");
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                return (node.equals("n3") ? third : first).apply(request);
            }

            @Override
            public void close() {}
        };
    }

    /** A connection that is over after all that is known now was told. */
    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        List<EventStream.Told> told = Objects.requireNonNull(store).eventsBehind(cursor);
        return new EventStream() {
            private int next;

            @Override
            public Told next(Duration patience) throws IOException {
                if (repeatsOneEvent) {
                    return new Told("put", "w.0", "a", 1, "1");
                }
                if (next == told.size()) {
                    throw new IOException("the stream ended");
                }
                return told.get(next++);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public NodeStatus status(String node) {
        throw new UnsupportedOperationException("nobody asks");
    }

    @Override
    public void close() {}
}
