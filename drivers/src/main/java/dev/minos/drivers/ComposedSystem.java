package dev.minos.drivers;

import dev.minos.drivers.admin.OperationEffect;
import dev.minos.drivers.compose.ComposeSystem;
import dev.minos.drivers.compose.ProjectLayout;
import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DescribedCluster;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.StoreAccess;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.ComposeSettings;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.drivers.launch.Statuses;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.RaftControl;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.NodeStatus;
import dev.minos.system.Port;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.TraitNames;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Not API. A described store whose nodes are the containers of a Compose project. */
public final class ComposedSystem extends ComposeSystem implements DescribedCluster {
    private final SystemDescription description;
    private final StoreTraits traits;
    private final Set<Capability> capabilities;
    private final Connector connector;
    private final StoreAccess access;
    private final Statuses statuses;

    public ComposedSystem(SystemDescription description, Site site) throws IOException {
        super(site);
        this.description = description;
        this.traits = site.layout().restricted(description.traits().store(), line -> {});
        this.capabilities = TraitNames.of(traits);
        Nodes containers = new Containers(site.directory().toAbsolutePath(), site.layout());
        this.connector = description.driver().connect(containers);
        this.statuses = description.statuses(connector, containers);
        this.access = description.access(connector, containers, client -> client);
    }

    /** @param nodes as {@code --compose-nodes} gives them */
    public static ProjectLayout.Store store(SystemDescription description, List<String> nodes) {
        ComposeSettings settings = description.compose();
        String name = settings.store().isEmpty() ? description.name() : settings.store();
        return new ProjectLayout.Store(
                name, settings.ports(), nodes.isEmpty() ? settings.nodes() : nodes, description.secrets());
    }

    @Override
    protected NodeStatus ask(String node) throws IOException {
        return statuses.of(node);
    }

    @Override
    protected void whileNotReady() throws IOException {
        statuses.whileNotReady(nodes());
    }

    @Override
    protected String whyNotReady() {
        return statuses.explain(nodes());
    }

    @Override
    protected void whenReady() throws IOException {
        connector.setUp();
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public StoreTraits traits() {
        return traits;
    }

    @Override
    public LogRules logRules() {
        return description.log();
    }

    @Override
    public StoreAccess access() {
        return access;
    }

    @Override
    public Effect effect(Fault fault) throws CannotInjectException {
        return new OperationEffect.Site(description.operationsByName(), this, access.nodes(), statuses).effect(fault);
    }

    @Override
    public @Nullable RaftControl raft() {
        return description.compose().membership() ? connector.membership() : null;
    }

    @Override
    public void close() throws IOException {
        try (access;
                statuses) {
            super.close();
        }
    }

    /** This cluster, for its driver. */
    private final class Containers implements Nodes {
        /** An image or a mounted directory may hold data already. */
        private final String prefix = "minos-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-";

        private final ProjectLayout layout;
        private final Path directory;
        private final Map<String, String> logins = new HashMap<>();
        private final Map<String, Map<String, String>> values = new ConcurrentHashMap<>();

        Containers(Path directory, ProjectLayout layout) {
            this.layout = layout;
            this.directory = directory;
            String store = description.compose().store();
            for (Port port : store.isEmpty() ? List.<Port>of() : description.ports()) {
                String name = port.equals(description.ports().get(0)) ? "login" : port.name();
                layout.login(store, port.name()).forEach((field, value) -> logins.put(name + "." + field, value));
            }
        }

        @Override
        public List<String> names() {
            return nodes();
        }

        @Override
        public InetSocketAddress address(String node, String port) {
            return port.equals(description.ports().get(0).name())
                    ? address(node)
                    : ComposedSystem.this.address(node, port);
        }

        @Override
        public InetSocketAddress address(String node) {
            return ComposedSystem.this.address(node);
        }

        @Override
        public Map<String, String> values(String node) {
            return values.computeIfAbsent(node, unseen -> {
                Map<String, String> all = member(node);
                member(nodes().get(0)).forEach((name, value) -> all.put("first-" + name, value));
                all.put("count", Integer.toString(nodes().size()));
                all.putIfAbsent("home", directory.resolve(node).toString());
                all.put("data", directory(node).toString());
                all.put("here", Placeholders.HERE);
                all.put("compose.hosts", hosts().toString());
                all.putAll(logins);
                return Map.copyOf(all);
            });
        }

        /** Clients use its address, and peers the name that its service advertises. */
        private Map<String, String> member(String node) {
            Map<String, String> own = new HashMap<>(Map.of(
                    "id",
                    ownId(node),
                    "host",
                    address(node).getHostString(),
                    "number",
                    Integer.toString(nodes().indexOf(node) + 1)));
            own.put("index", Integer.toString(nodes().indexOf(node)));
            for (Port port : description.ports()) {
                InetSocketAddress address = address(node, port.name());
                String advertised = hostName(node, address.getPort()) + ":" + address.getPort();
                own.put(
                        port.name(),
                        port.kind() == Port.Kind.PEER ? advertised : address.getHostString() + ":" + address.getPort());
                own.put("peer-" + port.name(), advertised);
                own.put(port.name() + "-port", Integer.toString(address.getPort()));
                own.put("peer-" + port.name() + "-port", Integer.toString(address.getPort()));
            }
            return own;
        }

        @Override
        public InetSocketAddress resolve(String host, int port) {
            return ComposedSystem.this.resolve(host, port);
        }

        @Override
        public boolean isAt(String node, InetSocketAddress announced) {
            return resolve(announced.getHostString(), announced.getPort()).equals(address(node));
        }

        @Override
        public String masked(String text) {
            return layout.masked(text);
        }

        @Override
        public String keyPrefix() {
            return prefix;
        }

        @Override
        public boolean hasCrashed() {
            return !crashes().isEmpty();
        }

        @Override
        public boolean isRunning(String node) {
            return ComposedSystem.this.isRunning(node);
        }

        @Override
        public void rejoin(String node, List<String> members) {
            ComposeSettings settings = description.compose();
            Map<String, String> all = new HashMap<>(values(node));
            settings.peers().addTo(all, node, members, this::member);
            rejoinWith(node, Template.fill(settings.rejoin(), all));
        }
    }
}
