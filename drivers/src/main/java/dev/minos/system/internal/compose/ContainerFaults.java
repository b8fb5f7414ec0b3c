package dev.minos.system.internal.compose;

import dev.minos.fault.Fault;
import dev.minos.fault.LinkFault;
import dev.minos.fault.Tools;
import dev.minos.fault.Trouble;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.fault.ssh.internal.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which faults work in containers on this machine. Contacts no engine. Belongs to one thread. */
public final class ContainerFaults {
    static final String UNAVAILABLE = "is not available in containers";

    private @Nullable Function<Trouble, @Nullable String> shaping;

    /** What is missing for {@code --compose} itself; null if nothing. */
    public static @Nullable String engineObstacle() {
        return Engine.obstacle();
    }

    /** The rest of a sentence about a fault that cannot be injected; null if it can. */
    public @Nullable String obstacle(Fault fault) {
        return switch (FaultKind.of(fault).mechanism().inContainers()) {
            case ENGINE -> null;
            case VOLUMES -> isRoot() ? null : "needs root, to empty the container's volumes";
            case FIREWALL -> networkObstacle();
            case SHAPER -> shaperObstacle(fault);
            case NO -> UNAVAILABLE;
        };
    }

    private @Nullable String shaperObstacle(Fault fault) {
        String obstacle = networkObstacle();
        if (obstacle != null) {
            return obstacle;
        }
        try {
            if (shaping == null) {
                shaping = new Here().shapingObstacles();
            }
            obstacle = shaping.apply(
                    fault instanceof LinkFault link
                            ? link.trouble()
                            : new Trouble.Delay(Duration.ofMillis(1), Duration.ZERO));
        } catch (IOException e) {
            obstacle = e.getMessage();
        }
        return obstacle == null ? null : "is not available on " + obstacle;
    }

    static @Nullable String networkObstacle() {
        if (!isRoot()) {
            return "needs root, to enter the containers' network namespaces";
        }
        return Stream.of("nsenter", "nft", "bash")
                        .allMatch(tool -> Tools.find(tool).isPresent())
                ? null
                : "needs nsenter, nft and bash: apt-get install util-linux nftables bash";
    }

    static boolean isRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException notLinux) {
            return false;
        }
    }

    static SshConnection.Output shell(List<String> prefix, String command) throws IOException {
        Commands.Result result = Commands.run(Commands.concat(prefix, List.of("sh", "-c", "exec 2>&1; " + command)));
        return new SshConnection.Output(result.code(), (result.out() + "\n" + result.err()).strip());
    }

    /** Only for trying out queues, which {@link #shapingObstacles} does in a namespace of its own. */
    private record Here() implements Shell {
        @Override
        public String label() {
            return "this machine";
        }

        @Override
        public InetAddress address() {
            return InetAddress.getLoopbackAddress();
        }

        @Override
        public SshConnection.Output execute(String command) throws IOException {
            return shell(List.of(), command);
        }
    }
}
