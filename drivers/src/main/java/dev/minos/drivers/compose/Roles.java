package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.internal.support.Commands;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What each service of a project is for, and which store the project runs. A role follows from what a service starts and
 * whom it addresses. Its name can only raise a doubt, which the running container then settles. Immutable.
 */
public final class Roles {
    static final String SENTINEL = "sentinel";

    final ComposeFile file;
    private final List<Part> parts = new ArrayList<>();
    /** Empty for a service that may be a node. */
    private final Map<Part, String> roles = new HashMap<>();

    private final Secrets secrets;

    /**
     * @param kind its product, or else its image in any version
     * @param hosts a pattern of its names and addresses
     */
    record Part(Service service, Startup startup, Product product, String kind, String hosts) {
        String name() {
            return service.name();
        }

        Set<String> cluster() {
            return Set.copyOf(product.values("cluster", List.of(startup)).toList());
        }

        boolean fits(String rule) {
            return startup.shows(product.rule(rule));
        }

        boolean isShipped() {
            return !product.equals(Product.UNKNOWN) && !product.row().has("role");
        }

        /** Whether its text fits a rule about another service. */
        boolean says(String rule, Part other) {
            return startup.shows(product.rule(rule).replace("<host>", "(?:" + other.hosts + ")"));
        }

        boolean mentions(Part other) {
            boolean isWord = other.service.name().matches(product.rule("common-word"));
            return !startup.equals(other.startup) && says(isWord ? "addresses" : "mentions", other);
        }

        boolean uses(Part other) {
            return service.dependencies().containsKey(other.service.name()) || mentions(other);
        }
    }

    /** @param ports those of each image that the engine has */
    Roles(ComposeFile file, Map<String, String> ports) {
        this.file = file;
        for (Service service : file.services()) {
            Startup startup = new Startup(file, service, ports.getOrDefault(service.image(), ""));
            Product product = Product.of(startup);
            JsonNode build = service.json().path("build");
            String recipe = build.path("context") + "" + build.path("dockerfile");
            String image = recipe.isEmpty() ? service.image().replaceFirst("(:[^:/]*)?(@.*)?$", "") : recipe;
            List<String> hosts = ProjectLayout.names(file, service);
            hosts.addAll(service.json().findValuesAsText("ipv4_address"));
            String kind = product.row().at("/names/0").asText(image);
            parts.add(new Part(service, startup, product, kind, "\\Q" + String.join("\\E|\\Q", hosts) + "\\E"));
        }
        parts.forEach(part -> roles.put(part, find(part)));
        secrets = new Secrets(parts.stream().flatMap(part -> part.startup.secrets()));
    }

    public static Roles of(Engine engine, List<Path> files) throws IOException {
        ComposeFile file = ComposeFile.resolve(engine, files);
        Map<String, String> ports = new HashMap<>();
        file.services().forEach(service -> ports.put(service.image(), ""));
        for (String image : List.copyOf(ports.keySet())) {
            Commands.Result exposed = engine.attempt("image", "inspect", "-f={{json .Config.ExposedPorts}}", image);
            ports.put(image, exposed.out());
        }
        return new Roles(file, ports);
    }

    /** Refuses a project with a service that could take over this machine, and names the option that allows it. */
    public void refusePrivileged(String option) throws SystemFileException {
        for (Service service : file.services()) {
            Optional<String> refused =
                    service.json().findValuesAsText("privileged").contains("true")
                            ? Optional.of("privileged")
                            : Stream.of("pid", "ipc")
                                    .filter(key ->
                                            service.json().path(key).asText().equals("host"))
                                    .map(key -> key + ": host")
                                    .findFirst();
            if (refused.isPresent()) {
                throw file.mistake(
                        service.name(),
                        "has '" + refused.get() + "', through which it could change this"
                                + " machine. Override that in a second --compose file, or allow it with " + option
                                + ".");
            }
        }
    }

    /** Which further files are merged. */
    public List<String> notes() {
        return List.copyOf(file.notes);
    }

    /** Text from the project or from a program that talks to it, without any service's secrets. */
    public String masked(String output) {
        return secrets.masked(output);
    }

