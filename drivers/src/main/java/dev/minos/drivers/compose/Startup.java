package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a service starts and with which settings, as one text to search in. It comes from the Compose file, the
 * Dockerfile, the image, and the scripts and configuration files that the service gets; {@code products.yaml} describes
 * its lines. Nothing is executed, so this is evidence and no proof. Thread-safe.
 */
final class Startup {
    private static final int MOST_BYTES = 256 * 1024;
    private static final int MOST_FILES = 200;
    private static final String VALUE = "(\"[^\"\\n]*\"|'[^'\\n]*'|\\$\\(cat [^)]*\\)|\\S*[^\\s\"';,}]}?)";

    /** By their names in the container. */
    private final Map<String, Path> files = new HashMap<>();

    /** Its command line and variables. */
    final String own;

    /** Compose's secrets by their names in the container, and the variables that hold one. */
    private final Map<String, String> secrets = new HashMap<>();

    private final Map<String, Boolean> shown = new ConcurrentHashMap<>();
    private final StringBuilder text = new StringBuilder();

    /** @param exposed the ports of its image; empty if the engine does not have that yet */
    Startup(ComposeFile project, Service service, String exposed) {
        JsonNode json = service.json();
        Path context = Path.of(json.at("/build/context").asText());
        Path recipe = context.resolve(json.at("/build/dockerfile").asText("Dockerfile"));
        String built = json.at("/build/dockerfile_inline").asText(json.has("build") ? read(recipe) : "");
        String dockerfile = built.replaceAll("\", *\"|[\\[\\]\"]", " ");
        String entrypoint = json.hasNonNull("entrypoint") ? "" : last("^ENTRYPOINT (.*)", dockerfile);
        String command = service.commandLine().isBlank() ? last("^CMD (.*)", dockerfile) : service.commandLine();
        String line = entrypoint + " " + command;
        own = line + "\n" + service.settings() + "\n";
        text.append(own);
        for (String copy : find("^(?:COPY|ADD) +(.*\\S)", dockerfile).toList()) {
            String target = last("(\\S+)$", copy);
            find("(\\S+) ", copy).forEach(source -> add(context.resolve(source), target, own, true));
        }
        Service.texts(json.path("tmpfs")).forEach(path -> text.append("@tmpfs " + path + "\n"));
        for (JsonNode mount : service.mounts()) {
            text.append(
                    mount.path("type").asText().equals("tmpfs")
                            ? "@tmpfs " + mount.path("target").asText() + "\n"
                            : "");
            if (mount.path("type").asText().equals("bind")) {
                add(Path.of(mount.path("source").asText()), mount.path("target").asText(), own, false);
            }
        }
        for (String kind : List.of("configs", "secrets")) {
            for (JsonNode use : json.path(kind)) {
                String name = use.path("source").asText(use.asText());
                JsonNode source = project.section(kind).path(name);
                String target = use.path("target").asText(name);
                String content = project.content(source);
                if (kind.equals("secrets")) {
                    content = source.has("file")
                            ? whole(project.path(source.get("file").asText()))
                            : content;
                    secrets.put(target.replaceFirst(".*/", ""), content);
                }
                text.append(content).append('\n');
                Service.texts(source.path("file")).forEach(file -> add(project.path(file), target, own, false));
            }
        }
        Map<String, String> variables = service.environment();
        variables.keySet().removeIf(name -> !(name + "=").matches("(?:" + Secrets.NAME + ")="));
        secrets.putAll(variables);
        commands("command", line);
        for (String script : find("([\\w.-]+)(?![\\w./-])", line).toList()) {
            if (files.containsKey(script) && !script.matches(Product.CONFIGURATION)) {
                String body = read(files.get(script));
                // A script that shifts has taken some for itself, such as the name of a host to wait for.
                String arguments =
                        body.contains("shift") ? "$@" : line.substring(line.indexOf(script) + script.length());
                commands("script", body.replace("${@}", "$@").replace("$@", arguments));
                text.append(body).append('\n');
            }
        }
        Stream.concat(Service.texts(json.path("image")).stream(), find("^FROM +(?:--\\S+ )?(\\S+)", built))
                .forEach(name -> text.append("@image " + name.replaceAll("@.*|.*/|:.*", "") + "\n"));
        String ports =
                service.ports().keySet() + " " + find("^EXPOSE (.*)", built).toList() + exposed;
        find("\\b(\\d{2,5})\\b(?!/udp)", ports).forEach(port -> text.append("@port " + port + "\n"));
        text.append(built + "\n" + String.join(" ", Service.texts(json.at("/healthcheck/test"))));
    }

