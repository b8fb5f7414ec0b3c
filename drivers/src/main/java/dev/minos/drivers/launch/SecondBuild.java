package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Template;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.support.Builds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** How the commands of a system file change for an upgraded node. */
public record SecondBuild(Launch launch, Path path, Form form) {
    private static final String PLACEHOLDER = "second-build";

    public enum Form {
        /** It replaces the first word of the command. */
        PROGRAM,
        /** It comes first on PATH. */
        DIRECTORY,
        /** It takes the place of the file's {@code upgrade.replaces}. */
        TEXT
    }

    /** @throws IllegalArgumentException with a sentence, if nodes cannot be upgraded to it */
    public static SecondBuild at(Launch launch, String name) {
        String subject = (name.equals(launch.upgrade().to()) ? launch.upgrade().location() + ": " : "")
                + "The second build '" + name + "' ";
        Surroundings surroundings = launch.surroundings();
        Path path = Path.of(Files.exists(Path.of(name)) ? name : surroundings.find(name))
                .toAbsolutePath()
                .normalize();
        require(!name.isBlank() && Files.exists(path), subject + "does not exist.");
        String replaced = launch.upgrade().replaces().replace("{here}", Placeholders.HERE);
        SecondBuild build = replaced.isEmpty() ? ofPrograms(launch, path) : new SecondBuild(launch, path, Form.TEXT);
        if (replaced.isEmpty()) {
            require(
                    build.form != Form.PROGRAM
                            || !isWrapped(launch)
                            || firstWord(launch).contains("/"),
                    subject + "must be named " + fileName(surroundings.program()) + ", or be a directory that has it.");
            replaced = surroundings.find(build.form == Form.PROGRAM ? firstWord(launch) : surroundings.program());
            require(
                    !Set.of("sh", "bash", "env").contains(fileName(replaced)),
                    subject + "would replace " + replaced
                            + ": name the store's executable under 'program' in the system file, and upgrade to a directory that has it.");
            require(
                    isProgram(build.store()),
                    subject + "has no executable " + build.store() + "; a jar or a script needs 'upgrade.replaces'.");
        } else {
            require(
                    launch.text().contains(launch.upgrade().replaces()),
                    launch.upgrade().location() + ": No command contains '" + replaced + "'.");
        }
        List<String> isSame = List.of("test", replaced, "-ef", build.store().toString());
        // A virtual environment links to the same Python, with other packages.
        boolean hasOwnPackages = Files.exists(build.store().resolveSibling("../pyvenv.cfg"))
                && !build.store().equals(Path.of(replaced));
        require(
                hasOwnPackages || surroundings.failure(isSame) != null,
                subject + "is the one that the nodes start with, " + replaced + ".");
        return build;
    }

    private static SecondBuild ofPrograms(Launch launch, Path path) {
        if (Files.isDirectory(path)) {
            return new SecondBuild(launch, path, Form.DIRECTORY);
        }
        // A script finds the store on PATH.
        return isWrapped(launch) && path.endsWith(fileName(launch.surroundings().program()))
                ? new SecondBuild(launch, Objects.requireNonNull(path.getParent()), Form.DIRECTORY)
                : new SecondBuild(launch, path, Form.PROGRAM);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static String firstWord(Launch launch) {
        return launch.command().get(0).text().replace("{here}", Placeholders.HERE);
    }

    private static boolean isWrapped(Launch launch) {
        return !fileName(firstWord(launch))
                .equals(fileName(launch.surroundings().program()));
    }

    private static String fileName(String program) {
        return program.substring(program.lastIndexOf('/') + 1);
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    private Path store() {
        return form == Form.DIRECTORY
                ? path.resolve(fileName(launch.surroundings().program()))
                : path;
    }

    /** Of a node that was started for this build. Only the kernel can tell whether a script has followed its environment. */
    boolean runsIn(NodeProcess node) {
        boolean isInCommand = switch (form) {
            case PROGRAM -> true;
            case DIRECTORY -> !isWrapped(launch);
            case TEXT ->
                launch.command().stream().anyMatch(word -> !rewritten(word).equals(word));
        };
        return isInCommand || Builds.uses(node, store().toString());
    }

    List<String> command(List<Template> templates, Map<String, String> values) {
        List<String> words = new ArrayList<>(
                Template.fill(templates.stream().map(this::rewritten).toList(), withPath(values)));
        Path own = path.resolve(fileName(words.get(0)));
        if (form == Form.DIRECTORY && isProgram(own)) {
            words.set(0, own.toString());
        } else if (form == Form.PROGRAM
                && templates.get(0).equals(launch.command().get(0))) {
            words.set(0, path.toString());
        }
        return words;
    }

    Map<String, String> environment(Map<String, String> values) {
        Map<String, String> all = new HashMap<>();
        launch.environment()
                .forEach((name, value) -> all.put(name, rewritten(value).fill(withPath(values))));
        if (form == Form.DIRECTORY) {
            all.put(
                    "PATH",
                    path + ":" + all.getOrDefault("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin")));
        }
        return all;
    }

    /** Before the placeholders are filled, so that a data directory below the first build stays where it is. */
    private Template rewritten(Template word) {
        return form == Form.TEXT
                ? new Template(word.text().replace(launch.upgrade().replaces(), "{" + PLACEHOLDER + "}"))
                : word;
    }

    private Map<String, String> withPath(Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put(PLACEHOLDER, path.toString());
        return all;
    }
}
