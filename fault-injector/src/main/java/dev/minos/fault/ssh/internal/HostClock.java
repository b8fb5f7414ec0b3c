package dev.minos.fault.ssh.internal;

import dev.minos.fault.FakeClock;
import dev.minos.fault.internal.clock.ClockReader;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fake clocks for the processes of a host. Settings go to a shell that stays open there, so that the offset can change
 * every few milliseconds.
 */
public final class HostClock implements FakeClock.Machine {
    private static final String LIBRARIES =
            "ls /usr/lib/*-linux-gnu/faketime/libfaketimeMT.so.1 /usr/lib64/faketime/libfaketimeMT.so.1"
                    + " /usr/lib/faketime/libfaketimeMT.so.1 /usr/local/lib/faketime/libfaketimeMT.so.1 2>/dev/null"
                    + " | head -n 1";

    private final SshConnection ssh;
    private final String library;
    private final ClockReader reader;
    private final String file;
    private final SshConnection.Listener setter;

    private HostClock(SshConnection ssh, String library, ClockReader reader, String file) throws IOException {
        this.ssh = ssh;
        this.library = library;
        this.reader = reader;
        this.file = file;
        // On a busy host several settings may have come meanwhile: only the last one counts.
        String quoted = SshConnection.quote(file);
        this.setter = ssh.listener("exec bash -c "
                + SshConnection.quote(
                        "while read -r ahead; do while read -t 0; do read -r next || break; ahead=$next; done; "
                                + "echo \"$ahead\" >" + quoted + ".next; mv -f " + quoted + ".next " + quoted
                                + "; done"));
    }

    /** An initially correct clock, set through the file on the host; its directory must exist. */
    public static FakeClock at(SshConnection ssh, String file) throws IOException {
        return FakeClock.on(open(ssh, file));
    }

    static HostClock open(SshConnection ssh, String file) throws IOException {
        String library = ssh.execute(LIBRARIES).text();
        ClockReader reader = reader(ssh, library);
        if (reader == null) {
            throw new IOException(missing(ssh, library));
        }
        HostClock clock = new HostClock(ssh, library, reader, file);
        String ignored = ssh.run("echo +0 >" + SshConnection.quote(file));
        return clock;
    }

    /** Why clocks cannot be faked there, with a remedy; null when they can. */
    public static @Nullable String obstacle(SshConnection ssh) throws IOException {
        String library = ssh.execute(LIBRARIES).text();
        return reader(ssh, library) == null ? missing(ssh, library) : null;
    }

    private static @Nullable ClockReader reader(SshConnection ssh, String library) throws IOException {
        return library.isEmpty()
                ? null
                : ClockReader.find(command -> ssh.execute(line(command)).text(), library);
    }

    private static String missing(SshConnection ssh, String library) {
        return "host " + ssh.host().node() + ": "
                + (library.isEmpty() ? "libfaketime is missing: apt-get install libfaketime" : ClockReader.NONE_WORKS);
    }

    private static String line(List<String> command) {
        return command.stream().map(SshConnection::quote).collect(Collectors.joining(" "));
    }

    /** Removes what libfaketime leaves in shared memory for a process that has just been killed. */
    public static String sweep(long pid) {
        return "for i in 1 2 3 4 5 6 7 8 9 10; do [ -d /proc/" + pid + " ] || break; sleep 0.1; done; rm -f"
                + " /dev/shm/faketime_shm_" + pid + " /dev/shm/sem.faketime_sem_" + pid;
    }

    /** Whether a process that is started like this has such a clock. */
    public static boolean isIn(Map<String, String> environment) {
        return environment.containsKey("FAKETIME_TIMESTAMP_FILE");
    }

    @Override
    public String library() {
        return library;
    }

    @Override
    public String file() {
        return file;
    }

    @Override
    public void set(String ahead) throws IOException {
        setter.tell(ahead);
    }

    @Override
    public FakeClock.Reading read(Map<String, String> environment) throws IOException {
        String real = line(reader.command(Map.of()));
        String output = ssh.run(real + "; " + line(reader.command(environment)) + "; " + real);
        List<Long> times = ClockReader.millis(output);
        if (times.size() != 3) {
            throw new IOException("host " + ssh.host().node() + ": cannot read the fake clock: " + output);
        }
        return new FakeClock.Reading(times.get(0), times.get(1), times.get(2));
    }

    @Override
    public boolean rules(long pid) throws IOException {
        return ssh.execute("grep -q libfaketime /proc/" + pid + "/maps && ! grep -q -a -F '" + FakeClock.GO + "' /proc/"
                                + pid + "/exe")
                        .code()
                == 0;
    }
}
