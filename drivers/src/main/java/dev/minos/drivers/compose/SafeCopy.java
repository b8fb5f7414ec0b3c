package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Compose file that Minos runs: one service for each container, which shares no name, port, network or writable
 * storage with the user's project. One thread at a time uses it.
 */
final class SafeCopy {
    private final ProjectLayout layout;
    private final String project;
    private final Path directory;
    private final Subnet subnet;
    private final HostFiles hostFiles;
    private final ObjectNode root = Engine.JSON.createObjectNode();
    private final Set<String> notes = new LinkedHashSet<>();

    SafeCopy(ProjectLayout layout, String project, Path directory, Subnet subnet) throws IOException {
        this.layout = layout;
        this.project = project;
        this.directory = directory;
        this.subnet = subnet;
        notes.addAll(ServiceKeys.review(layout.file()));
        this.hostFiles = new HostFiles(layout, directory, subnet.hasMoved() ? subnet::rewrite : null);
        notes.addAll(hostFiles.notes());
        if (subnet.hasMoved()) {
            notes.add("fixed addresses are moved to " + subnet + ", also in commands, variables and mounted files");
        }
        if (layout.file().section("networks").size() > 1) {
            notes.add("the networks "
                    + String.join(", ", Service.names(layout.file().section("networks"))) + " are merged into one");
        }
        root.putObject("x-podman").put("in_pod", false);
        root.putObject("networks").putObject("default").put("name", project).put("external", true);
        root.putObject("volumes");
        for (ProjectLayout.Instance instance : layout.instances()) {
            root.withObjectProperty("services").set(instance.name(), service(instance));
        }
    }

    private ObjectNode service(ProjectLayout.Instance instance) throws IOException {
        ObjectNode json = instance.service().json().deepCopy().remove(ServiceKeys.REMOVED);
        json.put("container_name", container(instance));
        if (json.get("deploy") instanceof ObjectNode deploy) {
            deploy.retain("resources");
        }
        if (json.get("build") instanceof ObjectNode build) {
            build.remove(List.of("tags", "cache_to"));
            json.putIfAbsent("image", TextNode.valueOf(("localhost/" + container(instance)).toLowerCase(Locale.ROOT)));
        }
        ProjectLayout.Instance owner = layout.owner(instance);
        if (!owner.equals(instance)) {
            json.put("network_mode", "container:" + container(owner))
                    .putArray("depends_on")
                    .add(owner.name());
        } else if (!instance.service().hasAddress()) {
            json.put("network_mode", "none");
        } else if (!json.has("uts")) {
            json.putIfAbsent("hostname", TextNode.valueOf(instance.defaultHostName()));
        }
        // Pulling or building again would move the user's tag.
        if (json.has("build") && !instance.service().json().has("image")) {
            json.put("pull_policy", "never");
        } else if (!json.path("pull_policy").asText().equals("never")) {
            json.remove("pull_policy");
        }
        for (ObjectNode mount : new Service(instance.name(), json).mounts()) {
            replace(mount);
        }
        if (subnet.hasMoved() && json.get("env_file") instanceof ArrayNode files) {
            for (int i = 0; i < files.size(); i++) {
                String text =
                        subnet.rewrite(Files.readString(Path.of(files.get(i).asText())));
                files.set(
                        i,
                        Files.writeString(directory.resolve(instance.id() + "-" + i + ".env"), text)
                                .toString());
            }
        }
        mountFiles(json, "configs", "/");
        mountFiles(json, "secrets", "/run/secrets/");
        return json;
    }

    String container(ProjectLayout.Instance instance) {
        return project + "-" + instance.name();
    }

    private void replace(ObjectNode mount) throws IOException {
        String source = mount.path("source").asText("");
        String type = mount.path("type").asText();
        if (type.equals("bind")) {
            Path original = Path.of(source);
            Path standIn = hostFiles.standIn(original);
            mount.put("source", standIn.toString());
            // A private SELinux label would lock the user's own containers out.
            if (mount.get("bind") instanceof ObjectNode bind && bind.has("selinux") && standIn.equals(original)) {
                bind.put("selinux", "z");
            }
        } else if (type.equals("volume") && !source.isEmpty()) {
            JsonNode declared = layout.file().section("volumes").path(source);
            boolean external = declared.path("external").asBoolean()
                    || declared.path("external").isObject();
            ObjectNode volume = root.withObjectProperty("volumes").putObject(source);
            if (external
                    && layout.file().services().stream()
                            .flatMap(service -> service.mounts().stream())
                            .allMatch(other -> !other.path("source").asText().equals(source)
                                    || other.path("read_only").asBoolean())) {
                volume.put("external", true)
                        .put(
                                "name",
                                declared.path("name")
                                        .asText(declared.at("/external/name").asText(source)));
            } else {
                volume.put("name", volume(source));
                if (external
                        || declared.has("driver_opts")
                        || !declared.path("driver").asText("local").equals("local")) {
                    notes.add("the volume " + source + " is replaced by an empty one");
                }
            }
        }
    }

    String volume(String key) {
        return project + "_" + key;
    }

