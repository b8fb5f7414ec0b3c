package dev.minos.drivers.compose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.Commands;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** The user's project as Compose resolves it, with absolute paths and without inactive services. Never modified. */
public final class ComposeFile {
    private static final String MERGED = "** merged:";
    /** An extension in which Compose interpolates the variables that Minos asks for. */
    private static final String ASKED = "x-minos";

    private static final String PROFILES = "COMPOSE_PROFILES";
    private static final String FILES = "COMPOSE_FILE";

    /** "n2" before "n10". */
    private static final Comparator<String> NATURAL = Comparator.comparing(name -> Pattern.compile("\\d+")
            .matcher(name)
            .replaceAll(digits -> "0".repeat(Math.max(0, 12 - digits.group().length())) + digits.group()));

    private final Path file;
    private final Path directory;
    private final ObjectNode root;
    final List<String> notes = new ArrayList<>();
    private final List<Service> services = new ArrayList<>();

    /** @param file the first one, to which paths are relative */
    ComposeFile(Path file, ObjectNode root) throws SystemFileException {
        this.file = file;
        this.directory = file.toAbsolutePath().normalize().resolveSibling("");
        this.root = root;
        List<String> profiles = List.of(variable(PROFILES).split(",", -1));
        for (String name :
                Service.names(root.path("services")).stream().sorted(NATURAL).toList()) {
            if (!(root.path("services").get(name) instanceof ObjectNode json)) {
                throw mistake(name, "is not a mapping.");
            }
            List<String> wanted = Service.texts(json.path("profiles"));
            Service service = new Service(name, json);
            if (service.replicas() > 0
                    && (wanted.isEmpty() || profiles.contains("*") || !Collections.disjoint(wanted, profiles))) {
                normalize(json);
                refuseUnsafe(service);
                services.add(service);
            }
        }
        if (services.isEmpty()) {
            throw new SystemFileException(file + ": There is no active service. COMPOSE_PROFILES selects profiles.");
        }
    }

    /** One file stands for all that {@code docker compose up} merges with it; several are taken as by {@code -f}. */
    public static ComposeFile resolve(Engine engine, List<Path> given) throws IOException {
        Path first = given.get(0);
        List<Path> override = Stream.of("compose", "docker-compose")
                .flatMap(name -> Stream.of(name + ".override.yml", name + ".override.yaml"))
                .map(first::resolveSibling)
                .filter(file -> Files.exists(file) && first.toString().matches("(.*/)?(docker-)?compose\\.ya?ml"))
                .limit(1)
                .toList();
        List<Path> files = given.size() > 1
                ? given
                : Stream.concat(given.stream(), override.stream()).toList();
        ObjectNode root = config(engine, files, List.of());
        List<Path> listed = Stream.of(root.path(ASKED).path(FILES).asText().split(":", -1))
                .map(first::resolveSibling)
                .toList();
        boolean isListed = given.size() == 1 && has(listed, first);
        List<String> variables = new ArrayList<>();
        for (String section : List.of("secrets", "configs")) {
            root.path(section).forEach(one -> variables.addAll(Service.texts(one.path("environment"))));
        }
        if (isListed && listed.size() > 1) {
            ComposeFile project = resolve(engine, listed);
            project.notes.add(FILES + " names the files " + listed);
            return project;
        }
        List<Path> used = isListed ? given : files;
        root = isListed || !variables.isEmpty() ? config(engine, used, variables) : root;
        if (!engine.isPodmanCompose()) {
            // It has printed only the active services.
            root.withObjectProperty(ASKED).put(PROFILES, "*");
        }
        ComposeFile project = new ComposeFile(first, root);
        override.forEach(file -> project.notes.add(file + (has(used, file) ? " is merged" : " is not merged")));
        return project;
    }

    private static boolean has(List<Path> files, Path file) {
        return Roles.any(
                files,
                one -> one.toAbsolutePath()
                        .normalize()
                        .equals(file.toAbsolutePath().normalize()));
    }