    private String find(Part part) {
        boolean isClient = part.fits("idles") || (part.fits("runs-tools") && !isAddressed(part));
        Predicate<Service> awaits =
                one -> Service.COMPLETED.equals(one.dependencies().get(part.name()));
        if (any(file.services(), awaits) || (part.isShipped() && isClient && !part.fits("starts-server"))) {
            return "job";
        }
        String usual = part.product.row().path("role").asText().replace("store", "");
        boolean onlyRoutes = !part.fits("stores") && any(alike(part), other -> other.fits("stores"));
        String role = part.product.shown("others", part.startup).orElse(onlyRoutes ? "router" : usual);
        return part.isShipped() && any(parts, other -> other.says("makes-arbiter", part)) ? "arbiter" : role;
    }

    private List<Part> alike(Part part) {
        return where(parts, other -> other.kind.equals(part.kind));
    }

    /** Whether it offers a port, or another server of its kind names it. */
    private boolean isAddressed(Part part) {
        Predicate<Part> names = other -> other.fits("starts-server") && other.mentions(part);
        return !part.service.ports().isEmpty() || any(alike(part), names);
    }

    Part part(Service service) {
        return parts.get(file.services().indexOf(service));
    }

    /** Such as {@code proxy} or {@code job}, beside these nodes; empty if unknown. */
    String role(Part part, List<Part> nodes) {
        String role = roles.getOrDefault(part, "");
        Predicate<Part> uses = node -> node.kind.equals("patroni") || any(alike(part), node::uses);
        boolean isUsed = any(nodes, node -> !node.kind.equals(part.kind) && uses.test(node));
        return role.isEmpty() && part.product.row().has("coordinates") && isUsed ? "coordinator" : role;
    }

    /** The shipped system that fits the project, or the services that are named as its nodes; empty if there is none. */
    public String system(List<String> nodes) throws SystemFileException {
        List<Part> named = where(parts, part -> any(nodes, node -> (node + ":").startsWith(part.service.name() + ":")));
        List<Part> group = named.isEmpty() ? group(ProjectLayout.Store.UNKNOWN) : named;
        Product product = group.get(0).product;
        boolean isVariant = (product.row().has("several") && size(group) > 1)
                || any(group, part -> part.fits("is-variant"))
                || (group.get(0).kind.equals("redis") && roles.containsValue(SENTINEL));
        for (Part part : named.isEmpty() ? alike(group.get(0)) : named) {
            String feature = product.shown("unsupported", part.startup).orElse(null);
            if (feature != null) {
                throw file.mistake(part.name(), "uses " + feature + ", which needs your own file for --system.");
            }
        }
        if (product.row().has("stores") && !any(group, part -> part.fits("stores"))) {
            throw file.mistake(
                    group.get(0).name(), product.row().path("stores-nothing").asText());
        }
        if (product.row().has("alone") && !isVariant && size(group) > 1) {
            throw unclear("The servers " + names(group) + " show no cluster that a shipped system describes");
        }
        int index = any(group, part -> part.fits("is-sharded")) ? 2 : isVariant ? 1 : 0;
        return group.get(0).isShipped() ? product.texts("names").get(index) : "";
    }

    /** The servers of the one store that is plainly meant. */
    List<Part> group(ProjectLayout.Store store) throws SystemFileException {
        List<Part> left = where(parts, part -> role(part, List.of()).isEmpty());
        left = prefer(left, part -> part.product.texts("names").contains(store.name()));
        left = prefer(left, part -> part.startup.shows("^@image \\Q" + store.name() + "\\E(d|db|-server)?$"));
        left = prefer(left, part -> part.startup.shows("^@port " + store.port() + "$"));
        // Without --system, a project with Minos' own nodes means those, whatever else it has.
        left = prefer(left, part -> part.kind.equals("minos"));
        List<Part> known = prefer(left, this::keepsData);
        // Unknown servers may be the store if all that is known is a coordinator, and they are at least as many.
        boolean coordinates = known.stream().allMatch(part -> part.product.row().has("coordinates"));
        left = where(left, one -> known.contains(one) || (coordinates && size(alike(one)) >= Math.max(2, size(known))));
        left = any(left, part -> part.kind.equals("patroni")) ? where(left, p -> !p.kind.equals("postgres")) : left;
        List<Part> shipped = where(left, Part::isShipped);
        List<Part> stores = where(left, part -> role(part, shipped).isEmpty());
        List<List<Part>> groups = partition(stores, (one, other) -> one.kind.equals(other.kind));
        List<List<Part>> several = groups.size() == 1 ? groups : where(groups, group -> size(group) > 1);
        // A coordinator is the only cluster in many projects that are about another store.
        if (several.size() == 1 && role(several.get(0).get(0), stores).isEmpty()) {
            return several.get(0);
        }
        String choices = String.join(" or ", groups.stream().map(Roles::names).toList());
        throw unclear(groups.isEmpty() ? "No service starts a store" : "The store could be " + choices);
    }

