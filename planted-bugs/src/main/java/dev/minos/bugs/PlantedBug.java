package dev.minos.bugs;

import dev.minos.bugs.client.StandardNodes;
import dev.minos.system.Rig;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.minos.Build;
import dev.minos.testbed.minos.MinosSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A plausible bug: a method of the node, changed while the node's class is loaded. It is a system like any other, so
 * {@code minos run SCENARIO --system dev.minos.bugs.planted.StaleRead} runs a cluster that has it, and the run can be
 * checked, replayed and shrunk. The node itself has no code for it.
 */
public abstract class PlantedBug extends StandardNodes {
    private final String sentence;
    private final Place place;
    private final Map<Place, Class<?>> advices = new LinkedHashMap<>();
    private final Hunt hunt;

    /** A bug whose own class has the advice methods. */
    protected PlantedBug(String sentence, Place place, Hunt hunt) {
        this(sentence, place, null, hunt);
    }

    /**
     * @param sentence what the node does wrong, for people
     * @param advice a class whose annotated methods become the start and the end of the method; null for this one
     * @param hunt what must find it
     */
    protected PlantedBug(String sentence, Place place, @Nullable Class<?> advice, Hunt hunt) {
        this.sentence = sentence;
        this.place = place;
        this.hunt = hunt;
        advices.put(place, advice == null ? getClass() : advice);
    }

    /** Also disables what would mask the bug: another method of the same class. */
    protected final void alsoIn(String method, int parameters, Class<?> advice) {
        advices.put(Place.of(place.type(), method, parameters), advice);
    }

    /** In words: {@code stale-read}. */
    public final String name() {
        return getClass().getSimpleName().replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    public final String sentence() {
        return sentence;
    }

    public final Hunt hunt() {
        return hunt;
    }

    final Place place() {
        return place;
    }

    /** The class file of the place, changed. */
    final byte[] planted(byte[] file) {
        byte[] changed = file;
        for (Map.Entry<Place, Class<?>> flaw : advices.entrySet()) {
            changed = flaw.getKey().changed(changed, flaw.getValue());
        }
        return changed;
    }

    @Override
    public final SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig)
            throws IOException {
        Path home = Files.createDirectories(directory.toAbsolutePath());
        Build build = Build.own()
                .withFlags("-javaagent:" + Agent.jar(home) + "=" + getClass().getName());
        return hunt.manner().around(new MinosSystem(nodes, directory, nodeOptions, seed, rig, build), seed);
    }
}
