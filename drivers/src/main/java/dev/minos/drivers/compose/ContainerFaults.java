package dev.minos.drivers.compose;

import dev.minos.fault.Fault;
import dev.minos.fault.LinkFault;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.fault.ssh.internal.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which faults work in containers on this machine. Contacts no engine. Thread-safe. */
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
            case FIREWALL -> networkObstacle();
            case SHAPER ->
                obstacle(
                        fault instanceof LinkFault link
                                ? link.trouble()
                                : new Trouble.Delay(Duration.ofMillis(1), Duration.ZERO));
            case NO -> UNAVAILABLE;
        };
    }

    /** Where this user may not make a namespace to try queues in, only a running cluster can tell. */
    synchronized @Nullable String obstacle(Trouble trouble) {
        String obstacle = networkObstacle();
        if (obstacle != null || trouble instanceof Trouble.Cut) {
            return obstacle;
        }
        try {
            if (shaping == null) {
                Shell here = new Here();
                shaping = here.tryQueues("true").code() == 0 ? here.shapingObstacles() : any -> null;
            }
            obstacle = shaping.apply(trouble);
        } catch (IOException e) {
            obstacle = e.getMessage();
        }
        return obstacle == null ? null : "is not available on " + obstacle;
    }

    static @Nullable String networkObstacle() {
        return Stream.of("nft", "bash", "sed", "grep", "tar", "ldd")
                .filter(tool -> Tools.find(tool).isEmpty())
                .map(tool -> "needs " + tool + " on this machine, for the sidecar's image"
                        + (tool.equals("nft") ? ": apt-get install nftables" : ""))
                .findFirst()
                .orElse(null);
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
            Commands.Result result =
                    Commands.run(List.of("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; exec 2>&1; " + command));
            return new SshConnection.Output(result.code(), result.out());
        }

        @Override
        public SshConnection.Output tryQueues(String script) throws IOException {
            return execute(
                    "unshare --map-root-user --net sh -c " + SshConnection.quote("ip link set lo up && " + script));
        }
    }
}
