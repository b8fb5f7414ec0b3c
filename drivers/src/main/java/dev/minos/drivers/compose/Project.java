package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Everything that the engine holds for one cluster. The network is created first and removed last, and its labels name
 * the testbed's process, so that a later run can remove what a killed one left. Thread-safe.
 */
final class Project implements AutoCloseable {
    private static final String PREFIX = "minos-";
    private static final String OWNER = "dev.minos.owner";
    private static final String DIRECTORY = "dev.minos.directory";
    private static final String OF_PROJECT = "label=com.docker.compose.project=";
    private static final String NUMBERED = "label=com.docker.compose.container-number";
    /** Includes pulling and building images. */
    private static final Duration CREATE_PATIENCE = Duration.ofMinutes(30);
    /** After a signal, a run that has begun ends in order; this is shorter than the time that the command gives it. */
    private static final Duration SIGNAL_PATIENCE = Duration.ofSeconds(30);

    private final Engine engine;
    private final ProjectLayout layout;
    private final Consumer<String> told;
    private final String name = PREFIX + UUID.randomUUID().toString().substring(0, 8);
    private final Path directory;
    private final Subnet subnet;
    private final SafeCopy copy;
    private final SidecarImage sidecars;
    private final Thread hook = new Thread(this::onSignal, "compose-cleanup");
    private volatile boolean serving;
    private volatile boolean closing;
    private volatile boolean closed;

    Project(Engine engine, ProjectLayout layout, Consumer<String> told) throws IOException {
        this.told = told;
        this.engine = engine;
        this.layout = layout;
        this.sidecars = new SidecarImage(engine, name);
        removeAbandoned(engine);
        this.directory = Path.of(System.getProperty("java.io.tmpdir"), name).toAbsolutePath();
        synchronized (this) {
            Runtime.getRuntime().addShutdownHook(hook);
            try {
                String owner = owner(ProcessHandle.current().pid());
                this.subnet = Subnet.create(
                        engine,
                        layout,
                        name,
                        List.of("--label", OWNER + "=" + owner, "--label", DIRECTORY + "=" + directory));
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                Files.write(hosts(), subnet.hosts(layout));
                this.copy = new SafeCopy(layout, name, directory, subnet);
            } catch (IOException | RuntimeException e) {
                try (Project failed = this) {
                    throw e;
                }
            }
        }
    }

