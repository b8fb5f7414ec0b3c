package dev.minos.testbed;

import dev.minos.drivers.ShippedSystems;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemFactory;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.system.hosts.HostsFile;
import dev.minos.testbed.fit.Fitting;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the store that a user names, and the place of its nodes. A mistake in a file is a
 * {@link dev.minos.yaml.FileMistakeException}.
 */
public final class Places {
    /** The name of Minos' own nodes. */
    public static final String MINOS = "minos";

    private Places() {}

    /** Returns the store that {@code --system} names, at the place where it runs without further options. */
    public static Place of(String words) throws IOException {
        if (words.equals(MINOS)) {
            return new LocalProcesses(new Store.Minos());
        }
        if (words.matches("(?is).*\\.ya?ml")) {
            return inFile(UnusableException.unlessReadable(Path.of(words)));
        }
        if (words.contains(".") && !words.contains("/") && !words.endsWith(".json")) {
            return new LocalProcesses(ofClass(words));
        }
        List<String> known = new ArrayList<>(List.of(MINOS));
        known.addAll(ShippedSystems.names());
        return of(ShippedSystems.named(words)
                .orElseThrow(() -> new UnusableException("There is no system '" + words + "'."
                        + Suggestion.of(words, known) + " You can also name a .yaml file or a class.")));
    }

    public static Place of(NodeProgram program) {
        return new CarriedMessages(new Store.Program(program));
    }

    public static Place of(SystemDescription description) {
        return description.isOnlyDriven()
                ? new RunningCluster(description)
                : new LocalProcesses(new Store.Described(description));
    }

    /** Moves the place's store to the hosts that a file names. Without a file, it returns the place unchanged. */
    public static Place on(Place place, @Nullable Path hosts) throws IOException {
        return hosts == null ? place : place.on(HostsFile.read(UnusableException.unlessReadable(hosts)));
    }

    /**
     * Moves the place's store into the chosen Compose project. Without Compose files, it returns the place unchanged.
     */
    public static Place in(Place place, ComposeChoice choice) throws IOException {
        if (namesProject(choice.files(), choice.nodes())) {
            return ComposeProject.of(place, choice);
        }
        SystemDescription description = place.store().description();
        if (place.isLocal() && description != null && description.needsCompose()) {
            throw new UnusableException(String.valueOf(description.obstacle()));
        }
        return place;
    }

    /**
     * Returns whether the values of {@code --compose} and {@code --compose-nodes} name a project. Throws if they are
     * unusable.
     */
    public static boolean namesProject(List<Path> files, List<String> nodes) {
        if (files.isEmpty() && !nodes.isEmpty()) {
            throw new UnusableException("--compose-nodes requires --compose.");
        }
        for (Path file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new UnusableException("There is no file " + file + ".");
            }
        }
        return !files.isEmpty();
    }

    /** Returns the place of a recorded run. The run's Compose files and nodes apply where the choice gives none. */
    public static Place ofRun(RunDirectory run, ComposeChoice choice) throws IOException {
        Place usual = Files.exists(run.system())
                ? inFile(run.system())
                : of(
                        Files.exists(run.systemClass())
                                ? Files.readString(run.systemClass()).strip()
                                : MINOS);
        return ofRun(run, usual, choice);
    }

    /** Returns the place of a recorded run, with the store of {@code usual} in place of the recorded one. */
    public static Place ofRun(RunDirectory run, Place usual, ComposeChoice choice) throws IOException {
        Place place = on(usual, Files.exists(run.hosts()) ? run.hosts() : null);
        boolean isRecorded = choice.files().isEmpty() && Files.exists(run.compose());
        return in(place, isRecorded ? choice.or(Files.readAllLines(run.compose())) : choice);
    }

    private static Place inFile(Path file) throws IOException {
        YamlMap yaml = YamlMap.parse(file.toString(), YamlMap.textOf(file));
        return NodeProgram.isIn(yaml) ? of(NodeProgram.read(yaml)) : of(SystemFile.read(file));
    }

    private static Store ofClass(String name) {
        try {
            SystemFactory factory = Class.forName(name)
                    .asSubclass(SystemFactory.class)
                    .getDeclaredConstructor()
                    .newInstance();
            Fitting fitting = new Fitting(factory);
            if (fitting.readModes().isEmpty()) {
                throw new UnusableException(name + " declares no read mode: override readModes().");
            }
            return new Store.Own(name, factory, fitting);
        } catch (ClassNotFoundException e) {
            throw new UnusableException("There is no class " + name + " on the class path; set MINOS_CLASSPATH.");
        } catch (ClassCastException e) {
            throw new UnusableException(name + " does not implement " + SystemFactory.class.getName() + ".");
        } catch (ReflectiveOperationException e) {
            throw new UnusableException(
                    name + " cannot be instantiated: it needs a public constructor without parameters.");
        } catch (IllegalArgumentException e) {
            throw new UnusableException(name + " has an invalid declaration: " + e.getMessage() + ".");
        }
    }
}