    /** As read-only mounts: Compose adds some of them only when it starts a container itself. */
    private void mountFiles(ObjectNode json, String section, String home) throws IOException {
        List<JsonNode> uses = Service.elements(json.path(section));
        json.remove(section);
        for (JsonNode use : uses) {
            String key = use.path("source").asText(use.asText());
            JsonNode declared = layout.file().section(section).path(key);
            Path file = declared.has("file")
                    ? layout.file().path(declared.get("file").asText())
                    : null;
            if (file == null && !declared.has("content") && !declared.has("environment")) {
                json.withArrayProperty(section).add(use);
                continue;
            }
            if (file != null && !Files.exists(file)) {
                throw new SystemFileException(
                        layout.file().file() + ": There is no file " + file + ", which '" + section + "' names.");
            }
            if (file == null || (subnet.hasMoved() && section.equals("configs") && Files.isRegularFile(file))) {
                String text =
                        file != null ? Files.readString(file) : layout.file().content(declared);
                Path written = Files.writeString(Files.createTempFile(directory, section, ""), subnet.rewrite(text));
                if (file == null) {
                    setAccess(written, use);
                } else {
                    hostFiles.imitate(file, written);
                }
                file = written;
            }
            json.withArrayProperty("volumes")
                    .addObject()
                    .put("type", "bind")
                    .put("source", file.toString())
                    .put("read_only", true)
                    .put(
                            "target",
                            Path.of(home)
                                    .resolve(use.path("target").asText(key))
                                    .toString());
        }
        // External ones, and those of builds.
        for (String key : Service.names(layout.file().section(section))) {
            JsonNode declared = layout.file().section(section).get(key).deepCopy();
            if (declared instanceof ObjectNode object && object.has("file")) {
                object.put(
                        "file", layout.file().path(object.get("file").asText()).toString());
            }
            root.withObjectProperty(section).set(key, declared);
        }
    }

    /** As Compose does for content that it supplies; a mounted file keeps its own mode and owner. */
    private void setAccess(Path file, JsonNode use) throws IOException {
        JsonNode mode = use.path("mode");
        String octal = mode.isNumber() ? Integer.toOctalString(mode.asInt()) : mode.asText("444");
        String owner = use.path("uid").asText("0") + ":" + use.path("gid").asText("0");
        if (!octal.matches("(0o?)?[0-7]{1,4}") || !owner.matches("\\d+:\\d+")) {
            throw new SystemFileException(layout.file().file() + ": '"
                    + use.path("source").asText() + "' needs an octal mode, and numbers as uid and gid.");
        }
        Files.setAttribute(file, "unix:mode", Integer.parseInt(octal.replace("o", ""), 8));
        hostFiles.owners.put(file, owner);
    }

    /**
     * Changes a container's arguments from its next creation on. {@code --name=value} replaces that option where the
     * command has it, or else a variable such as {@code STORE_NAME}; anything else is appended.
     */
    void setArgument(ProjectLayout.Instance instance, String argument) {
        ObjectNode json = (ObjectNode) root.path("services").get(instance.name());
        String option = argument.split("=", 2)[0];
        Matcher given = Pattern.compile("(?<![\\w-])" + Pattern.quote(option) + "[= \\n]+[^\\s]+")
                .matcher("");
        List<String> words = new ArrayList<>(Service.texts(json.path("command")));
        int at = words.indexOf(option);
        String suffix = option.replaceFirst("^-+", "_").replace('-', '_').toUpperCase(Locale.ROOT);
        Map<String, String> variables = new Service(instance.name(), json).environment();
        String variable = Pattern.compile("(?m)^(\\w*" + Pattern.quote(suffix) + ")=")
                .matcher(new Service(instance.name(), json).settings())
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(null);
        boolean hasValue = argument.contains("=");
        if (hasValue && at >= 0 && at + 1 < words.size()) {
            words.set(at + 1, argument.substring(option.length() + 1));
        } else if (hasValue && words.stream().anyMatch(word -> given.reset(word).find())) {
            words.replaceAll(word -> given.reset(word).replaceAll(Matcher.quoteReplacement(argument)));
        } else if (hasValue && variable != null) {
            variables.put(variable, argument.substring(option.length() + 1));
            json.set("environment", Engine.JSON.valueToTree(variables));
            return;
        } else if (words.size() > 1 && words.get(words.size() - 2).matches("-\\w*c")) {
            words.set(words.size() - 1, words.get(words.size() - 1).stripTrailing() + " " + argument);
        } else if (!words.contains(argument)) {
            words.add(argument);
        }
        json.set(
                "command",
                json.path("command").isTextual()
                        ? TextNode.valueOf(String.join(" ", words))
                        : Engine.JSON.valueToTree(words));
    }

    /** Gives a container without a command the one of its image, so that arguments can be added. */
    void setDefaultCommand(ProjectLayout.Instance instance, JsonNode command) {
        ObjectNode json = (ObjectNode) root.path("services").get(instance.name());
        if (!json.hasNonNull("command") && command.isArray()) {
            json.set("command", command);
        }
    }

    HostFiles hostFiles() {
        return hostFiles;
    }

    /** What differs from the user's project in ways that they may not expect. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** JSON is YAML. */
    Path write() throws IOException {
        JsonNode escaped =
                Service.rewrite(root.deepCopy(), text -> subnet.rewrite(text).replace("$", "$$"));
        return Files.writeString(directory.resolve("compose.yaml"), escaped.toPrettyString());
    }
}
