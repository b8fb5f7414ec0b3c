package dev.minos.system.internal.compose;

import dev.minos.fault.internal.kind.Services;
import dev.minos.system.internal.spi.SystemFileException;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which containers of a project are the store's nodes, and where they listen. Immutable. */
public final class Layout {
    /** Words in the names of services that use the store's image for something else. */
    private static final Pattern AUXILIARY = Pattern.compile(
            "(?i)(.*[^a-z])?(init|initdb|setup|bootstrap|seed|migrate|client|cli|ctl|tools?|proxy|gateway|exporter|backup|bench|tests?)([^a-z].*)?");

    private static final String OTHER = Services.PREFIX;

    private final ComposeFile file;
    private final Store store;
    private final List<Instance> instances = new ArrayList<>();
    private final Map<String, Integer> givenPorts = new HashMap<>();

    /**
     * What is known of the store.
     *
     * @param ports the usual number of each port by name, the client port first; may be empty
     * @param nodes {@code SERVICE} or {@code SERVICE:PORT}; empty to find them
     */
    public record Store(String name, Map<String, Integer> ports, List<String> nodes) {}

    /**
     * One container.
     *
     * @param id {@code n1} for a node, {@code service.NAME} otherwise
     * @param name the service's name, with the number if it has several replicas
     */
    record Instance(String id, String name, Service service, int number) {
        boolean isNode() {
            return !id.startsWith(OTHER);
        }

        /** In place of the engine's random one, which Minos could not recognise when a node announces it. */
        String defaultHostName() {
            return "minos-" + id.replaceAll("[._]", "-");
        }
    }

    public Layout(ComposeFile file, Store store) throws SystemFileException {
        this.file = file;
        this.store = store;
        List<Service> nodes = store.nodes().isEmpty() ? find() : named();
        Stream.concat(nodes.stream(), file.services().stream()).distinct().forEach(service -> {
            for (int number = 1; number <= service.replicas(); number++) {
                String name = service.name() + (service.replicas() > 1 ? "-" + number : "");
                String id = nodes.contains(service) ? "n" + (instances.size() + 1) : OTHER + name;
                instances.add(new Instance(id, name, service, number));
            }
        });
        for (Instance instance : instances) {
            if (instance.isNode() && !owner(instance).service().hasAddress()) {
                throw file.mistake(instance.service().name(), "is a node, but has no network.");
            }
            if (instance.isNode()
                    && nodes().stream()
                            .anyMatch(other -> !other.equals(instance.id())
                                    && owner(instance(other)).equals(owner(instance)))) {
                throw file.mistake(
                        instance.service().name(),
                        "shares its network with another node, so they cannot be partitioned.");
            }
            if (instance.isNode() && clientPort(instance.id()) == 0) {
                throw file.mistake(
                        instance.service().name(),
                        "has no known client port: use --compose-nodes "
                                + instance.service().name() + ":PORT,...");
            }
        }
    }

    private List<Service> named() throws SystemFileException {
        List<String> names = file.services().stream().map(Service::name).toList();
        List<Service> nodes = new ArrayList<>();
        for (String entry : store.nodes()) {
            String name = entry.replaceFirst(":([1-5]?\\d{1,4}|6[0-4]\\d{3})$", "");
            if (!names.contains(name)) {
                throw new SystemFileException(
                        file.file() + ": There is no active service '" + name + "'." + Suggestion.of(name, names));
            }
            if (!name.equals(entry)) {
                givenPorts.put(name, Integer.parseInt(entry.substring(name.length() + 1)));
            }
            nodes.add(file.services().get(names.indexOf(name)));
        }
        return nodes;
    }

    /** The services of the image that looks most like the store: by its port, by its name, and then by their number. */
    private List<Service> find() throws SystemFileException {
        List<Service> lasting = file.services().stream()
                .filter(service -> !isAuxiliary(service))
                .toList();
        Map<String, List<Service>> byImage = new LinkedHashMap<>();
        for (Service service : lasting.isEmpty() ? file.services() : lasting) {
            // Versions may differ, as in an upgrade.
            String image = service.json().has("build")
                    ? service.json().get("build").path("context")
                            + service.json().get("build").path("dockerfile").asText()
                    : service.image().replaceFirst("(:[^:/]*)?(@.*)?$", "");
            byImage.computeIfAbsent(image, any -> new ArrayList<>()).add(service);
        }
        List<List<Service>> ranked = byImage.values().stream()
                .map(this::alike)
                .sorted(Comparator.comparingInt(this::score).reversed())
                .toList();
        if (ranked.size() > 1 && score(ranked.get(0)) == score(ranked.get(1))) {
            throw new SystemFileException(file.file() + ": It is not clear which of "
                    + file.services().stream().map(Service::name).collect(Collectors.joining(", "))
                    + " are the nodes: name them with --compose-nodes.");
        }
        return ranked.get(0);
    }

    private int score(List<Service> group) {
        boolean byName = group.stream().anyMatch(service -> service.runs(store.name()));
        return (byName ? 2000 : 0)
                + (group.stream().anyMatch(this::listens) ? 1000 : 0)
                + group.stream().mapToInt(Service::replicas).sum();
    }

    private boolean listens(Service service) {
        return service.ports().containsKey(usualPort());
    }

    private boolean isAuxiliary(Service service) {
        return AUXILIARY.matcher(service.name()).matches()
                || !companionPort(service).isEmpty()
                || file.services().stream()
                        .anyMatch(other ->
                                Service.COMPLETED.equals(other.dependencies().get(service.name())));
    }

