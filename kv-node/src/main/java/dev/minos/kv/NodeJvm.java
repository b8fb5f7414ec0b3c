package dev.minos.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags of a JVM that runs a node: small, and quick to start. With a class archive a node starts in half the time;
 * it is created once per build, with the class path that the nodes will have (jars only).
 */
public final class NodeJvm {
    /**
     * From Java 25 on the archive is an AOT cache (JEP 483, JEP 514), whose classes are already loaded and linked. The JVM
     * accepts either kind as its {@code SharedArchiveFile}.
     */
    private static final boolean HAS_AOT_CACHE = Runtime.version().feature() >= 25;

    /** A JVM that cannot use an AOT cache, as with a Java agent, logs that as an error and starts without it. */
    private static final List<String> QUIET = List.of(
            "-Xlog:disable", HAS_AOT_CACHE ? "-Xlog:all=error,aot*=off,cds*=off:stderr" : "-Xlog:all=error:stderr");

    /**
     * The quick compiler alone, and early: the request path is compiled within the first seconds, and without the counters
     * that the optimising compiler needs. The launcher has the same flags for {@code minos node}.
     */
    private static final List<String> QUICK_COMPILER = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:Tier0InvokeNotifyFreqLog=5",
            "-XX:Tier3InvocationThreshold=60",
            "-XX:Tier3MinInvocationThreshold=30",
            "-XX:Tier3CompileThreshold=1000",
            "-XX:Tier3BackEdgeThreshold=2000");

    /** With fewer cores the optimising compiler takes its time from requests, for more than a minute. */
    private static final int CORES_FOR_OPTIMISING = 4;

    /** Nodes of a test live for seconds, which inlining does not repay. Garbage is not collected before they serve. */
    private static final List<String> SHORT_LIVED =
            List.of("-Xms32m", "-Xmx128m", "-Xmn24m", "-XX:C1MaxInlineSize=12", "-XX:C1MaxInlineLevel=2");

    /** Several JVMs that take turns on a core miss the TLB less often with their heap and code in huge pages. */
    private static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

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

    /** For a node under sustained load: more heap, and the optimising compiler where it has a core to itself. */
    public static List<String> servingFlags(Path archive) {
        return servingFlags(archive, Runtime.getRuntime().availableProcessors());
    }

    static List<String> servingFlags(Path archive, int cores) {
        List<String> flags = new ArrayList<>(flags(archive));
        flags.removeAll(SHORT_LIVED);
        if (cores >= CORES_FOR_OPTIMISING) {
            flags.removeAll(QUICK_COMPILER);
        }
        flags.addAll(0, List.of("-Xms64m", "-Xmx256m"));
        return flags;
    }

    /** Flags for {@code NodeMain --train DIR}, which writes the archive when it ends. */
    public static List<String> trainingFlags(Path archive) {
        List<String> flags = new ArrayList<>(base());
        flags.add((HAS_AOT_CACHE ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=") + archive);
        flags.addAll(QUIET);
        return flags;
    }

    private static List<String> base() {
        List<String> flags = new ArrayList<>(SHORT_LIVED);
        flags.addAll(QUICK_COMPILER);
        flags.addAll(List.of(
                "-XX:MaxDirectMemorySize=128m", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError"));
        if (hasHugePages()) {
            flags.add(HUGE_PAGES);
        }
        if (HAS_AOT_CACHE) {
            // RocksDB and Netty would be warned about at every start. The cache needs the same flags in training and
            // use.
            flags.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        }
        return flags;
    }

    /** Where the kernel has none, the JVM would print a warning on standard output. */
    private static boolean hasHugePages() {
        try {
            return !Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
                    .contains("[never]");
        } catch (IOException e) {
            return false;
        }
    }
}
