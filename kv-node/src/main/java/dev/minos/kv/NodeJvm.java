package dev.minos.kv;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags of a JVM that runs a node: small, and quick to start. With a class archive a node starts in half the time;
 * it is made once per build, with the class path that the nodes will have (jars only).
 */
public final class NodeJvm {
    private static final List<String> QUIET = List.of("-Xlog:disable", "-Xlog:all=error:stderr");

    /**
     * Nodes of a test live for less than the optimising compiler takes, and several share a few cores. They get the quick
     * compiler alone, early and with little inlining: a run is too short for its request path to reach the usual
     * thresholds. Garbage is not collected before they serve.
     */
    private static final List<String> SHORT_LIVED = List.of(
            "-Xms32m",
            "-Xmx128m",
            "-Xmn24m",
            "-XX:TieredStopAtLevel=1",
            "-XX:Tier0InvokeNotifyFreqLog=5",
            "-XX:Tier3InvocationThreshold=60",
            "-XX:Tier3MinInvocationThreshold=30",
            "-XX:Tier3CompileThreshold=1000",
            "-XX:C1MaxInlineSize=12",
            "-XX:C1MaxInlineLevel=2");

    private NodeJvm() {}

    /** @param archive the class archive; left out where the file does not exist */
    public static List<String> flags(Path archive) {
        List<String> flags = new ArrayList<>(base());
        if (Files.exists(archive)) {
            flags.add("-XX:SharedArchiveFile=" + archive);
            flags.add("-Xshare:auto");
            // An archive of another class path is only a slower start, and no reason to talk.
            flags.addAll(QUIET);
        }
        return flags;
    }

    /** For a node that serves for long under load: the optimising compiler pays off, and so does more heap. */
    public static List<String> servingFlags(Path archive) {
        List<String> flags = new ArrayList<>(flags(archive));
        flags.removeAll(SHORT_LIVED);
        flags.addAll(0, List.of("-Xms64m", "-Xmx256m"));
        return flags;
    }

    /** Flags for {@code NodeMain --train DIR}, which writes the archive when it ends. */
    public static List<String> trainingFlags(Path archive) {
        List<String> flags = new ArrayList<>(base());
        flags.add("-XX:ArchiveClassesAtExit=" + archive);
        flags.addAll(QUIET);
        return flags;
    }

    private static List<String> base() {
        List<String> flags = new ArrayList<>(SHORT_LIVED);
        flags.addAll(List.of(
                "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError"));
        return flags;
    }
}