    private static ObjectNode config(Engine engine, List<Path> files, List<String> variables) throws IOException {
        ObjectNode asked = Engine.JSON.createObjectNode();
        Commands.concat(variables, List.of(PROFILES, FILES)).forEach(name -> asked.put(name, "${" + name + ":-}"));
        Path question = Files.writeString(
                Files.createTempFile("minos-compose", ".yaml"), "services: {}\n" + ASKED + ": " + asked);
        List<String> command = new ArrayList<>(engine.compose());
        files.forEach(file -> command.addAll(List.of("-f", file.toAbsolutePath().toString())));
        try {
            return printed(engine, Commands.concat(command, List.of("-f", question.toString())), files.get(0));
        } finally {
            Files.delete(question);
        }
    }

    private static ObjectNode printed(Engine engine, List<String> command, Path first) throws IOException {
        Commands.Result result = Commands.run(Commands.concat(command, List.of("config")));
        String text = result.out();
        boolean lacksConfig = engine.isPodmanCompose() && result.err().contains("invalid choice: 'config'");
        if (lacksConfig) {
            // podman-compose 1.0.3 prints the project whenever it merges files.
            result = Commands.run(Commands.concat(command, List.of("--dry-run", "ps", "-q")));
            text = result.out()
                    .substring(result.out().contains(MERGED) ? result.out().indexOf(MERGED) + MERGED.length() : 0);
        }
        if (result.code() != 0) {
            throw new SystemFileException(
                    first + ": Compose rejects it: " + result.complaint().replaceFirst("^.*?(\\w+Error: )", "$1"));
        }
        try {
            JsonNode root = lacksConfig
                    ? Engine.JSON.readTree(text)
                    : Engine.JSON.valueToTree(new Load(LoadSettings.builder()
                                    .setMaxAliasesForCollections(10_000)
                                    .build())
                            .loadFromString(text));
            if (root instanceof ObjectNode project) {
                // Docker's Compose escapes its output, so that it can be read again.
                Service.rewrite(project, word -> engine.isPodmanCompose() ? word : word.replace("$$", "$"));
                return project;
            }
        } catch (JsonProcessingException | YamlEngineException e) {
            // Reported below.
        }
        throw new SystemFileException(first + ": Compose did not print a project: " + result.complaint());
    }

    private void normalize(ObjectNode json) {
        List<JsonNode> mounts = Service.elements(json.path("volumes"));
        ArrayNode normal = json.putArray("volumes");
        for (JsonNode entry : mounts) {
            ObjectNode mount = entry instanceof ObjectNode given ? given : longSyntax(entry.asText());
            if (mount.path("type").asText().equals("bind")) {
                mount.put("source", path(mount.path("source").asText()).toString());
            }
            normal.add(mount);
        }
        if (json.path("build").isTextual()) {
            json.set("build", Engine.JSON.createObjectNode().set("context", json.get("build")));
        }
        if (json.get("build") instanceof ObjectNode build
                && !build.path("context").asText().matches("(\\w+://|git@).*")) {
            build.put("context", path(build.path("context").asText(".")).toString());
        }
        if (json.has("env_file")) {
            List<JsonNode> files = Service.elements(json.get("env_file"));
            ArrayNode absolute = json.putArray("env_file");
            for (JsonNode entry : files) {
                Path path = path(entry.path("path").asText(entry.asText()));
                if (entry.path("required").asBoolean(true) || Files.exists(path)) {
                    absolute.add(path.toString());
                }
            }
        }
    }

    private static ObjectNode longSyntax(String text) {
        String[] parts = text.split(":", -1);
        ObjectNode mount = Engine.JSON.createObjectNode().put("type", "volume");
        if (parts.length == 1 || !parts[1].startsWith("/")) {
            return mount.put("target", parts[0]);
        }
        List<String> options = List.of(parts.length > 2 ? parts[2].split(",", -1) : new String[0]);
        if (parts[0].matches("[./~].*")) {
            mount.put("type", "bind");
            options.stream()
                    .filter("z"::equalsIgnoreCase)
                    .forEach(label -> mount.putObject("bind").put("selinux", label));
        }
        return mount.put("source", parts[0]).put("target", parts[1]).put("read_only", options.contains("ro"));
    }

