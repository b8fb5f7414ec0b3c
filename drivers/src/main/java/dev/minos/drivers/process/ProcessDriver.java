package dev.minos.drivers.process;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Routing;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.fault.internal.support.Tools;
import dev.minos.system.Capability;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Logs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store whose client is a program of the user.
 *
 * @param isShared whether one process serves many clients
 * @param numbersRequests whether requests carry their {@link RequestNumbers}
 * @param supports the words under {@code client.supports}
 * @param location file and line of the command
 */
record ProcessDriver(
        List<Template> command,
        Setup.Command setup,
        Map<String, Template> environment,
        boolean isShared,
        boolean numbersRequests,
        Set<String> supports,
        List<ReadMode> modes,
        Routing routing,
        String location)
        implements Driver {

    private static final Map<String, Capability> CAPABILITIES = Map.of(
            "cas", Capability.CAS,
            "delete", Capability.DELETE,
            "txn", Capability.TRANSACTIONS,
            "log", Logs.CAPABILITY,
            "log-only", Logs.ONLY,
            "members", Capability.MEMBERSHIP,
            "leader", Capability.LEADER);

    @Override
    public Set<Capability> capabilities() {
        return supports.stream()
                .filter(CAPABILITIES::containsKey)
                .map(CAPABILITIES::get)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<String> repeatableWrites() {
        return Stream.of("write", "append", "cas", "delete")
                .filter(f -> f.equals("write") || supports.contains(f))
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean accepts(Request request) {
        if (request instanceof Logs.Send || request instanceof Logs.Poll) {
            return supports.contains("log");
        }
        return request instanceof Request.Read || request instanceof Request.Write
                ? !supports.contains("log-only")
                : supports.contains(request.f());
    }

    boolean tellsLeader() {
        return supports.contains("leader");
    }

    boolean answersStatus() {
        return tellsLeader() || supports.contains("status");
    }

    @Override
    public Set<String> placeholders() {
        return Template.names(
                Stream.of(command, setup.words(), environment.values()).flatMap(Collection::stream));
    }

    @Override
    public boolean connectsTo(Port port) {
        return placeholders().contains(port.name()) || placeholders().contains(port.name() + "-port");
    }

    @Override
    public @Nullable String obstacle() {
        String obstacle = obstacle(command, location + ": The client program", "command");
        return obstacle != null || setup.words().isEmpty()
                ? obstacle
                : obstacle(setup.words(), setup.location() + ": The program", "setup");
    }

    private static @Nullable String obstacle(List<Template> command, String subject, String key) {
        Template first = command.get(0);
        if (!Set.of("here").containsAll(first.names())) {
            return null;
        }
        String program = first.fill(Map.of("here", Placeholders.HERE));
        boolean isPath = program.contains("/");
        if (isPath ? Files.isExecutable(Path.of(program)) : Tools.find(program).isPresent()) {
            return null;
        }
        String why = isPath && Files.exists(Path.of(program)) ? "is not executable" : "was not found";
        return subject + " '" + program + "' " + why + "."
                + (program.contains(" ") ? " Write '" + key + "' as a list, one entry for each argument." : "");
    }

    @Override
    public Connector connect(Nodes nodes) {
        return new ProcessConnector(this, nodes);
    }
}
