package dev.minos.drivers.compose;

import dev.minos.drivers.compose.Roles.Part;
import dev.minos.fault.internal.language.Services;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.SystemFileException;
import dev.minos.yaml.internal.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which containers of a project are the store's nodes, and where they listen. Immutable. */
public final class ProjectLayout {
    private static final String PORT = "(?:[^,]*:)?([1-9]\\d{1,4})(?:[,/].*)?";
    private static final String OTHER = Services.PREFIX;

    private final ComposeFile file;
    public final Roles roles;
    private final Store store;
    private final List<Part> nodes;
    private final List<Instance> instances = new ArrayList<>();
    /** Of ports, since clients ask for them with every request. */
    private final Map<String, Integer> numbers = new ConcurrentHashMap<>();

    /**
     * What is known of the store.
     *
     * @param ports the usual number of each port by name, the client port first; may be empty
     * @param nodes {@code SERVICE} or {@code SERVICE:PORT}; empty to find them
     */
    public record Store(String name, Map<String, Integer> ports, List<String> nodes, Secrets secrets) {
        public static final Store UNKNOWN = new Store("", Map.of(), List.of());

        public Store(String name, Map<String, Integer> ports, List<String> nodes) {
            this(name, ports, nodes, Secrets.NONE);
        }

        public Store withNodes(List<String> given) {
            return new Store(name, ports, given, secrets);
        }

        int port() {
            return ports.values().stream().findFirst().orElse(0);
        }
    }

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

    public ProjectLayout(Roles roles, Store store) throws SystemFileException {
        this.file = roles.file;
        this.roles = roles;
        this.store = store;
        this.nodes = store.nodes().isEmpty() ? roles.group(store) : named();
        List<Service> first = nodes.stream().map(Part::service).toList();
        Stream.concat(first.stream(), file.services().stream()).distinct().forEach(service -> {
            for (int number = 1; number <= service.replicas(); number++) {
                String name = service.name() + (service.replicas() > 1 ? "-" + number : "");
                String id = first.contains(service) ? "n" + (instances.size() + 1) : OTHER + name;
                instances.add(new Instance(id, name, service, number));
            }
        });
        for (String node : nodes()) {
            String name = service(node);
            Instance owner = owner(instance(node));
            if (!owner.service().hasAddress()) {
                throw file.mistake(name, "is a node, but has no network.");
            }
            if (Roles.any(nodes(), other -> !other.equals(node) && owner.equals(owner(instance(other))))) {
                throw file.mistake(name, "shares its network with another node, so they cannot be partitioned.");
            }
            if (clientPort(node) == 0) {
                throw file.mistake(name, "has no known client port: use --compose-nodes " + name + ":PORT,...");
            }
        }
    }

    /** Returns a text without the secrets of the project and of the system file. */
    public String masked(String text) {
        return store.secrets().masked(roles.masked(text));
    }

    private List<Part> named() throws SystemFileException {
        List<String> names = file.services().stream().map(Service::name).toList();
        List<Part> named = new ArrayList<>();
        for (String entry : store.nodes()) {
            String name = entry.replaceFirst(":([1-5]?\\d{1,4}|6[0-4]\\d{3})$", "");
            if (!names.contains(name)) {
                throw new SystemFileException(
                        file.file() + ": There is no active service '" + name + "'." + Suggestion.of(name, names));
            }
            if (!name.equals(entry)) {
                numbers.put(name, Integer.parseInt(entry.substring(name.length() + 1)));
            }
            named.add(roles.part(file.services().get(names.indexOf(name))));
        }
        return named;
    }

    /** The nodes that the file does not show to be members of the cluster, as {@link #entries} names them. */
    public List<String> doubtful() throws SystemFileException {
        List<Part> doubtful = store.nodes().isEmpty() ? roles.doubtful(nodes) : List.of();
        return entries(Roles.where(nodes(), node -> doubtful.contains(part(node))));
    }

    private Part part(String id) {
        return roles.part(instance(id).service());
    }

    /** What its settings say, or else the usual port unless it plainly offers another. */
    public int clientPort(String node) {
        return numbers.computeIfAbsent(service(node), name -> {
            int usual = store.port();
            Part owner = part(owner(instance(node)).id());
            Service service = owner.service();
            Map<Integer, Integer> ports = service.ports();
            boolean isMoved = !owner.isShipped() && !service.mentions("" + usual);
            Stream<Integer> offered = owner.startup().values("^@port").map(Integer::valueOf);
            offered = offered.filter(port ->
                    usual == 0 || ports.getOrDefault(port, 0) == usual || (isMoved && service.mentions("" + port)));
            return Stream.concat(setPorts(node, "client"), ports.containsKey(usual) ? Stream.empty() : offered)
                    .filter(port -> port == usual || !store.ports().containsValue(port))
                    .findFirst()
                    .orElse(usual);
        });
    }

