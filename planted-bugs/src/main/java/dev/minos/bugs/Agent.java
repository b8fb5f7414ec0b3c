package dev.minos.bugs;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Puts one bug into a node before the node's {@code main} runs ({@code -javaagent:agent.jar=CLASS}). Whatever keeps the
 * bug from being planted terminates the process: it must never continue as a healthy node.
 */
public final class Agent {
    /** The sysexits code for an internal software error. No node exits with it otherwise. */
    static final int NOT_PLANTED = 70;

    private Agent() {}

    /** The JVM calls this. */
    public static void premain(String name, Instrumentation instrumentation) throws InterruptedException {
        try {
            plant(Bugs.ofClass(name), instrumentation);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            refuse(name, e);
        }
    }

    private static void plant(PlantedBug bug, Instrumentation instrumentation) throws ClassNotFoundException {
        Planting planting = new Planting(bug);
        instrumentation.addTransformer(planting);
        // Loads it now, so that it is known now whether it has the bug. Its static initialiser runs when the node wants
        // it.
        Class.forName(bug.place().type(), false, ClassLoader.getSystemClassLoader());
        if (planting.failure != null) {
            throw new IllegalStateException(planting.failure);
        }
        if (!planting.done) {
            throw new IllegalStateException(bug.place().type() + " was loaded before the bug could be planted");
        }
        System.out.println("level=info msg=\"planted bug " + bug.name() + ": " + bug.sentence() + "\"");
    }

    /** JDK 27 lets a halt wait until the agent has returned, so another thread must ask for it. */
    private static void refuse(String name, Throwable why) throws InterruptedException {
        System.err.println("the bug " + name + " could not be planted: " + why);
        Thread halt = new Thread(() -> Runtime.getRuntime().halt(NOT_PLANTED), "halt");
        halt.start();
        halt.join(1_000);
    }

    /** Changes the one class. Used by the thread that loads it, which is that of {@link #premain}. */
    private static final class Planting implements ClassFileTransformer {
        private final PlantedBug bug;
        private boolean done;
        private @Nullable Throwable failure;

        Planting(PlantedBug bug) {
            this.bug = bug;
        }

        @Override
        public byte @Nullable [] transform(
                @Nullable ClassLoader loader,
                @Nullable String name,
                @Nullable Class<?> redefined,
                @Nullable ProtectionDomain domain,
                byte[] file) {
            if (!bug.place().internalName().equals(name)) {
                return null;
            }
            try {
                byte[] planted = bug.planted(file);
                done = true;
                return planted;
            } catch (RuntimeException | LinkageError e) {
                // The JVM would go on with the class as it was, and tell nobody.
                failure = e;
                return null;
            }
        }
    }

    /** The jar for {@code -javaagent}. It only names the agent, which is on the class path. */
    static Path jar(Path directory) throws IOException {
        Path jar = directory.resolve("agent.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
        try (OutputStream out = Files.newOutputStream(jar);
                JarOutputStream empty = new JarOutputStream(out, manifest)) {
            empty.finish();
        }
        return jar;
    }
}
