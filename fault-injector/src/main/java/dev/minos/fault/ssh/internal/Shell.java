package dev.minos.fault.ssh.internal;

import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs commands in the network of one node: on its host, or in its container's network namespace. */
public interface Shell {
    /** For messages, such as "host n1". */
    String label();

    /** Where its peers reach it. */
    InetAddress address();

    SshConnection.Output execute(String command) throws IOException;

    /** The output of a command that must succeed. */
    default String run(String command) throws IOException {
        SshConnection.Output output = execute(command);
        if (output.code() != 0) {
            throw new IOException(label() + ": '" + command + "' failed: " + output.text());
        }
        return output.text();
    }

    /** A command that undoes a change when the testbed ends, unless the network ends with it. */
    default void atEnd(String command) throws IOException {}

    /** False while the network does not exist. */
    default boolean isUp() {
        return true;
    }

    /** A TCP port that accepts connections even while the node is down; 0 if there is none. */
    default int daemonPort() {
        return 0;
    }

    /** Runs a script that tries out queues on the device {@code lo}, and leaves none of them. */
    default SshConnection.Output tryQueues(String script) throws IOException {
        return execute("unshare --net sh -c " + SshConnection.quote("ip link set lo up && " + script));
    }

    /** Tries out queues. The result says why a trouble cannot be had here, or null. */
    default Function<Trouble, @Nullable String> shapingObstacles() throws IOException {
        return Shaper.of(this, List.of())::obstacle;
    }

    static Shell of(SshConnection ssh) {
        return new Shell() {
            @Override
            public String label() {
                return "host " + ssh.host().node();
            }

            @Override
            public InetAddress address() {
                return ssh.host().address();
            }

            @Override
            public SshConnection.Output execute(String command) throws IOException {
                return ssh.execute(command);
            }

            @Override
            public void atEnd(String command) throws IOException {
                ssh.atEnd(command);
            }

            @Override
            public int daemonPort() {
                return ssh.host().ssh().port();
            }
        };
    }
}
