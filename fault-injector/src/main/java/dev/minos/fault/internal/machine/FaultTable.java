package dev.minos.fault.internal.machine;

import dev.minos.fault.FakeClock;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.fault.internal.machine.FaultRow.Ability;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.fault.internal.process.Limits;
import dev.minos.fault.internal.support.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which faults work on this machine. Remote hosts are probed only when a run starts there. */
final class FaultTable {
    private static final Ability YES = Ability.YES;
    private static final Ability NO_STREAMS = new Ability("needs the TCP streams of a proxy: --network proxy");
    private static final Ability NO_PACKETS =
            new Ability("needs packets, which a proxy does not carry: --network namespace");
    private static final Ability NO_RETURN =
            new Ability("niceness cannot be reset in a user namespace: --network proxy, as root");

    private final @Nullable String namespaces = NamespaceTestbed.obstacle();
    private final Ability inNamespaces = Ability.unless(namespaces);
    private final Ability packets = Ability.unless(Machine.obstacle(Need.PACKETS));

    private FaultTable() {}

    static List<FaultRow> rows() {
        FaultTable table = new FaultTable();
        Map<Mechanism, Support> probed = new EnumMap<>(Mechanism.class);
        List<FaultRow> rows = new ArrayList<>();
        for (FaultKind kind : FaultKind.values()) {
            Support support = probed.computeIfAbsent(kind.mechanism(), table::support);
            String quota = kind.mechanism() == Mechanism.CPU_QUOTA ? Limits.cpuQuotaObstacle() : null;
            String how = quota == null ? kind.mechanism().text() : "periodic pauses; " + quota;
            Ability onHosts = kind.changesBuild() ? new Ability("needs nodes on this machine") : YES;
            kind.examples()
                    .forEach(line -> rows.add(FaultRow.of(line, how, support.proxy(), support.namespace(), onHosts)));
        }
        return List.copyOf(rows);
    }

    private record Support(Ability proxy, Ability namespace) {}

    private Support support(Mechanism mechanism) {
        return switch (mechanism) {
            case SIGNALS, WIPING, BUILDS, RAPID_SIGNALS ->
                both(firstOf(
                        Files.isReadable(Path.of("/proc/self/stat")) ? null : "/proc is missing (Linux only)",
                        shell()));
            case BLOCKING, FILES, RAFT_REQUESTS, MEMBER_REQUESTS, OPERATIONS, FAILPOINTS ->
                new Support(YES, inNamespaces);
            case DELAYING, RAMPING, THROTTLING, STALLING -> new Support(YES, packets);
            case RESETTING, LATE_CLOSING -> new Support(YES, NO_STREAMS);
            case PACKETS -> new Support(NO_PACKETS, packets);
            case FUSE -> {
                Ability fuse = Ability.unless(Machine.obstacle(Need.DISK));
                yield new Support(
                        fuse.isThere() ? new Ability("needs a mount namespace: --network namespace") : fuse, fuse);
            }
            case FAKETIME -> new Support(Ability.unless(FakeClock.obstacle()), inside(FakeClock.obstacle()));
            case CPU_QUOTA -> new Support(Ability.unless(shell()), inNamespaces);
            case PRIORITY -> new Support(Ability.unless(Limits.niceObstacle()), NO_RETURN);
            case MEMORY_LIMIT ->
                new Support(
                        Ability.unless(Limits.memoryObstacle()),
                        new Ability("cgroups are not available in namespaces: --network proxy"));
        };
    }

    private Support both(@Nullable String obstacle) {
        return new Support(Ability.unless(obstacle), Ability.unless(firstOf(obstacle, namespaces)));
    }

    private Ability inside(@Nullable String obstacle) {
        return Ability.unless(firstOf(namespaces, obstacle));
    }

    private static @Nullable String shell() {
        return Tools.find("sh").isPresent() ? null : "sh is missing: apt-get install dash";
    }

    private static @Nullable String firstOf(@Nullable String first, @Nullable String second) {
        return first == null ? second : first;
    }
}
