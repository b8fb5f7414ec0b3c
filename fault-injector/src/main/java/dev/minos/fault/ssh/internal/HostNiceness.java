package dev.minos.fault.ssh.internal;

import dev.minos.fault.Limit;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Every thread of a process group of a host is nice; threads that these start are, too. */
public final class HostNiceness implements Limit {
    private final SshConnection ssh;
    private final long group;
    private final long pid;
    private final int level;
    private int before;

    public HostNiceness(SshConnection ssh, long group, long pid, int level) {
        this.ssh = ssh;
        this.group = group;
        this.pid = pid;
        this.level = level;
    }

    /** Whether niceness can be taken back there, which takes a privilege; tried on a shell of its own. */
    public static @Nullable String obstacle(SshConnection ssh) throws IOException {
        return ssh.execute("sh -c 'renice 1 -p $$ && renice 0 -p $$'").code() == 0
                ? null
                : "user " + ssh.host().user()
                        + " cannot reset niceness, or renice is missing: log in as root, apt-get install util-linux";
    }

    @Override
    public void impose() throws IOException {
        String first = levels().split("\\s+", -1)[0];
        before = first.isEmpty() ? 0 : Integer.parseInt(first);
        renice(level);
    }

    @Override
    public void lift() throws IOException {
        renice(before);
    }

    /** One that has ended meanwhile is left alone. */
    private void renice(int wanted) throws IOException {
        // With -n, BusyBox would add the number to the current niceness.
        String ignored = ssh.run("renice " + wanted + " -g " + group + " || ! kill -0 " + pid);
    }

    @Override
    public boolean isInForce() throws IOException {
        return levels().equals(String.valueOf(level));
    }

    @Override
    public String describe() throws IOException {
        return "its threads have niceness " + levels().replace("\n", ", ");
    }

    /** The different ones of all threads; nothing when it has ended. */
    private String levels() throws IOException {
        return ssh.execute("sed 's/.*) //' /proc/" + pid + "/task/*/stat 2>/dev/null | cut -d' ' -f17 | sort -nu")
                .text();
    }
}
