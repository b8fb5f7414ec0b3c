package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A container's {@code post_start} and {@code pre_stop} commands. Compose runs them only when it starts or stops the
 * container itself, and a fault uses the engine. Thread-safe.
 */
record Hooks(Project project, ProjectLayout.Instance instance) {
    /** Runs the commands of one key in order, up to the first that fails; returns a sentence about that one, or null. */
    @Nullable
    String run(String key, Duration patience, Path log) {
        for (JsonNode hook : Service.elements(instance.service().json().path(key))) {
            String failure = "The " + key + " hook of " + instance.name();
            List<String> command = project.engine().command("exec");
            try {
                Commands.Result result = Commands.attempt(
                        Commands.builder(Commands.concat(
                                command,
                                arguments(hook, project.copy().container(instance)).stream()
                                        .map(project.subnet()::rewrite)
                                        .toList())),
                        patience,
                        project::isClosing,
                        pid -> {});
                if (result == null) {
                    return failure + " did not finish in time.";
                }
                String output = project.layout().masked(result.out() + "\n" + result.err());
                Files.writeString(
                        log,
                        (key + ": exit code " + result.code() + "\n" + output).strip() + "\n",
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                if (result.code() != 0) {
                    return failure + " failed (exit code " + result.code() + "); see " + log + ".";
                }
            } catch (IOException e) {
                return failure + " could not be run: " + e.getMessage();
            }
        }
        return null;
    }

    /** Those of the engine's {@code exec}. */
    static List<String> arguments(JsonNode hook, String container) {
        List<String> words = new ArrayList<>();
        Service.texts(hook.path("user")).forEach(user -> words.add("--user=" + user));
        Service.texts(hook.path("working_dir")).forEach(directory -> words.add("--workdir=" + directory));
        if (hook.path("privileged").asBoolean()) {
            words.add("--privileged");
        }
        if (hook instanceof ObjectNode json) {
            new Service("", json).environment().forEach((name, value) -> words.add("--env=" + name + "=" + value));
        }
        words.add(container);
        // Docker's Compose has split a string into words already, and podman-compose has not.
        if (hook.path("command").isTextual()) {
            words.addAll(List.of("/bin/sh", "-c"));
        }
        words.addAll(Service.texts(hook.path("command")));
        return words;
    }
}
