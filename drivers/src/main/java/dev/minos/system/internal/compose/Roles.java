package dev.minos.system.internal.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;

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

    /**
     * @param kind its product, or else its image in any version
     * @param hosts a pattern of its names and addresses
     */
    record Part(Service service, Startup startup, Product product, String kind, String hosts) {
        boolean fits(String rule) {
            return product.fits(rule, startup);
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

    /** @param images by name, as the engine describes those that it has */
    Roles(ComposeFile file, JsonNode images) {
        this.file = file;
        for (Service service : file.services()) {
            Startup startup =
                    new Startup(file, service, images.path(service.image()).at("/0/Config"));
            Product product = Product.of(startup);
            JsonNode build = service.json().path("build");
            String image =
                    build.isMissingNode() ? service.image() : build.path("context") + "" + build.path("dockerfile");
            String kind = product.row().at("/names/0").asText(image.replaceFirst("(:[^:/]*)?(@.*)?$", ""));
            List<String> hosts = Layout.names(file, service);
            hosts.addAll(service.json().findValuesAsText("ipv4_address"));
            hosts.replaceAll(Pattern::quote);
            parts.add(new Part(service, startup, product, kind, String.join("|", hosts)));
        }
        parts.forEach(part -> roles.put(part, find(part)));
    }

    public static Roles of(Engine engine, List<Path> files) throws IOException {
        ComposeFile file = ComposeFile.resolve(engine, files);
        Map<String, JsonNode> images = new HashMap<>();
        for (String image :
                file.services().stream().map(Service::image).distinct().toList()) {
            images.put(
                    image,
                    Engine.JSON.readTree(
                            engine.attempt("image", "inspect", "--", image).out()));
        }
        return new Roles(file, Engine.JSON.valueToTree(images));
    }

    private String find(Part part) {
        String name = part.service.name();
        boolean isClient = part.fits("idles") || (part.fits("runs-tools") && !isAddressed(part));
        if (any(
                        parts,
                        other -> Service.COMPLETED.equals(
                                other.service.dependencies().get(name)))
                || (part.isShipped() && isClient && !part.fits("starts-server"))) {
            return "job";
        }
        if (part.isShipped() && any(parts, other -> other.says("makes-arbiter", part))) {
            return "arbiter";
        }
        String usual = part.product.row().path("role").asText().replace("store", "");
        return part.product.shown("others", part.startup).findFirst().orElse(usual);
    }

    /** Whether it offers a port, or another server of its kind names it. */
    private boolean isAddressed(Part part) {
        return !part.service.ports().isEmpty()
                || any(
                        parts,
                        other -> other.kind.equals(part.kind) && other.fits("starts-server") && other.mentions(part));
    }

    Part part(Service service) {
        return parts.get(file.services().indexOf(service));
    }

    /** Such as {@code proxy} or {@code job}, beside these nodes; empty if unknown. */
    String role(Part part, List<Part> nodes) {
        String role = roles.getOrDefault(part, "");
        boolean isUsed = any(
                nodes,
                node -> !node.kind.equals(part.kind)
                        && (node.kind.equals("patroni")
                                || any(parts, peer -> peer.kind.equals(part.kind) && node.uses(peer))));
        return role.isEmpty() && part.product.row().has("coordinates") && isUsed ? "coordinator" : role;
    }

    /** The shipped system that fits the project, or the services that are named as its nodes; empty if there is none. */
    public String system(List<String> nodes) throws SystemFileException {
        List<Part> named = where(parts, part -> any(nodes, node -> (node + ":").startsWith(part.service.name() + ":")));
        List<Part> group = named.isEmpty() ? group(Layout.Store.UNKNOWN) : named;
        Product product = group.get(0).product;
        List<Part> related =
                where(parts, part -> group.contains(part) || (named.isEmpty() && part.product.equals(product)));
        boolean isVariant = (product.row().has("several") && size(group) > 1)
                || any(group, part -> part.fits("is-variant"))
                || (group.get(0).kind.equals("redis") && roles.containsValue(SENTINEL));
        for (Part part : related) {
            List<String> features = product.shown("unsupported", part.startup).toList();
            if (!features.isEmpty()) {
                throw file.mistake(
                        part.service.name(),
                        "uses " + features.get(0) + ", which no shipped system describes: give --system.");
            }
        }
        if (product.row().has("alone") && !isVariant && size(group) > 1) {
            throw unclear("No shipped system fits " + names(group) + " together: give --system");
        }
        return group.get(0).isShipped() ? product.texts("names").get(isVariant ? 1 : 0) : "";
    }

    /** The servers of the one store that is plainly meant. */
    List<Part> group(Layout.Store store) throws SystemFileException {
        List<Part> left = where(parts, part -> role(part, List.of()).isEmpty());
        left = prefer(left, part -> part.product.texts("names").contains(store.name()));
        left = prefer(left, part -> part.startup.shows("^@image \\Q" + store.name() + "\\E(d|db|-server)?$"));
        left = prefer(left, part -> part.startup.shows("^@port " + store.port() + "$"));
        // Without --system, a project with Minos' own nodes means those, whatever else it has.
        left = prefer(left, part -> part.kind.equals("minos"));
        left = prefer(
                left,
                part -> !part.product.equals(Product.UNKNOWN)
                        || any(
                                parts,
                                other -> other.kind.equals(part.kind)
                                        && !other.equals(part)
                                        && (other.mentions(part) || other.fits("keeps-data"))));
        left = any(left, part -> part.kind.equals("patroni")) ? where(left, p -> !p.kind.equals("postgres")) : left;
        List<Part> shipped = where(left, Part::isShipped);
        List<Part> stores = where(left, part -> role(part, shipped).isEmpty());
        List<List<Part>> groups = partition(stores, (one, other) -> one.kind.equals(other.kind));
        // A coordinator is the larger cluster in many projects that are about another store.
        List<List<Part>> clusters = where(
                groups, group -> size(group) > 1 && role(group.get(0), stores).isEmpty());
        if (groups.size() == 1
                || (clusters.size() == 1
                        && where(groups, group -> size(group) > 1).size() == 1)) {
            return (groups.size() == 1 ? groups : clusters).get(0);
        }
        List<String> choices = groups.stream().map(Roles::names).toList();
        throw unclear(
                groups.isEmpty() ? "No service starts a store" : "The store could be " + String.join(" or ", choices));
    }

    /** Those of a store's servers that the file does not show to be members of its cluster. */
    List<Part> doubtful(List<Part> group) throws SystemFileException {
        List<List<Part>> clusters = partition(group, this::areLinked);
        List<List<Part>> several = where(clusters, cluster -> size(cluster) > 1);
        if (several.size() > 1) {
            throw unclear(names(several.get(0)) + " and " + names(several.get(1)) + " are separate clusters");
        }
        return where(
                group,
                part -> part.service.name().matches(part.product.rule("suspect-name"))
                        || (clusters.size() > 1
                                && (several.isEmpty() || !several.get(0).contains(part)))
                        || (!part.fits("starts-server")
                                && !isAddressed(part)
                                && (part.isShipped() || any(group, this::isAddressed))));
    }

    /** Servers belong together by their cluster's name, if one uses the other, or through a third service. */
    private boolean areLinked(Part one, Part other) {
        List<String> name =
                one.product.values("cluster", List.of(one.startup)).distinct().toList();
        List<String> others =
                one.product.values("cluster", List.of(other.startup)).distinct().toList();
        if (!name.isEmpty() && !others.isEmpty()) {
            return name.equals(others);
        }
        return !one.isShipped()
                || one.uses(other)
                || other.uses(one)
                || any(parts, third -> one.mentions(third) && other.mentions(third))
                || any(
                        parts,
                        third -> !role(third, List.of()).isEmpty() && third.mentions(one) && third.mentions(other));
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
        List<Part> fitting = where(all, sign);
        return fitting.isEmpty() ? all : where(all, part -> any(fitting, other -> other.kind.equals(part.kind)));
    }

    static <T> List<T> where(List<T> all, Predicate<T> test) {
        return all.stream().filter(test).toList();
    }

    static <T> boolean any(List<T> all, Predicate<T> test) {
        return all.stream().anyMatch(test);
    }

    private static int size(List<Part> group) {
        return group.stream().mapToInt(part -> part.service.replicas()).sum();
    }

    private static String names(List<Part> group) {
        return String.join(",", group.stream().map(part -> part.service.name()).toList());
    }

    public SystemFileException unclear(String finding) {
        return new SystemFileException(file.file() + ": " + finding + ". Name the nodes with --compose-nodes.");
    }
}
