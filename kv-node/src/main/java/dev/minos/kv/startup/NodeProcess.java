package dev.minos.kv.startup;

import dev.minos.kv.KvNode;
import dev.minos.kv.NodeMain;
import dev.minos.kv.raft.Ending;
import dev.minos.kv.support.Daemons;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JVM around one node: its system properties, and how it exits. Any thread. */
public final class NodeProcess implements Ending {
    /**
     * Ratis waits for a hung disk, and for connections that are not needed any more. The process must be gone within five
     * seconds, and halting takes a JVM up to some tenths of a second.
     */
    private static final Duration STOP_DEADLINE = Duration.ofSeconds(4);

    private final Path data;
    private volatile boolean stopping;
    /** The exit code when stopping takes too long. */
    private volatile ExitCode requested = ExitCode.TERMINATED;

    public NodeProcess(Path data) {
        this.data = data;
    }

    /** Call it before any library is used: they read these properties once. */
    public static void configure() {
        NodeLogging.install();
        // Shorter than the other nodes keep an idle connection, so that no request meets one that is being closed.
        System.setProperty("jdk.httpclient.keepalive.timeout", "60");
        // A member may return at another IP address. The JVM and gRPC would cache the old one for 30 s.
        for (String ttl : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
            byDefault(ttl, "1");
            java.security.Security.setProperty(ttl, System.getProperty(ttl));
        }
        // An idle HTTP worker would spin and yield before it parks, on a core that another node needs.
        byDefault("jboss.threads.eqe.park-spins", "0");
        byDefault("jboss.threads.eqe.disable-mbean", "true");
        // It records a stack trace for every 128th buffer.
        byDefault("org.apache.ratis.thirdparty.io.netty.leakDetection.level", "disabled");
    }

    private static void byDefault(String property, String value) {
        System.getProperties().putIfAbsent(property, value);
    }

    /** Closes the node when the JVM is asked to exit. */
    public void closeAtExit(KvNode node) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node), "minos-stop"));
    }

    /** Keeps the exit code of a failure even if stopping takes too long. A stop that began earlier keeps its own. */
    public void failsWith(ExitCode code) {
        if (!stopping) {
            requested = code;
        }
    }

    /** The data on disk needs no clean shutdown, so a broken node halts before it can give a wrong response. */
    @Override
    public void broken(String why) {
        halt(ExitCode.BROKEN, FullDisk.withSpaceLeft(why, data));
    }

    @Override
    public void wrong(String why) {
        halt(ExitCode.DATA, why);
    }

    private void halt(ExitCode code, String why) {
        if (stopping) {
            return;
        }
        log().atError().addKeyValue("reason", why).log("this node stops");
        Runtime.getRuntime().halt(code.number());
    }

    /** Stops cleanly, with the exit code that tells a supervisor not to restart it. */
    @Override
    public void removed() {
        if (stopping) {
            return;
        }
        stopping = true;
        requested = ExitCode.OK;
        log().atInfo().log("this node was removed from its cluster, and stops");
        // On a thread of its own: the shutdown hook closes the caller's.
        new Thread(() -> System.exit(ExitCode.OK.number()), "minos-removed").start();
    }

    private void stop(KvNode node) {
        stopping = true;
        Daemons.start("minos-stop-deadline", this::haltAtDeadline);
        try {
            node.close();
        } catch (IOException e) {
            log().atWarn().addKeyValue("reason", e.getMessage()).log("did not stop cleanly");
        }
    }

    private void haltAtDeadline() {
        try {
            Thread.sleep(STOP_DEADLINE.toMillis());
        } catch (InterruptedException e) {
            return;
        }
        Runtime.getRuntime().halt(requested.number());
    }

    /** Not a constant: {@link #configure} must run before the first logger exists. */
    private static Logger log() {
        return LoggerFactory.getLogger(NodeMain.class);
    }
}
