package dev.minos.fault.machine;

import dev.minos.fault.FakeClock;
import dev.minos.fault.Limits;
import dev.minos.fault.Tools;
import dev.minos.fault.disk.VolatileDisk;
import dev.minos.fault.machine.FaultRow.Ability;
import dev.minos.fault.namespace.Carrier;
import dev.minos.fault.namespace.NamespaceTestbed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Every kind of fault that there is, and whether this machine can bear it. What a host of somebody's own can bear is seen
 * when a run starts there; the table says what would be tried.
 */
final class FaultTable {
    private static final Ability YES = Ability.YES;
    private static final Ability NO_STREAMS = new Ability("needs the TCP streams of a proxy: --network proxy");
    private static final Ability NO_PACKETS =
            new Ability("needs packets, which a proxy does not carry: --network namespace");
    private static final Ability NO_RETURN =
            new Ability("niceness cannot be reset in a user namespace: --network proxy, as root");

    private final List<FaultRow> rows = new ArrayList<>();
    private final @Nullable String namespaces = NamespaceTestbed.obstacle();
    private final Ability inNamespaces = Ability.unless(namespaces);

    private FaultTable() {
        processes();
        links();
        files();
        raft();
        disks();
        surroundings();
    }

    static List<FaultRow> rows() {
        return List.copyOf(new FaultTable().rows);
    }

    private void processes() {
        Ability shell = Ability.unless(firstOf(
                Files.isReadable(Path.of("/proc/self/stat")) ? null : "/proc is missing (Linux only)",
                tool("sh", "dash")));
        Ability both = Ability.unless(firstOf(shell.missing(), namespaces));
        for (String verb : List.of("kill", "pause", "stop", "restart", "roll", "wipe")) {
            row(verb + " n1", "signals; verified in /proc", shell, both, YES);
        }
        row("strobe n1 20ms 80ms", "alternating SIGSTOP and SIGCONT; verified in /proc", shell, both, YES);
    }

    private void links() {
        String silent = "blocked links; verified by probes";
        for (String cut : List.of(
                "partition n1",
                "partition halves",
                "partition bridge",
                "partition ring",
                "partition leader-minority",
                "isolate n1",
                "cut n1>n2",
                "flaky n1 300ms 200ms")) {
            row(cut, silent, YES, inNamespaces, YES);
        }
        Ability switched = Ability.unless(firstOf(namespaces, Carrier.packetsObstacle()));
        row("slow n1 200ms jitter 20ms", "delayed bytes or packets; tc netem on hosts", YES, switched, YES);
        row("ramp n1 4s over 6s", "a delay that rises in small steps", YES, switched, YES);
        row("throttle n1 64000B/s", "limited bandwidth; tc htb on hosts", YES, switched, YES);
        row("stall n1", "connections open but carry no data", YES, switched, YES);
        row("reset n1", "TCP resets", YES, NO_STREAMS, YES);
        row("slow-close n1 1s", "delayed connection close; nft on hosts", YES, NO_STREAMS, YES);
        for (String verb : List.of("lose", "duplicate", "reorder", "corrupt")) {
            row(verb + " n1 20%", "a user-space packet switch; tc netem on hosts", NO_PACKETS, switched, YES);
        }
    }

    private void files() {
        for (String verb : List.of("flip-bit", "truncate", "tear", "copy-chunk", "lose-file", "save", "restore")) {
            row(verb + " n1", "changes the files of a node while it is down", YES, inNamespaces, YES);
        }
    }

    private void raft() {
        for (String verb : List.of("transfer", "add", "remove", "replace", "snapshot", "purge")) {
            row(verb + " n1", "admin requests; Minos nodes only", YES, inNamespaces, YES);
        }
        for (String rule : List.of(
                "block appends n1",
                "delay votes n1 300ms",
                "fail log-sync n1",
                "block elections n1",
                "crash snapshot-chunks n1 after 1")) {
            row(rule, "failpoints; Minos nodes with node-options: {failpoints: true}", YES, inNamespaces, YES);
        }
    }

    private void disks() {
        Ability fuse = Ability.unless(firstOf(namespaces, VolatileDisk.obstacle()));
        Ability proxy = fuse.isThere() ? new Ability("needs a mount namespace: --network namespace") : fuse;
        for (String fault : List.of(
                "unsync-drop n1", "torn-write n1", "disk-error n1 write 20%", "disk-full n1", "slow-fsync n1 200ms")) {
            row(fault, "a FUSE file system under each node", proxy, fuse, YES);
        }
    }

    private void surroundings() {
        Ability clocks = Ability.unless(FakeClock.obstacle());
        Ability inside = Ability.unless(firstOf(namespaces, FakeClock.obstacle()));
        for (String warp : List.of("+5s", "strobe 200ms 20ms", "drift +10%")) {
            row("clock n1 " + warp, "libfaketime in each node process", clocks, inside, YES);
        }
        String quota = Limits.cpuQuotaObstacle();
        row(
                "cpu n1 20%",
                quota == null ? "a cgroup quota; periodic pauses in namespaces" : "periodic pauses; " + quota,
                Ability.unless(tool("sh", "dash")),
                inNamespaces,
                YES);
        row("nice n1 19", "setpriority", Ability.unless(Limits.niceObstacle()), NO_RETURN, YES);
        row(
                "memory n1 64MB",
                "a cgroup limit",
                Ability.unless(Limits.memoryObstacle()),
                new Ability("cgroups are not available in namespaces: --network proxy"),
                YES);
    }

    private void row(String example, String how, Ability proxy, Ability namespace, Ability hosts) {
        rows.add(FaultRow.of(example, how, proxy, namespace, hosts));
    }

    private static @Nullable String tool(String program, String debianPackage) {
        return Tools.find(program).isPresent() ? null : program + " is missing: apt-get install " + debianPackage;
    }

    private static @Nullable String firstOf(@Nullable String... reasons) {
        for (@Nullable String reason : reasons) {
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }
}