    private boolean keepsData(Part part) {
        Predicate<Part> isPeer = other -> !other.equals(part) && (other.mentions(part) || other.fits("keeps-data"));
        return !part.product.equals(Product.UNKNOWN) || any(alike(part), isPeer);
    }

    /** Those of a store's servers that the file does not show to be members of its cluster. */
    List<Part> doubtful(List<Part> group) throws SystemFileException {
        List<List<Part>> several = where(partition(group, this::areLinked), cluster -> size(cluster) > 1);
        if (several.size() > 1) {
            throw unclear(names(several.get(0)) + " and " + names(several.get(1)) + " are separate clusters");
        }
        Predicate<Part> isApart = part -> group.size() > 1 && !any(several, cluster -> cluster.contains(part));
        Predicate<Part> isSuspect = part -> part.name().matches(part.product.rule("suspect-name"));
        // The only one that nothing reaches may be a template for the others.
        List<Part> hidden = where(group, part -> !isAddressed(part));
        boolean isOdd = group.size() > 2 && hidden.size() == 1;
        boolean canTell = group.get(0).isShipped() || hidden.size() < group.size();
        List<Part> unclear = where(hidden, part -> canTell && (isOdd || !part.fits("starts-server")));
        // An application that mounts the whole project shows the settings of its store, but has another image.
        List<String> images = where(group, part -> part.fits("starts-server")).stream()
                .map(part -> part.service.image())
                .toList();
        Predicate<Part> isForeign =
                part -> part.isShipped() && !images.isEmpty() && !images.contains(part.service.image());
        return where(group, isApart.or(isSuspect).or(unclear::contains).or(isForeign));
    }

    /** Servers belong together by their cluster's name, if one uses the other, or through a third service. */
    private boolean areLinked(Part one, Part other) {
        if (!one.cluster().isEmpty() && !other.cluster().isEmpty()) {
            return one.cluster().equals(other.cluster());
        }
        List<Part> helpers = where(parts, third -> !role(third, List.of()).isEmpty());
        boolean shareOne = any(parts, third -> one.mentions(third) && other.mentions(third));
        boolean areShared = any(helpers, third -> third.mentions(one) && third.mentions(other));
        return !one.isShipped() || one.uses(other) || other.uses(one) || shareOne || areShared;
    }

    private static List<List<Part>> partition(List<Part> all, BiPredicate<Part, Part> linked) {
        List<List<Part>> groups = new ArrayList<>();
        for (Part part : all) {
            List<List<Part>> joined = where(groups, group -> any(group, other -> linked.test(part, other)));
            groups.removeAll(joined);
            groups.add(where(all, each -> each.equals(part) || any(joined, group -> group.contains(each))));
        }
        return groups;
    }

    /** The kinds of which one service shows the sign; all if none does. */
    private static List<Part> prefer(List<Part> all, Predicate<Part> sign) {
        return any(all, sign) ? where(all, part -> any(all, sign.and(other -> other.kind.equals(part.kind)))) : all;
    }

    public static <T> List<T> where(List<T> all, Predicate<T> test) {
        return all.stream().filter(test).toList();
    }

    static <T> boolean any(List<T> all, Predicate<T> test) {
        return all.stream().anyMatch(test);
    }

    private static int size(List<Part> group) {
        return group.stream().mapToInt(part -> part.service.replicas()).sum();
    }

    private static String names(List<Part> group) {
        return String.join(",", group.stream().map(Part::name).toList());
    }

    public SystemFileException unclear(String finding) {
        return new SystemFileException(file.file() + ": " + finding + ". Name the nodes with --compose-nodes.");
    }
}
