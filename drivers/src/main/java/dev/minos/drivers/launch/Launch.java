package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Template;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.system.Port;
import dev.minos.system.internal.spi.SystemFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a node is started.
 *
 * @param nodes the size of every cluster; 0 if the scenario decides
 * @param requires a command that succeeds if the store is installed; empty if finding the program is enough
 * @param location the file and line of {@code command}
 * @param processes the commands of a node beside {@code command}, by name
 */
public record Launch(
        int nodes,
        Surroundings surroundings,
        List<String> requires,
        boolean needsNamespaces,
        List<Port> ports,
        List<Template> command,
        String location,
        Arguments arguments,
        Map<String, List<Template>> processes,
        Map<String, Template> environment,
        Provision provision,
        Peers peers,
        ElectionTimeout election,
        Upgrade upgrade,
        GracefulStop stop) {
    public Launch {
        requires = List.copyOf(requires);
        ports = List.copyOf(ports);
        command = List.copyOf(command);
        processes = Collections.unmodifiableMap(new LinkedHashMap<>(processes));
        environment = Map.copyOf(environment);
    }

    /** The word of the command that stands for the arguments of the node options. Without it, they come last. */
    public static final Template OPTIONS = new Template("{options}");

    /**
     * What is appended to the command.
     *
     * @param first for the first node, before there is a cluster
     * @param others for every other node
     * @param again for a node that restarts, in place of those; null for the same
     * @param rejoin for a node that becomes a member again on an empty directory; null for the same as {@code others}
     * @param options for a node option of a scenario, with {@code {value}} in them
     */
    public record Arguments(
            List<Template> first,
            List<Template> others,
            @Nullable List<Template> again,
            @Nullable List<Template> rejoin,
            Map<String, List<Template>> options) {}

    /**
     * What a node gets before its first start, and again after a wipe.
     *
     * @param init empty for none
     * @param initLocation the file and line of {@code init}
     */
    public record Provision(List<ConfigFile> files, List<Template> init, String initLocation) {}

    /**
     * How a list of members is written: each member, and what stands between two.
     *
     * @param areArguments whether each template gives an argument of its own where the list is a whole argument
     */
    public record Peers(List<Template> each, String separator, boolean areArguments) {
        public static final List<String> NAMES = List.of("peers", "other-peers");

        /** Adds both lists to the values of a node; {@code at} gives the placeholders of each member. */
        public void addTo(
                Map<String, String> values,
                String node,
                List<String> members,
                Function<String, Map<String, String>> at) {
            for (String name : NAMES) {
                List<String> words = members.stream()
                        .filter(peer -> name.equals("peers") || !peer.equals(node))
                        .flatMap(peer -> Template.fill(each, at.apply(peer)).stream())
                        .toList();
                if (values.putIfAbsent(name, String.join(separator, words)) == null && areArguments) {
                    Template.putArguments(values, name, words);
                }
            }
        }
    }

    /** The keys under {@code upgrade}, and its file and line. A text that the file does not give is empty. */
    public record Upgrade(String to, String replaces, boolean allowsDowngrade, String location) {}

    /** The programs that a node runs, the store's own first, as far as they are known without a node. */
    public List<String> programs() {
        Stream<String> others = programsOf(Stream.concat(Stream.of(provision.init()), processes.values().stream()));
        return Stream.concat(Stream.of(surroundings.program()), others)
                .distinct()
                .toList();
    }

    static Stream<String> programsOf(Stream<List<Template>> commands) {
        return commands.filter(words -> !words.isEmpty())
                .map(words -> words.get(0))
                .filter(program -> program.names().stream().allMatch("here"::equals))
                .map(program -> program.fill(Map.of("here", Placeholders.HERE)));
    }

    /** Whether any template takes the election timeout in a converted form. */
    public boolean convertsElectionTimeout() {
        Set<String> names = new HashSet<>(election.names());
        ports.forEach(port -> names.remove(port.name()));
        return !Collections.disjoint(names, placeholders());
    }

    /** The forms of the election timeout under a scenario's node options. */
    public Map<String, String> electionValues(Map<String, String> nodeOptions) throws SystemFileException {
        try {
            return convertsElectionTimeout() ? election.values(nodeOptions.get(ElectionTimeout.KEY)) : Map.of();
        } catch (IllegalArgumentException e) {
            throw new SystemFileException(
                    location + " cannot take the node option '" + ElectionTimeout.KEY + "': " + e.getMessage());
        }
    }

    /** Whether any template can tell a node the number of this port. */
    public boolean mentions(Port port) {
        return placeholders().stream().anyMatch(name -> name.contains(port.name()));
    }

    /** All of its templates, each beginning on a new line. */
    public String text() {
        return String.join("\n", templates().map(Template::text).toList());
    }

    /** The placeholders that any of its templates uses. */
    Set<String> placeholders() {
        return Template.names(templates());
    }

    private Stream<Template> templates() {
        List<Template> templates = new ArrayList<>(command);
        templates.addAll(environment.values());
        templates.addAll(arguments.first());
        templates.addAll(arguments.others());
        Stream.ofNullable(arguments.again()).forEach(templates::addAll);
        Stream.ofNullable(arguments.rejoin()).forEach(templates::addAll);
        arguments.options().values().forEach(templates::addAll);
        processes.values().forEach(templates::addAll);
        provision.files().forEach(file -> templates.addAll(file.templates()));
        templates.addAll(provision.init());
        templates.addAll(peers.each());
        return templates.stream();
    }
}