    /** The port that a service provides apart from the nodes, as a Sentinel does; empty if none. */
    private String companionPort(Service service) {
        return store.ports().keySet().stream()
                .skip(1)
                .filter(port -> port.equals("sentinel")
                        && (service.name().contains(port)
                                || service.commandLine().matches("(?s).*(redis|valkey|-)-sentinel\\b.*")))
                .filter(port ->
                        !service.commandLine().matches("(?s).*-server\\b.*(&|;|\\n).*(redis|valkey|-)-sentinel\\b.*"))
                .findFirst()
                .orElse("");
    }

    /** Without a service that runs another program than most, and that none of them refers to. */
    private List<Service> alike(List<Service> group) {
        return group.stream()
                .filter(service -> {
                    long same = group.stream()
                            .filter(other -> other.program().equals(service.program()))
                            .mapToInt(Service::replicas)
                            .sum();
                    long all = group.stream().mapToInt(Service::replicas).sum();
                    boolean isOdd = 2 * same < all
                            && group.stream().map(Service::program).distinct().count() < all;
                    return !isOdd
                            || listens(service)
                            || group.stream()
                                    .anyMatch(other -> !other.name().equals(service.name())
                                            && names(service).stream().anyMatch(other::mentions));
                })
                .toList();
    }

    private int usualPort() {
        return store.ports().values().stream().findFirst().orElse(0);
    }

    /** The usual port, unless the service plainly uses another one. */
    public int clientPort(String node) {
        Service service = instance(node).service();
        Map<Integer, Integer> ports = owner(instance(node)).service().ports();
        int usual = usualPort();
        Matcher option = Pattern.compile(
                        "(?i)(?:listen.client.urls|--http|-http-addr|--port)[= ](?:\\S*:)?(\\d{2,5})\\b")
                .matcher(service.settings());
        int plain = option.find() ? Integer.parseInt(option.group(1)) : 0;
        if (givenPorts.containsKey(service.name())) {
            return givenPorts.get(service.name());
        }
        if (ports.containsKey(usual) || plain != 0 || service.mentions(Integer.toString(usual))) {
            return plain == 0 || ports.containsKey(usual) ? usual : plain;
        }
        return ports.keySet().stream()
                .filter(port -> usual == 0 || ports.getOrDefault(port, 0) == usual || service.mentions(port.toString()))
                .filter(port -> !store.ports().containsValue(port))
                .findFirst()
                .orElse(usual);
    }

    /** The number of a named port other than the client port; 0 if unknown. */
    int port(String name) {
        return store.ports().getOrDefault(name, 0);
    }

    /** The services that provide a port apart from the nodes. The k-th belongs to the k-th node in a partition. */
    List<Instance> companions() {
        return instances.stream()
                .filter(instance ->
                        !instance.isNode() && !companionPort(instance.service()).isEmpty())
                .toList();
    }

    public boolean hasCompanions() {
        return !companions().isEmpty();
    }

    /** Whether the image or program of a node has the store's name. */
    public boolean runsTheStore() {
        return nodes().stream().anyMatch(node -> instance(node).service().runs(store.name()));
    }

    /** The container that provides a node's port. */
    Instance provider(String node, String port) {
        List<Instance> providers = companions().stream()
                .filter(one -> companionPort(one.service()).equals(port))
                .toList();
        return providers.isEmpty() ? instance(node) : providers.get(nodes().indexOf(node) % providers.size());
    }

    /** The container that has the address of this one. */
    Instance owner(Instance instance) {
        return instances.stream()
                .filter(other ->
                        other.service().name().equals(instance.service().networkOwner()))
                .findFirst()
                .orElse(instance);
    }

    /** The host names that the file gives a service, the most specific first. */
    private List<String> names(Service service) {
        List<String> names = new ArrayList<>();
        service.json().path("networks").forEach(network -> names.addAll(Service.texts(network.path("aliases"))));
        Stream.of("hostname", "container_name")
                .forEach(key -> names.addAll(Service.texts(service.json().path(key))));
        if (service.json().hasNonNull("hostname") && service.json().hasNonNull("domainname")) {
            names.add(
                    0,
                    service.json().get("hostname").asText() + "."
                            + service.json().get("domainname").asText());
        }
        names.add(service.name());
        file.services().stream()
                .flatMap(other -> Service.texts(other.json().path("links")).stream())
                .filter(link -> link.startsWith(service.name() + ":"))
                .forEach(link -> names.add(link.substring(service.name().length() + 1)));
        return names;
    }

    /** Every name by which the user's own containers would reach this one. */
    List<String> aliases(Instance instance) {
        Stream<String> generated = Stream.of("-", "_")
                .map(glue ->
                        String.join(glue, file.projectName(), instance.service().name(), "" + instance.number()));
        return Stream.of(generated, names(instance.service()).stream(), Stream.of(instance.defaultHostName()))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    /** The containers, nodes first. */
    List<Instance> instances() {
        return List.copyOf(instances);
    }

    Instance instance(String id) {
        return instances.stream()
                .filter(instance -> instance.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no " + id + " in " + file.file()));
    }

    ComposeFile file() {
        return file;
    }

    public List<String> nodes() {
        return instances.stream().filter(Instance::isNode).map(Instance::id).toList();
    }

    /** The containers that are no nodes. */
    public List<String> others() {
        return instances.stream()
                .filter(instance -> !instance.isNode())
                .map(Instance::id)
                .toList();
    }

    /** The name of a node's service. */
    public String service(String node) {
        return instance(node).service().name();
    }

    @Override
    public String toString() {
        return nodes().stream()
                        .map(node -> node + " is " + instance(node).name() + ":" + clientPort(node))
                        .collect(Collectors.joining(", "))
                + (others().isEmpty() ? "" : "; beside them " + String.join(", ", others()));
    }
}
