package dev.minos.drivers.launch;

import dev.minos.fault.internal.support.Bundled;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What all commands of a system file share. A shell script applies it on the machine that runs the command, and then
 * replaces itself with the command; the arguments are never parsed by the shell.
 *
 * @param program the program that must be installed
 * @param path glob patterns of directories that are searched after {@code PATH}
 * @param user whom root runs the commands as; null for itself
 */
public record Surroundings(
        String program, List<String> path, @Nullable String user) {
    private static final String SCRIPT = Bundled.text(Surroundings.class, "enter.sh");

    public Surroundings {
        path = List.copyOf(path);
    }

    /** @param home the directory that the command must be able to write; empty for none */
    public List<String> around(List<String> command, String home) {
        if (path.isEmpty() && user == null) {
            return command;
        }
        String as = Objects.requireNonNullElse(user, "");
        List<String> words =
                new ArrayList<>(List.of("/bin/sh", "-c", SCRIPT, "minos", as, home, program, String.join("\n", path)));
        words.addAll(command);
        return words;
    }

    Surroundings withoutUser() {
        return new Surroundings(program, path, null);
    }

    /** Whether this machine has a program. */
    public boolean has(String name) {
        if (path.isEmpty() || name.contains("/")) {
            return Tools.find(name).isPresent() || Files.isExecutable(Path.of(name));
        }
        return failure(List.of("/bin/sh", "-c", "command -v \"$0\"", name)) == null;
    }

    /** Where a node would find a program; the name itself if nowhere. */
    String find(String name) {
        try {
            return Tools.run(withoutUser().around(List.of("/bin/sh", "-c", "command -v \"$0\"", name), ""))
                    .strip();
        } catch (IOException missing) {
            return name;
        }
    }

    /** Runs a short command on this machine, as the current user. Null if it succeeds, else a clause that says why not. */
    public @Nullable String failure(List<String> command) {
        List<String> whole = withoutUser().around(command, "");
        try {
            String ignored = Tools.run(whole);
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage()).replace(String.join(" ", whole), String.join(" ", command));
        }
    }
}