    /** Host, PID namespace, process and its start time. */
    private static String owner(long pid) throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip() + "/"
                + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                        .toString()
                        .replaceAll("\\D", "") + "/" + pid + "/" + Proc.startTime(pid);
    }

    /** Only a process of this host and PID namespace can be known to have ended. */
    static boolean hasEnded(String owner) throws IOException {
        Matcher parts = Pattern.compile("(.*/\\d+/)(\\d{1,9})/\\d+").matcher(owner);
        if (!parts.matches()) {
            return false;
        }
        String now = owner(Long.parseLong(parts.group(2)));
        return now.startsWith(parts.group(1)) && !now.equals(owner);
    }

    private static void removeAbandoned(Engine engine) throws IOException {
        for (String name : engine.run("network", "ls", "--filter", "label=" + OWNER, "--format", "{{.Name}}")
                .lines()
                .toList()) {
            try {
                JsonNode network = engine.inspect("network", name);
                JsonNode labels = network.has("labels") ? network.get("labels") : network.path("Labels");
                Path directory = Path.of(labels.path(DIRECTORY).asText());
                if (name.startsWith(PREFIX)
                        && directory.endsWith(name)
                        && hasEnded(labels.path(OWNER).asText())) {
                    remove(engine, name, directory);
                }
            } catch (IOException e) {
                // Another run is removing it, or the next one will.
            }
        }
    }

    private static void remove(Engine engine, String name, Path directory) throws IOException {
        SidecarImage sidecars = new SidecarImage(engine, name);
        List<String> ofSidecars =
                List.of("ps", "--all", "--format", "{{.Names}}", "--filter", "label=" + sidecars.label());
        for (String paused : containers(engine, name, "--all", "--filter", "status=paused")) {
            engine.attempt("unpause", paused);
        }
        // Podman's rm would wait ten seconds for each, and refuses a container whose namespace another one shares.
        attempt(engine, Commands.concat(listed(engine, name + "-", ofSidecars), containers(engine, name)), "kill");
        for (int round = 0; round < 3; round++) {
            List<String> all =
                    Commands.concat(listed(engine, name + "-", ofSidecars), containers(engine, name, "--all"));
            if (attempt(engine, all, "rm", "--force", "--volumes")) {
                break;
            }
        }
        attempt(engine, volumes(engine, name), "volume", "rm");
        if (!containers(engine, name, "--all").isEmpty()
                || !volumes(engine, name).isEmpty()) {
            throw new IOException(
                    "Containers or volumes of " + name + " could not be removed; the next run tries again.");
        }
        try {
            Trees.remove(directory);
        } catch (IOException ofAnotherUser) {
            removeAsRoot(sidecars, directory);
        } finally {
            // Without --force, an image stays if a container of the user's needs it.
            attempt(
                    engine,
                    listed(engine, "localhost/" + name + "-", List.of("images", "--format", "{{.Repository}}")),
                    "rmi");
            engine.run("network", "rm", name);
        }
    }

    private static void removeAsRoot(SidecarImage sidecars, Path directory) throws IOException {
        try {
            // The engine would follow a link.
            if (!Files.isSymbolicLink(directory)) {
                sidecars.empty(directory.toString());
            }
            Files.delete(directory);
        } catch (IOException e) {
            throw new IOException("Files are left in " + directory + ": " + e.getMessage(), e);
        }
    }

    /**
     * The project's label proves nothing alone: Compose puts it on the images that it builds, and every container of such an
     * image inherits it. Only Compose numbers a container, and a name is never inherited.
     */
    private static List<String> containers(Engine engine, String name, String... options) throws IOException {
        List<String> list =
                List.of("ps", "--format", "{{.Names}}", "--filter", OF_PROJECT + name, "--filter", NUMBERED);
        return listed(engine, name + "-", Commands.concat(list, List.of(options)));
    }

    private static List<String> volumes(Engine engine, String name) throws IOException {
        return listed(engine, name + "_", List.of("volume", "ls", "--quiet", "--filter", OF_PROJECT + name));
    }

    private static List<String> listed(Engine engine, String prefix, List<String> command) throws IOException {
        return engine.run(command)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .toList();
    }

    /** Whether the command succeeded for all of them. */
    private static boolean attempt(Engine engine, List<String> names, String... command) throws IOException {
        String[] words = Commands.concat(List.of(command), names).toArray(String[]::new);
        return names.isEmpty() || engine.attempt(words).code() == 0;
    }

    /** Lets Compose create containers, and gives them their addresses and the names that the user's file implies. */
    synchronized void create(List<ProjectLayout.Instance> instances) throws IOException {
        requireOpen();
        if (ContainerFaults.networkObstacle() == null) {
            // Under the lock, or a removal after Ctrl-C could miss an image that is being imported.
            String ignored = sidecars.image();
        }
        giveAway(copy.hostFiles().owners);
        List<String> command = new ArrayList<>(engine.compose());
        command.addAll(List.of("-p", name, "-f", copy.write().toString(), "up", "--no-start", "--no-recreate"));
        instances.forEach(instance -> command.add(instance.name()));
        Commands.Result result = Commands.run(command, CREATE_PATIENCE, () -> closing);
        // podman-compose exits with 0 after a failure.
        List<String> created = engine.run("ps", "--all", "--filter", "name=" + name, "--format", "{{.Names}}")
                .lines()
                .toList();
        for (ProjectLayout.Instance instance : instances) {
            String container = copy.container(instance);
            if (!created.contains(container)) {
                String why = result.err()
                        .lines()
                        .filter(line -> line.matches("(?i).*\\berror\\b.*"))
                        // podman-compose looks for an image in this way before it builds it.
                        .filter(line -> !line.contains("inspecting object"))
                        .findFirst()
                        .orElse(result.complaint());
                throw new IOException(
                        "Compose could not create " + instance.name() + ": " + layout.masked(why.strip()));
            }
            if (instance.service().hasAddress()) {
                List<String> connect = new ArrayList<>(List.of(
                        "network",
                        "connect",
                        "--ip",
                        subnet.address(instance.id()).getHostAddress()));
                Subnet.names(layout, instance).forEach(alias -> connect.add("--alias=" + alias));
                engine.run("network", "disconnect", name, container);
                engine.run(Commands.concat(connect, List.of(name, container)));
            }
        }
    }

    /** Removes a stopped node's containers and the storage that is its own. */
    synchronized void wipe(ProjectLayout.Instance node, List<ProjectLayout.Instance> sidecars) throws IOException {
        copy.setDefaultCommand(
                node, engine.inspect("container", copy.container(node)).at("/Config/Cmd"));
        List<String> volumes = new ArrayList<>();
        for (ObjectNode mount : node.service().mounts()) {
            String source = mount.path("source").asText("");
            if (source.isEmpty() || mount.path("read_only").asBoolean()) {
                continue;
            }
            List<ProjectLayout.Instance> sharers = layout.instances().stream()
                    .filter(other -> !other.equals(node)
                            && other.service().mounts().stream()
                                    .anyMatch(
                                            its -> its.path("source").asText("").equals(source)))
                    .toList();
            boolean isData = HostFiles.isDataPath(mount.path("target").asText());
            if (isData && sharers.stream().anyMatch(ProjectLayout.Instance::isNode)) {
                throw new IOException(node.id() + " cannot be wiped: it shares " + source + " with another node");
            }
            if (!sharers.isEmpty() && !isData) {
                told.accept("a wipe keeps " + source + ", which several containers mount");
                continue;
            }
            if (mount.path("type").asText().equals("bind")) {
                copy.hostFiles().reset(Path.of(source), this::empty);
            } else if (sharers.isEmpty()) {
                volumes.add(copy.volume(source));
            } else {
                this.sidecars.empty(copy.volume(source));
            }
        }
        for (ProjectLayout.Instance instance :
                Stream.concat(sidecars.stream(), Stream.of(node)).toList()) {
            engine.run("rm", "--force", "--volumes", copy.container(instance));
        }
        for (String volume : volumes.stream().distinct().toList()) {
            engine.run("volume", "rm", volume);
        }
    }

    /** A container may have taken the directory over, and written files that this user cannot delete. */
    private void empty(Path standIn) throws IOException {
        sidecars.empty(standIn.toString());
        sidecars.change(standIn.toString(), "chmod 700 /files && chown " + HostFiles.owner(directory) + " /files");
    }

    /** Only root can change a file's owner. */
    private void giveAway(Map<Path, String> owners) throws IOException {
        if (!owners.isEmpty()) {
            StringBuilder list = new StringBuilder();
            owners.forEach((file, owner) -> list.append(owner + "/" + directory.relativize(file) + "\0"));
            Files.writeString(directory.resolve("owners"), list);
            sidecars.change(
                    directory.toString(),
                    "set -e; while IFS=/ read -rd '' id file; do chown -h $id \"/files/$file\"; done </files/owners");
            owners.clear();
        }
    }

    /** The containers' names in the format of {@code /etc/hosts}. */
    Path hosts() {
        return directory.resolve("hosts");
    }

    synchronized void setArguments(ProjectLayout.Instance instance, List<String> arguments) {
        arguments.forEach(argument -> copy.setArgument(instance, argument));
    }

    void requireOpen() throws IOException {
        if (closing) {
            throw new IOException("The Compose project is being removed.");
        }
    }

    boolean isClosing() {
        return closing;
    }

    void serving() {
        serving = true;
    }

    boolean isServing() {
        return serving;
    }

    void warn(String sentence) {
        told.accept("warning: " + sentence);
    }

    Engine engine() {
        return engine;
    }

    ProjectLayout layout() {
        return layout;
    }

    Subnet subnet() {
        return subnet;
    }

    SidecarImage sidecars() {
        return sidecars;
    }

    SafeCopy copy() {
        return copy;
    }

    private void onSignal() {
        boolean ignored = Waiting.until(() -> closed || !serving, SIGNAL_PATIENCE);
        try {
            close();
        } catch (IOException e) {
            System.err.println("minos: " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        closing = true;
        synchronized (this) {
            if (closed) {
                return;
            }
            try {
                remove(engine, name, directory);
            } finally {
                closed = true;
                Threads.removeHook(hook);
            }
        }
    }
}
