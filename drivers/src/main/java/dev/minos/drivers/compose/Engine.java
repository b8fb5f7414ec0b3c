package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command lines of a container engine and of its Compose.
 *
 * @param cli {@code docker} or {@code podman}, which agree in everything that is used here
 */
public record Engine(List<String> cli, List<String> compose) {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final String CHOICE = "MINOS_COMPOSE";
    private static final List<String> CHOICES = List.of("docker compose", "docker-compose", "podman-compose");
    private static final String INSTALL =
            "install Docker with its Compose plugin, or apt-get install podman podman-compose";

    /** What is missing from {@code PATH}; null if nothing. Contacts no engine. */
    static @Nullable String obstacle() {
        return has("docker") || (has("podman") && (has("podman-compose") || has("docker-compose")))
                ? null
                : "no container engine with Compose: " + INSTALL;
    }

    /** The first Compose whose engine responds. */
    public static Engine find() throws IOException {
        String chosen = System.getenv(CHOICE);
        if (chosen != null && !CHOICES.contains(chosen)) {
            throw new IOException(
                    CHOICE + " is '" + chosen + "', expected one of: " + String.join(", ", CHOICES) + ".");
        }
        Set<String> problems = new LinkedHashSet<>();
        for (String choice : chosen == null ? CHOICES : List.of(chosen)) {
            List<String> compose = List.of(choice.split(" ", -1));
            Engine engine = new Engine(cliOf(choice), compose);
            if (!has(compose.get(0)) || !has(engine.cli.get(0))) {
                continue;
            }
            if (!engine.isPodmanCompose()
                    && Commands.run(Commands.concat(compose, List.of("version")))
                                    .code()
                            != 0) {
                problems.add("'" + choice + "' is not installed.");
                continue;
            }
            Commands.Result answer = engine.attempt("network", "ls", "--quiet");
            if (answer.code() == 0) {
                return engine;
            }
            problems.add(engine.cli.get(0) + " says: " + answer.complaint());
        }
        throw new IOException(
                ("--compose needs a container engine with Compose: " + INSTALL + ". " + String.join(" ", problems))
                        .strip());
    }

    private static List<String> cliOf(String compose) {
        String socket = System.getenv("DOCKER_HOST");
        if (compose.equals("podman-compose")) {
            return List.of("podman");
        }
        return has("docker") || socket == null ? List.of("docker") : List.of("podman", "--url", socket);
    }

    private static boolean has(String program) {
        return Tools.find(program).isPresent();
    }

    boolean isPodmanCompose() {
        return compose.get(0).equals("podman-compose");
    }

    List<String> command(String... words) {
        return Commands.concat(cli, List.of(words));
    }

    Commands.Result attempt(String... words) throws IOException {
        return Commands.run(command(words));
    }

    /** The output of a command that must succeed. */
    String run(String... words) throws IOException {
        return run(List.of(words));
    }

    String run(List<String> words) throws IOException {
        List<String> command = Commands.concat(cli, words);
        Commands.Result result = Commands.run(command);
        if (result.code() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed: " + result.complaint());
        }
        return result.out();
    }

    /** @param kind {@code container}, {@code network} or {@code volume} */
    JsonNode inspect(String kind, String name) throws IOException {
        return JSON.readTree(run(kind, "inspect", name)).path(0);
    }
}
