package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Template;
import dev.minos.fault.Disk;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.process.ProcessGroup;
import dev.minos.fault.internal.support.Directories;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.system.internal.host.NodeOutput;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides what one node is started with, and provisions its directory. Thread-safe. */
public final class NodeLauncher implements ProcessGroup.Starter {
    private static final Duration INIT_PATIENCE = Duration.ofMinutes(2);

    private final Launch launch;
    private final Site site;
    private final Map<String, String> values;
    private final Map<String, String> nodeOptions;
    private final Map<String, String> election;
    private final Map<String, String> environment = new HashMap<>();

    private volatile boolean hasServed;
    private volatile boolean isJoining;

    /** The build of the next start, and that of the latest; null for the first build. */
    private volatile @Nullable SecondBuild next;

    private volatile @Nullable SecondBuild started;
    /** The placeholders for a start as a new member; null unless the node has been removed. */
    private volatile @Nullable Map<String, String> rejoining;

    /** Makes a process of the node that is not started yet. */
    public interface Processes {
        NodeProcess of(List<String> command, Map<String, String> environment, Consumer<NodeProcess.Exit> onExit);
    }

    /** Where a node runs. {@code disk} is null for an ordinary one. */
    public record Site(
            String node,
            boolean isFirst,
            Path home,
            Path data,
            @Nullable Disk disk,
            Processes processes,

            Runnable beforeEachStart) {}

    public NodeLauncher(Launch launch, Site site, Map<String, String> values, Map<String, String> nodeOptions)
            throws SystemFileException {
        this.launch = launch;
        this.site = site;
        this.nodeOptions = nodeOptions;
        this.election = launch.electionValues(nodeOptions);
        this.values = withElection(values);
        launch.environment().forEach((name, value) -> environment.put(name, value.fill(this.values)));
    }

    private Map<String, String> withElection(Map<String, String> own) {
        Map<String, String> all = new HashMap<>(election);
        all.putAll(own);
        return all;
    }

    /** What the placeholders stand for at the node. */
    public Map<String, String> values() {
        return values;
    }

    /** The cluster serves: every further start is a restart. */
    public void served() {
        hasServed = true;
    }

    /** @param build null for the first */
    public void startAs(@Nullable SecondBuild build) {
        next = build;
    }

    public boolean runsSecondBuild(NodeProcess node) {
        SecondBuild build = started;
        return build != null && build.runsIn(node);
    }

    /** Starts on an empty directory are those of a new member, with these placeholders. */
    public void rejoin(Map<String, String> asMember) {
        rejoining = withElection(asMember);
    }

    /** Whether the node was started as a new member and has not been ready yet. */
    public boolean isJoining() {
        return isJoining;
    }

    public void wasReady() {
        isJoining = false;
    }

    @Override
    public Map<String, NodeProcess> processes(boolean isFresh, Consumer<NodeProcess.Exit> onExit) throws IOException {
        Map<String, String> asMember = rejoining;
        // A node that was killed before it had served still has to join.
        boolean joins = asMember != null && (isFresh || isJoining || Directories.isEmpty(site.data()));
        isJoining = joins;
        started = next;
        Map<String, String> current = joins ? Objects.requireNonNull(asMember) : values;
        if (isFresh) {
            provision(current);
        }
        Map<String, NodeProcess> processes = new LinkedHashMap<>();
        processes.put("command", process(launch.stop().around(withPipefail(command(joins, current))), onExit));
        launch.processes()
                .forEach((name, words) -> processes.put(name, process(withPipefail(fill(words, current)), onExit)));
        site.beforeEachStart().run();
        return processes;
    }

    @Override
    public GracefulStop gracefulStop() {
        return launch.stop();
    }

    /**
     * Otherwise {@code store | tee log} exits with 0 when the store crashes. The variable SHELLOPTS would also reach the store's
     * own scripts, which may not expect it.
     */
    private static List<String> withPipefail(List<String> command) {
        if (!("/" + command.get(0)).endsWith("/bash")) {
            return command;
        }
        // Bash takes its long options first, and two of them have a value.
        int at = 1;
        while (at < command.size() && command.get(at).matches("--.+")) {
            at += command.get(at).matches("--(rcfile|init-file)") ? 2 : 1;
        }
        List<String> words = new ArrayList<>(command);
        words.addAll(Math.min(at, words.size()), List.of("-o", "pipefail"));
        return words;
    }

    private NodeProcess process(List<String> command, Consumer<NodeProcess.Exit> onExit) {
        SecondBuild build = started;
        Map<String, String> variables = build == null ? environment : build.environment(values);
        return site.processes()
                .of(launch.surroundings().around(command, site.home().toString()), variables, onExit);
    }

    private List<String> fill(List<Template> command, Map<String, String> current) {
        SecondBuild build = started;
        return build == null ? Template.fill(command, current) : build.command(command, current);
    }

    private List<String> command(boolean joins, Map<String, String> current) {
        Launch.Arguments arguments = launch.arguments();
        List<Template> more = site.isFirst() ? arguments.first() : arguments.others();
        if (joins) {
            more = Objects.requireNonNullElse(arguments.rejoin(), arguments.others());
        } else if (hasServed) {
            more = Objects.requireNonNullElse(arguments.again(), more);
        }
        List<Template> templates = new ArrayList<>(launch.command());
        templates.addAll(more);
        // A port of that name takes precedence.
        int place = current.containsKey("options") ? -1 : templates.indexOf(Launch.OPTIONS);
        if (place >= 0) {
            templates.removeIf(Launch.OPTIONS::equals);
        }
        List<String> words = new ArrayList<>(fill(templates, current));
        List<Template> before = place < 0 ? templates : templates.subList(0, place);
        words.addAll(Template.fill(before, current).size(), options(current));
        return words;
    }

    private List<String> options(Map<String, String> current) {
        List<String> words = new ArrayList<>();
        nodeOptions.forEach((name, value) -> {
            Map<String, String> withValue = new HashMap<>(current);
            withValue.put("value", value);
            words.addAll(Template.fill(launch.arguments().options().getOrDefault(name, List.of()), withValue));
        });
        return words;
    }

    private void provision(Map<String, String> current) throws IOException {
        Launch.Provision provision = launch.provision();
        for (ConfigFile file : provision.files()) {
            Path path = site.home().resolve(file.name());
            String text = file.fill(current);
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, text);
        }
        if (!provision.init().isEmpty()) {
            init(fill(provision.init(), current));
        }
        Disk disk = site.disk();
        if (disk != null && !(provision.files().isEmpty() && provision.init().isEmpty())) {
            // A power failure must not take away the installation.
            disk.sync();
        }
    }

    private void init(List<String> command) throws IOException {
        String what = launch.provision().initLocation() + ": 'init' of node " + site.node();
        try (NodeProcess process = process(command, exit -> {})) {
            process.start();
            if (!Waiting.until(() -> !process.isAlive(), INIT_PATIENCE)) {
                throw new IOException(what
                        + (Thread.currentThread().isInterrupted()
                                ? " was interrupted."
                                : " did not exit within 2 minutes; a server belongs in 'command' or 'processes'."));
            }
            int code = process.exitCode().orElse(-1);
            if (code != 0) {
                throw new IOException(
                        what + " failed (exit code " + code + "): " + new NodeOutput(site.home()).lastWords(3));
            }
        }
    }
}
