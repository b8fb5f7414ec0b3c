package dev.minos.cli.run;

import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.OutOption;
import dev.minos.cli.support.Subcommand;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.drivers.maelstrom.NodeProgram.Trace;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.maelstrom.MaelstromOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code minos maelstrom}. */
@Command(
        name = "maelstrom",
        description = "Test an unchanged Maelstrom node program, such as your own Raft, with Maelstrom's options.",
        footer = {
            "",
            "'minos maelstrom serve' is 'minos serve' on port 8080.",
            "",
            "Exit codes: 0 passed; 1 violated, or a node crashed or broke the protocol;",
            "2 unknown; 3 the testbed itself failed; 64 wrong usage; 65 the program",
            "does not start or does not respond to init."
        })
public final class MaelstromCommand extends Subcommand {
    @Parameters(
            paramLabel = "ARGUMENT",
            description = "Arguments for the program; put -- before any that starts with a dash. A leading 'test' is"
                    + " ignored.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--bin", paramLabel = "PROGRAM", description = "Executable that runs one node. Required.")
    private @Nullable Path bin;

    @Mixin
    private MaelstromFlags flags = new MaelstromFlags();

    @Option(
            names = "--test-count",
            paramLabel = "N",
            description = "Number of runs, with consecutive seeds; stops at the first that does not pass. Default: 1.")
    private int testCount = 1;

    @Option(names = "--log-stderr", description = "Print the nodes' stderr. It is always kept in the run's directory.")
    private boolean logStderr;

    @Option(names = "--log-net-send", description = "Print each message when it is sent.")
    private boolean logSend;

    @Option(names = "--log-net-recv", description = "Print each message when it is delivered.")
    private boolean logReceive;

    @Option(
            names = "--stop-at-violation",
            description = "Check during the run, and stop at the first violation. For lin-kv only.")
    private boolean stopAtViolation;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed. Printed at the start of the run.")
    private @Nullable Long seed;

    @Mixin
    private OutOption out = new OutOption();

    @Option(
            names = "--json",
            description = "Print one JSON document on standard output at the end of each run; all other output goes to"
                    + " standard error.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> arguments = arguments();
        PrintWriter err = spec.commandLine().getErr();
        MaelstromOptions options = flags.options(err::println);
        OptionValues.requirePositive("--test-count", testCount);
        Place place = Places.of(program(bin, arguments, flags, new Trace(topics(), err::println)));
        long first = seed == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : seed;
        Running.Style style = new Running.Style(json, -1, Links.AS_NEEDED, false);
        int code = ExitCode.AS_EXPECTED;
        for (int i = 0; i < testCount && code == ExitCode.AS_EXPECTED; i++) {
            Scenario whole = options.scenario(first + i);
            Scenario scenario = stopAtViolation ? whole.withStopAtViolation() : whole;
            Suite suite = new Suite(scenario.name(), scenario.description(), List.of(scenario));
            code = new Running(spec, place, first + i, out.path(), style).perform(suite);
        }
        return code;
    }

    /** Returns the arguments of the program, without Maelstrom's own subcommand, which comes before its options. */
    private List<String> arguments() {
        List<String> typed = spec.commandLine().getParseResult().originalArgs();
        String first =
                typed.stream().skip(typed.indexOf(spec.name()) + 1L).findFirst().orElse("");
        if (List.of("demo", "doc").contains(first)) {
            throw new UsageException("Of Maelstrom's commands only 'test' and 'serve' are supported.");
        }
        if (first.equals("search")) {
            throw new UsageException("Use 'minos search --bin PROGRAM', which takes Maelstrom's options.");
        }
        return first.equals("test") ? words.subList(1, words.size()) : words;
    }

    /**
     * Returns the node program that the options name. Links are resolved as in Maelstrom, so that a script finds the
     * files beside it.
     */
    public static NodeProgram program(@Nullable Path bin, List<String> arguments, MaelstromFlags flags, Trace trace)
            throws IOException {
        if (bin == null) {
            throw new UsageException("Name the node program with --bin PROGRAM.");
        }
        String obstacle = new NodeProgram(bin, arguments, flags.latency(), trace).obstacle();
        if (obstacle != null) {
            throw new UsageException(obstacle);
        }
        return new NodeProgram(bin.toRealPath(), arguments, flags.latency(), trace);
    }

    private Set<Trace.Topic> topics() {
        Set<Trace.Topic> topics = EnumSet.noneOf(Trace.Topic.class);
        if (logStderr) {
            topics.add(Trace.Topic.STDERR);
        }
        if (logSend) {
            topics.add(Trace.Topic.SEND);
        }
        if (logReceive) {
            topics.add(Trace.Topic.RECEIVE);
        }
        return topics;
    }
}