    /** Services may share a directory or an image, and each name its own configuration file in it. */
    private void add(Path source, String target, String settings, boolean isShared) {
        List<String> names = new ArrayList<>();
        try (Stream<Path> found = Files.walk(source, 2)) {
            found.limit(MOST_FILES).filter(Files::isRegularFile).forEach(file -> {
                boolean isDirectory = target.matches(".*[/.]|.*/(bin|etc|opt|tmp|.*\\.d)")
                        || (isShared
                                && target.matches(".*/[^.]*")
                                && file.toString().matches(".*\\.(ya?ml|conf|cnf)"));
                boolean isRenamed = file.equals(source) && !isDirectory;
                names.add((isRenamed ? target : file.toString()).replaceFirst(".*/", ""));
                files.put(names.get(names.size() - 1), file);
            });
        } catch (IOException | UncheckedIOException e) {
            // A data directory that does not exist yet, or that only its container can read.
        }
        names.removeIf(name -> !name.matches(Product.CONFIGURATION) && !target.contains("initdb.d"));
        boolean choose = isShared ? settings.contains(".conf") : names.stream().anyMatch(settings::contains);
        names.removeIf(name -> choose && !settings.contains(name));
        names.stream().sorted().forEach(name -> text.append(read(files.getOrDefault(name, source)) + "\n"));
    }

    private void commands(String label, String script) {
        for (String words : script.replace("\\\n", " ").split("[;&|\n(){}]", -1)) {
            String command = words.replaceAll("[\"'\\s]+", " ").strip().replaceFirst(Product.LEAD, "");
            text.append(command.isEmpty() ? "" : "@" + label + " " + command + "\n");
        }
    }

    /** Without comments and line continuations. */
    private static String read(Path file) {
        return whole(file).replaceAll("(?m)^[ \\t]*#.*\\R|\\r", "").replace("\\\n", " ");
    }

    /** Empty unless it is a small text. */
    private static String whole(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MOST_BYTES ? Files.readString(file) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** The last group of each match. */
    private static Stream<String> find(String pattern, CharSequence text) {
        Pattern compiled = Pattern.compile(pattern, Pattern.MULTILINE);
        return compiled.matcher(text).results().map(match -> match.group(match.groupCount()));
    }

    private static String last(String pattern, String text) {
        return find(pattern, text).reduce("", (earlier, later) -> later);
    }

    boolean shows(String pattern) {
        return shown.computeIfAbsent(pattern, any -> find(pattern, text).anyMatch(match -> true));
    }

    /** The values of the settings whose names match, as a shell in the container would see them; variables first. */
    Stream<String> values(String name) {
        Stream<String> filed = find("^(?:" + name + ")_FILE=(.+)", text).map(file -> "$(cat " + file + ")");
        Stream<String> others = find("(?<![\\w.@-])(?:" + name + ")[\"']?[ \\t]*[=: ][ \\t]*" + VALUE, text);
        return Stream.concat(Stream.concat(find("^(?!-)(?:" + name + ")=(.+)", text), filed), others)
                .map(value -> expanded(value.replaceFirst("^([\"'])(.*)\\1$", "$2")))
                .filter(value -> !value.isEmpty());
    }

    Stream<String> secrets() {
        Stream<String> inline = find(Secrets.INLINE, text);
        return Stream.of(secrets.values().stream(), values(Secrets.NAME), inline)
                .flatMap(values -> values);
    }

    private String expanded(String value) {
        String name = last("^\\$\\(cat \\S*/([^\\s)]+)", value);
        Path secret = files.get(name);
        String variable = last("^\\$\\{?([A-Z_][A-Z\\d_]*)(?::?-.*)?}?$", value);
        if (value.startsWith("$(cat ")) {
            return (secret == null ? secrets.getOrDefault(name, "") : whole(secret)).strip();
        }
        Stream<String> defined = find("^" + variable + "=([^$\\n].*)", text);
        return variable.isEmpty() ? value : defined.findFirst().orElse(last(":?-(.*)}", value));
    }
}
