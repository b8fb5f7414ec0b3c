package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.drivers.driver.Fields;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemUnderTest;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A Maelstrom node program and the network that it runs on. A run keeps it as its {@code system.yaml}. */
public record NodeProgram(Path bin, List<String> arguments, Latency latency, Trace trace) {
    public static final Set<Capability> CAPABILITIES = Set.of(Capability.CAS, Capability.TRANSACTIONS);

    /** The file beside the nodes' directories that has the first failure with the end of the node's stderr. */
    public static final String FAILURE_FILE = "failure.txt";

    private static final String BIN = "bin";

    public NodeProgram {
        arguments = List.copyOf(arguments);
    }

    /** Whether this is such a file, and not the description of a store. */
    public static boolean isIn(YamlMap file) {
        return file.has(BIN);
    }

    public static NodeProgram read(YamlMap file) {
        file.allowing(List.of(BIN, "arguments", "latency", "latency-dist"));
        Latency.Distribution distribution = Fields.word(
                file,
                "latency-dist",
                Latency.Distribution.values(),
                Latency.Distribution::text,
                Latency.Distribution.CONSTANT);
        return new NodeProgram(
                Path.of(file.text(BIN)).toAbsolutePath(),
                file.has("arguments") ? file.texts("arguments") : List.of(),
                new Latency(file.duration("latency", Duration.ZERO), distribution),
                Trace.NONE);
    }

    /** What {@link #read} reads back. */
    public String text() {
        var words = JsonNodeFactory.instance.arrayNode();
        arguments.forEach(words::add);
        return "# A Maelstrom node program, written by 'minos maelstrom'.\n"
                + BIN + ": " + TextNode.valueOf(bin.toString()) + "\n"
                + "arguments: " + words + "\n"
                + "latency: " + Durations.text(latency.mean()) + "\n"
                + "latency-dist: " + latency.distribution().text() + "\n";
    }

    /** A sentence that says why the program cannot be started; null if it can. */
    public @Nullable String obstacle() {
        if (!Files.exists(bin)) {
            return "There is no program " + bin + ".";
        }
        if (!Files.isRegularFile(bin)) {
            return bin + " is a directory, not a program.";
        }
        return Files.isExecutable(bin)
                ? null
                : bin + " is not executable. A script needs 'chmod +x' and a first line such as"
                        + " '#!/usr/bin/env python3'.";
    }

    /** The names of nodes count from 0, as in Maelstrom. */
    public static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    }

    /** @param mode the only one; requests do not name it */
    public SystemUnderTest cluster(int nodes, RunDirectory run, ReadMode mode, long seed) throws IOException {
        return new MaelstromSystem(this, nodes, run, mode, seed);
    }

    List<String> command() {
        List<String> command = new ArrayList<>(List.of(bin.toString()));
        command.addAll(arguments);
        return command;
    }

    /** The delay of every message that neither comes from a client nor goes to one. */
    public record Latency(Duration mean, Distribution distribution) {

        public enum Distribution {
            CONSTANT,
            /** Between zero and twice the mean. */
            UNIFORM,
            EXPONENTIAL;

            public String text() {
                return name().toLowerCase(Locale.ROOT);
            }
        }

        long nextNanos(RandomGenerator random) {
            double factor = switch (distribution) {
                case CONSTANT -> 1;
                case UNIFORM -> 2 * random.nextDouble();
                case EXPONENTIAL -> random.nextExponential();
            };
            return Math.round(mean.toNanos() * factor);
        }
    }

    /**
     * What is printed while a run goes on.
     *
     * @param out takes lines from any thread
     */
    public record Trace(Set<Topic> topics, Consumer<String> out) {
        public static final Trace NONE = new Trace(Set.of(), line -> {});

        public enum Topic {
            STDERR,
            SEND,
            RECEIVE
        }

        public Trace {
            topics = Set.copyOf(topics);
        }

        void sent(Message message) {
            if (topics.contains(Topic.SEND)) {
                out.accept("send " + message.line());
            }
        }

        void received(Message message) {
            if (topics.contains(Topic.RECEIVE)) {
                out.accept("recv " + message.line());
            }
        }
    }

    /** Returns whether its network, which carries whole messages, can have this fault. */
    public static boolean bears(Trouble trouble) {
        return trouble instanceof Trouble.Cut
                || trouble instanceof Trouble.Delay
                || (trouble instanceof Trouble.Packets packets && packets.mishap() != Trouble.Mishap.CORRUPT);
    }
}
