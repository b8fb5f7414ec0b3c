package dev.minos.cli.command;

import dev.minos.cli.check.CheckCommand;
import dev.minos.cli.check.SampleHistories;
import dev.minos.cli.support.ExitCode;
import dev.minos.fault.internal.support.Trees;
import dev.minos.kv.NodeArchive;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.testbed.local.LocalCluster;
import dev.minos.testbed.local.StateFile;
import dev.minos.testbed.minos.Build;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code minos warm-up}, for the launcher: loads what commands load, or archives what nodes do. */
@Command(name = "warm-up", hidden = true)
final class WarmUpCommand implements Callable<Integer> {
    @Option(names = "--nodes")
    private @Nullable Path nodes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes == null) {
            Catalogue.suites();
            rehearse();
            return ExitCode.AS_EXPECTED;
        }
        String jars = String.join(File.pathSeparator, Build.jars());
        return NodeArchive.make(nodes, jars) ? ExitCode.AS_EXPECTED : ExitCode.TESTBED;
    }

    /** A check, and a cluster's start and end: most commands do these, and a user waits for them. */
    private static void rehearse() throws IOException, InterruptedException {
        Path home = Files.createTempDirectory("minos-warm-up-");
        try {
            new CommandLine(new CheckCommand())
                    .setOut(new PrintWriter(Writer.nullWriter()))
                    .execute(SampleHistories.writeTo(home.resolve("histories")).toString());
            LocalCluster.Plan plan = new LocalCluster.Plan(1, null, Map.of("failpoints", "true"), Set.of());
            try (LocalCluster cluster = LocalCluster.start(plan, StateFile.in(home), line -> {})) {
                StateFile.in(home).read(); // as whoever looks for the cluster does
            }
        } finally {
            Trees.remove(home);
        }
    }
}