    /** The numbers that a container's settings give a port; those that it also offers come first. */
    private Stream<Integer> setPorts(String id, String name) {
        Stream<String> values = part(id).product().values("ports/" + name, List.of(part(id).startup()));
        return values.filter(value -> value.matches(PORT))
                .map(value -> Integer.valueOf(value.replaceFirst(PORT, "$1")))
                .sorted(Comparator.comparing(port -> !part(id).service().ports().containsKey(port)));
    }

    /** The credentials for a port, as the usual images of a system take them. A primary's count before its replicas'. */
    public Map<String, String> login(String system, String port) {
        Instance provider = provider("n1", port);
        Stream<Part> primaryFirst = nodes.stream().sorted(Comparator.comparing(part -> Roles.any(nodes, part::uses)));
        return provider.isNode()
                ? Product.named(system).login(primaryFirst.map(Part::startup).toList())
                : Product.named(port).login(List.of(part(provider.id()).startup()));
    }

    /** A store's traits without the promises that this project's settings give up, each of which is told. */
    public StoreTraits restricted(StoreTraits declared, Consumer<String> told) {
        Set<Hazard> survives = new HashSet<>(declared.stated().survives());
        shown("volatile").ifPresent(why -> {
            survives.retainAll(Set.of(Hazard.FAILOVER));
            told.accept("writes need not survive a crash, because " + why + " (--hold-to crash tests that)");
        });
        int size = nodes().size();
        boolean isSmall = size > 1 && size <= 2 * declared.promises().tolerates();
        boolean lacksSentinels = !companions().isEmpty() && companions().size() < size;
        Optional<String> needsAll = isSmall || lacksSentinels
                ? Optional.of("the project has too few " + (isSmall ? "nodes" : "Sentinels"))
                : shown("fragile").filter(why -> size > 1);
        needsAll.ifPresent(why -> told.accept(
                "the store need only serve with all nodes, because " + why + " (--hold-to majority tests more)"));
        int tolerates = needsAll.isPresent() ? 0 : declared.stated().tolerates();
        return declared.with(new Promises(declared.stated().failsOver(), tolerates, survives));
    }

    private Optional<String> shown(String key) {
        return nodes.stream()
                .flatMap(node -> Stream.of(node.product(), Product.UNKNOWN)
                        .flatMap(product -> product.shown(key, node.startup()).stream())
                        .map(why -> node.name() + " " + why))
                .findFirst();
    }

    /** What a container beside the nodes is, such as {@code coordinator}, {@code proxy} or {@code job}; empty if unknown. */
    public String role(String id) {
        return roles.role(part(id), nodes);
    }

    /** The number of a node's named port other than the client port; 0 if unknown. */
    int port(String node, String name) {
        int usual = store.ports().getOrDefault(name, 0);
        return numbers.computeIfAbsent(
                node + " " + name,
                any -> setPorts(provider(node, name).id(), name).findFirst().orElse(usual));
    }

    /** The services that provide a port apart from the nodes. The k-th belongs to the k-th node in a partition. */
    List<Instance> companions() {
        List<Instance> sentinels = Roles.where(instances, one -> role(one.id()).equals(Roles.SENTINEL));
        return store.ports().containsKey(Roles.SENTINEL) ? Roles.where(sentinels, one -> !one.isNode()) : List.of();
    }

    /** The container that provides a node's port. */
    Instance provider(String node, String port) {
        List<Instance> providers = port.equals(Roles.SENTINEL) ? companions() : List.of();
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
    static List<String> names(ComposeFile file, Service service) {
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
        return Stream.of(generated, names(file, instance.service()).stream(), Stream.of(instance.defaultHostName()))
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
        return Roles.where(instances.stream().map(Instance::id).toList(), id -> id.startsWith(OTHER));
    }

    /** Whether the container has links of its own, and does not share the network of another one. */
    public boolean hasAddress(String id) {
        return instance(id).service().hasAddress();
    }

    /** The name of a node's service. */
    public String service(String node) {
        return instance(node).service().name();
    }

    /** These nodes as {@code --compose-nodes} would name them. */
    public List<String> entries(List<String> ids) {
        Stream<String> entries = ids.stream().map(node -> service(node) + ":" + clientPort(node));
        return entries.distinct().toList();
    }

    @Override
    public String toString() {
        Stream<String> chosen =
                nodes().stream().map(id -> id + " is " + instance(id).name() + ":" + clientPort(id));
        Stream<String> rest = others().stream().map(id -> (id + " (" + role(id) + ")").replace(" ()", ""));
        return chosen.collect(Collectors.joining(", "))
                + (others().isEmpty() ? "" : rest.collect(Collectors.joining(", ", "; beside them ", "")));
    }
}
