package dev.minos.fault.ssh.internal;

import com.sun.jna.Native;
import dev.minos.fault.Disk;
import dev.minos.fault.internal.disk.DiskServer;
import dev.minos.fault.internal.disk.RemoteDisk;
import dev.minos.fault.internal.linux.FuseMount;
import dev.minos.fault.internal.support.Trees;
import dev.minos.fault.ssh.SshConnection;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Disks with fault injection on a host. The program that serves them is copied there. */
public final class HostDisk {
    private static final Duration START = Duration.ofSeconds(30);
    private static final String JAVA = "${JAVA_HOME:+$JAVA_HOME/bin/}java -XX:+IgnoreUnrecognizedVMOptions";
    /** The oldest Java whose classes it can be. */
    private static final int RELEASE = 17;

    private HostDisk() {}

    /** Why such disks are unavailable, with a remedy; null when they are available. */
    public static @Nullable String obstacle(SshConnection ssh) throws IOException {
        String host = "host " + ssh.host().node() + ": ";
        if (!ssh.execute("id -u").text().equals("0")) {
            return host + "disk faults need root to mount a file system: set user: root";
        }
        if (ssh.execute("[ -c " + FuseMount.DEVICE + " ]").code() != 0) {
            return host + FuseMount.DEVICE + " is missing: modprobe fuse";
        }
        String version = ssh.execute(JAVA + " -XshowSettings:properties -version 2>&1"
                        + " | sed -n 's/ *java.specification.version = \\([0-9]*\\).*/\\1/p'")
                .text();
        return version.isEmpty() || Integer.parseInt(version) < RELEASE
                ? host + "disk faults need Java " + RELEASE + " or newer: apt-get install openjdk-" + RELEASE
                        + "-jre-headless"
                : null;
    }

    /**
     * An empty disk over an empty directory; both are paths on the host. The program and the durable data are beside
     * it, in {@code home}.
     *
     * @param seed determines which requests fail under a fault
     */
    public static Disk over(SshConnection ssh, Path directory, Path home, long seed) throws IOException {
        Path programs = Files.createDirectories(home.resolve("programs"));
        for (Class<?> needed : List.of(DiskServer.class, Native.class)) {
            bring(origin(needed), programs);
        }
        String quoted = SshConnection.quote(directory.toString());
        ssh.atEnd("umount -l " + quoted);
        RemoteShell server = ssh.converse("cd " + SshConnection.quote(programs.toString()) + " && exec " + JAVA
                + " --enable-native-access=ALL-UNNAMED -Xmx256m -XX:+UseSerialGC -Djna.tmpdir=. -cp 'classes:*' "
                + DiskServer.class.getName() + " "
                + quoted
                + " " + SshConnection.quote(home.resolve("store").toString()) + " " + seed + " 2>errors");
        long pid;
        try {
            pid = Long.parseLong(RemoteDisk.said(server.hear(START)));
            ssh.guard(pid);
        } catch (IOException | NumberFormatException e) {
            boolean ignored = server.end();
            throw new IOException(
                    "host " + ssh.host().node() + " cannot mount a FUSE disk: " + e.getMessage() + " "
                            + Files.readString(programs.resolve("errors")).strip(),
                    e);
        }
        return new RemoteDisk(directory, new RemoteDisk.Line() {
            @Override
            public String ask(String line, Duration patience) throws IOException {
                return server.ask(line, patience);
            }

            @Override
            public void close() throws IOException {
                if (server.end()) {
                    ssh.forget(pid);
                }
            }
        });
    }

    /** The archive or the directory that a class comes from. */
    private static Path origin(Class<?> needed) throws IOException {
        try {
            return Path.of(
                    needed.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot locate the jar or directory of " + needed, e);
        }
    }

    private static void bring(Path origin, Path programs) throws IOException {
        if (Files.isDirectory(origin)) {
            Trees.copy(origin, programs.resolve("classes"));
        } else {
            Files.copy(origin, programs.resolve(String.valueOf(origin.getFileName())));
        }
    }
}