    private void refuseUnsafe(Service service) throws SystemFileException {
        ObjectNode json = service.json();
        String remedy = " Override that in a second --compose file, or give the service a profile.";
        if (json.has("extends")) {
            throw mistake(
                    service.name(),
                    "has 'extends', which this Compose does not resolve: use docker compose, or a newer podman-compose.");
        }
        if (json.path("network_mode").asText().equals("host")) {
            throw mistake(
                    service.name(),
                    "has 'network_mode: host', so it would collide with your own project and has no address to partition by."
                            + remedy);
        }
        // Kafka only announces its further listeners, to clients outside the project.
        String used = service.settings()
                .replaceAll("(ADVERTISED_LISTENERS=[^,\\n]*),.*", json.has("extra_hosts") ? "$0" : "$1");
        Matcher host = Pattern.compile("(host|gateway)\\.(docker|containers)\\.internal")
                .matcher(used + json.path("healthcheck"));
        if (host.find()) {
            throw mistake(
                    service.name(),
                    "refers to " + host.group() + ", where it would reach your own project. Use service names."
                            + remedy);
        }
        for (String key : List.of("network_mode", "pid", "ipc", "volumes_from")) {
            if (Service.texts(json.path(key)).stream().anyMatch(text -> text.matches("(container|ns):.*"))) {
                throw mistake(service.name(), "shares '" + key + "' with a container outside the project." + remedy);
            }
        }
        for (String key : List.of("devices", "use_api_socket", "provider")) {
            if (!json.path(key).isEmpty() || json.path(key).asBoolean()) {
                throw mistake(
                        service.name(), "has '" + key + "', through which it could change this machine." + remedy);
            }
        }
        for (ObjectNode mount : service.mounts()) {
            Path source = Path.of(mount.path("source").asText(""));
            boolean special = source.toString().endsWith(".sock")
                    || (Files.exists(source) && !Files.isDirectory(source) && !Files.isRegularFile(source));
            boolean system = source.toString().matches("/|/(dev|proc|sys|run|var/run)(/.*)?")
                    && !mount.path("read_only").asBoolean();
            if (mount.path("type").asText().equals("bind")
                    && (special || system)
                    && !source.toString().matches("/dev/(null|u?random)")) {
                throw mistake(
                        service.name(), "mounts " + source + ", through which it could change this machine." + remedy);
            }
        }
    }

    /** A message that names the line of a service, if the first file has it. */
    SystemFileException mistake(String service, String sentence) {
        String location = file.toString();
        try {
            List<String> lines = Files.readAllLines(file);
            location += IntStream.range(0, lines.size())
                    .filter(i -> lines.get(i).matches("\\s+[\"']?" + Pattern.quote(service) + "[\"']?:.*"))
                    .boxed()
                    .min(Comparator.comparingInt(i -> lines.get(i).indexOf(service)))
                    .map(i -> ":" + (i + 1))
                    .orElse("");
        } catch (IOException e) {
            // The file's name is enough.
        }
        return new SystemFileException(location + ": The service '" + service + "' " + sentence);
    }

    private String variable(String name) {
        return root.path(ASKED).path(name).asText("");
    }

    /** The text of a secret or config that is not a file. */
    String content(JsonNode declared) {
        return declared.path("content")
                .asText(variable(declared.path("environment").asText("")));
    }

    Path path(String text) {
        return directory
                .resolve(text.replaceFirst("^~(?=/|$)", Matcher.quoteReplacement(System.getProperty("user.home"))))
                .normalize();
    }

    Path file() {
        return file;
    }

    /** The name under which the user runs it. */
    String projectName() {
        return root.path("name")
                .asText(String.valueOf(directory.getFileName())
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_-]", ""));
    }

    /** A top-level mapping, such as {@code volumes}. */
    JsonNode section(String key) {
        return root.path(key);
    }

    /** Sorted by name. */
    List<Service> services() {
        return List.copyOf(services);
    }
}
