package dev.minos.system.internal.host;

import dev.minos.fault.Disk;
import dev.minos.fault.FakeClock;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.ssh.RemoteNetwork;
import dev.minos.fault.ssh.RemoteProcess;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.fault.ssh.internal.HostClock;
import dev.minos.fault.ssh.internal.HostDisk;
import dev.minos.system.hosts.HostsFile;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hosts of somebody's own, one for each node, over SSH. Each run has a directory of its own on each of them; the guard at
 * the other end of each connection deletes it when the connection ends, however it ends.
 */
public final class RemoteHosts implements NodeHosts {
    private final Map<String, SshConnection> connections = new LinkedHashMap<>();
    private final Map<String, HostsFile.Host> hosts = new LinkedHashMap<>();
    private final Map<String, InetSocketAddress> forwarded = new ConcurrentHashMap<>();
    private final String name = "minos-" + UUID.randomUUID();

    private RemoteHosts() {}

    /** Logs in everywhere; an {@link IOException} says which host is not as it must be. */
    public static RemoteHosts open(HostsFile file, List<String> nodes) throws IOException {
        if (nodes.size() > file.hosts().size()) {
            throw new IOException(nodes.size() + " nodes need a host each, but there are only "
                    + file.hosts().size() + "; use --nodes " + file.hosts().size() + ".");
        }
        RemoteHosts ground = new RemoteHosts();
        try {
            for (int i = 0; i < nodes.size(); i++) {
                ground.settle(nodes.get(i), file.hosts().get(i));
            }
            return ground;
        } catch (IOException | RuntimeException e) {
            ForEach.closeAfter(e, ground::close);
            throw e;
        }
    }

    private void settle(String node, HostsFile.Host host) throws IOException {
        SshConnection ssh = SshConnection.open(host.login().of(node));
        connections.put(node, ssh);
        hosts.put(node, host);
        String own = SshConnection.quote(root(host));
        ssh.atEnd("rm -rf " + own);
        String ignored = ssh.run("mkdir -p " + own);
    }

    private String root(HostsFile.Host host) {
        return host.directory() + "/" + name;
    }

    /** Returns the network between these hosts. */
    public Network network(int port) throws IOException {
        return RemoteNetwork.open(connections, port);
    }

    private SshConnection ssh(String node) {
        return Objects.requireNonNull(connections.get(node), node);
    }

    private HostsFile.Host host(String node) {
        return Objects.requireNonNull(hosts.get(node), node);
    }

    @Override
    public Path home(String node) {
        return ssh(node).path(root(host(node)) + "/" + node);
    }

    @Override
    public NodeProcess process(NodeProcess.Spec spec, Consumer<NodeProcess.Exit> onExit) {
        return new RemoteProcess(spec, ssh(spec.name()), onExit);
    }

    @Override
    public @Nullable String clockObstacle(String node) throws IOException {
        return HostClock.obstacle(ssh(node));
    }

    @Override
    public FakeClock clock(String node) throws IOException {
        return HostClock.at(ssh(node), Files.createDirectories(home(node)) + "/clock");
    }

    @Override
    public @Nullable String diskObstacle(String node) throws IOException {
        return HostDisk.obstacle(ssh(node));
    }

    @Override
    public Disk disk(String node, long seed) throws IOException {
        Path data = Files.createDirectories(home(node).resolve("data"));
        return HostDisk.over(ssh(node), data, home(node).resolve("disk"), seed);
    }

    @Override
    public List<String> program(String node) {
        return host(node).command();
    }

    @Override
    public SocketRoute inside(String node, InetSocketAddress address) throws IOException {
        InetSocketAddress here = forwarded.get(node);
        if (here == null) {
            here = ssh(node).forwarded(address.getPort());
            forwarded.put(node, here);
        }
        InetSocketAddress tunnel = here;
        return () -> tunnel;
    }

    @Override
    public void fetchLogs(Path directory, Secrets secrets) throws IOException {
        for (String node : connections.keySet()) {
            LogCopy.update(new NodeOutput(home(node)), new NodeOutput(directory.resolve(node)), secrets);
        }
    }

    @Override
    public @Nullable String loss() {
        return connections.values().stream()
                .map(SshConnection::loss)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() throws IOException {
        ForEach.forEach(connections.values(), SshConnection::close);
    }
}
