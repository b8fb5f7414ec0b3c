package dev.minos.fault.ssh;

import dev.minos.fault.internal.support.Tools;
import dev.minos.fault.internal.support.Trees;
import dev.minos.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Hosts for tests: a network namespace each, joined by a bridge, with a real sshd inside. Needs root. */
public final class Hosts implements AutoCloseable {
    static final int PORT = 2222;
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private final Path directory;
    private final long mark = ProcessHandle.current().pid() % 10_000;
    /** One of 8,192 networks of six addresses, so that test JVMs that run side by side do not share one. */
    private final int subnet = (int) (mark % 8_192);

    private final String bridge = "mn" + mark;
    private final List<String> namespaces = new ArrayList<>();
    private final List<Process> daemons = new ArrayList<>();

    private Hosts(Path directory) {
        this.directory = directory;
    }

    /** Why there can be none here, null when there can. */
    public static @Nullable String obstacle() {
        if (!"root".equals(System.getProperty("user.name"))) {
            return "only root makes network namespaces with sshd in them";
        }
        for (String tool : List.of("sshd", "ssh-keygen", "ip", "bash")) {
            if (Tools.find(tool).isEmpty()) {
                return tool + " is missing: apt-get install openssh-server iproute2 nftables";
            }
        }
        try {
            Tools.run(List.of("unshare", "--net", "nft", "list", "tables"));
            return null;
        } catch (IOException e) {
            return "no network namespace can be made, or nft is missing: " + e.getMessage();
        }
    }

    public static Hosts start(Path directory, int number) throws IOException {
        Hosts hosts = new Hosts(directory);
        try {
            hosts.keys();
            hosts.sh("ip link add " + hosts.bridge + " type bridge && ip addr add " + hosts.address(0) + "/29 dev "
                    + hosts.bridge + " && ip link set " + hosts.bridge + " up");
            for (int i = 1; i <= number; i++) {
                hosts.add(i);
            }
            return hosts;
        } catch (IOException | RuntimeException e) {
            hosts.close();
            throw e;
        }
    }

    private void keys() throws IOException {
        for (String name : List.of("key", "hostkey", "otherkey")) {
            sh("ssh-keygen -q -t ed25519 -N '' -C test -f " + directory.resolve(name));
        }
        Files.createDirectories(Path.of("/run/sshd"));
        Files.writeString(
                directory.resolve("sshd_config"),
                String.join(
                        "\n",
                        "Port " + PORT,
                        "HostKey " + directory.resolve("hostkey"),
                        "AuthorizedKeysFile " + directory.resolve("key.pub"),
                        "StrictModes no",
                        // Start-up files of whoever runs this test may be slow, or do anything.
                        "SetEnv HOME=" + directory + " PATH=" + directory.resolve("bin") + ":" + SYSTEM_PATH,
                        "UsePAM no",
                        "PasswordAuthentication no",
                        "KbdInteractiveAuthentication no",
                        "PermitRootLogin prohibit-password",
                        "PidFile none",
                        "MaxSessions 10",
                        "Subsystem sftp internal-sftp",
                        ""));
    }

    private void add(int number) throws IOException {
        String namespace = "minos-" + mark + "-" + number;
        String end = bridge + "." + number;
        sh("ip netns add " + namespace);
        namespaces.add(namespace);
        sh("ip link add " + end + " type veth peer name eth0 netns " + namespace + " && ip link set " + end + " master "
                + bridge + " up");
        inside(number, "ip addr add " + address(number) + "/29 dev eth0 && ip link set eth0 up && ip link set lo up");
        // Its own network and nothing else: 'ip netns exec' would hide the machine's control groups.
        daemons.add(new ProcessBuilder(
                        "nsenter",
                        "--net=/run/netns/" + namespace,
                        "/usr/sbin/sshd",
                        "-D",
                        "-e",
                        "-f",
                        directory.resolve("sshd_config").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("sshd" + number + ".log").toFile())
                .start());
        String known = "[" + address(number) + "]:" + PORT + " " + Files.readString(directory.resolve("hostkey.pub"));
        Files.writeString(
                directory.resolve("known_hosts"),
                (Files.exists(directory.resolve("known_hosts"))
                                ? Files.readString(directory.resolve("known_hosts"))
                                : "")
                        + known);
        Await.until("the sshd of host " + number, () -> reaches(number, number));
    }

    /** Puts a shell script before the program of this name on every host; it finds the real one with {@code real}. */
    public void fake(String program, String script) throws IOException {
        Path file = Files.createDirectories(directory.resolve("bin")).resolve(program);
        Files.writeString(file, "#!/bin/sh\nreal() { PATH=" + SYSTEM_PATH + " " + program + " \"$@\"; }\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    public void removeFakes() throws IOException {
        Trees.remove(directory.resolve("bin"));
    }

    public String address(int number) {
        return "10.213." + subnet / 32 + "." + (subnet % 32 * 8 + number + 1);
    }

    public RemoteHost host(int number) throws IOException {
        return host(number, "key", "known_hosts");
    }

    public RemoteHost host(int number, String key, String knownHosts) throws IOException {
        return new RemoteHost(
                "n" + number,
                new RemoteHost.Endpoint(address(number), PORT),
                InetAddress.getByName(address(number)),
                "root",
                directory.resolve(key),
                directory.resolve(knownHosts));
    }

    /** Whether a TCP connection from one host to another's sshd is made within a second. */
    boolean reaches(int from, int to) {
        try {
            inside(from, "timeout 1 bash -c 'exec 3<>/dev/tcp/" + address(to) + "/" + PORT + "'");
            return true;
        } catch (IOException no) {
            return false;
        }
    }

    /** What becomes of a connection from one host to another's sshd, which greets whoever connects. */
    public enum Talk {
        GREETED,
        REFUSED,
        /** It is made, and nothing comes. */
        MUTE,
        SILENT
    }

    public Talk talk(int from, int to) throws IOException {
        String code = inside(
                from,
                "timeout 1.5 bash -c 'exec 3<>/dev/tcp/" + address(to) + "/" + PORT
                        + " || exit 7; read -r -t 1 greeting <&3 || exit 8' 2>/dev/null; echo $?");
        return switch (code) {
            case "0" -> Talk.GREETED;
            case "7" -> Talk.REFUSED;
            case "8" -> Talk.MUTE;
            default -> Talk.SILENT;
        };
    }

    public String inside(int number, String script) throws IOException {
        return Tools.run(List.of("ip", "netns", "exec", namespaces.get(number - 1), "sh", "-c", script));
    }

    boolean hasNoRules(int number) {
        try {
            return inside(number, "nft list tables").isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    /** Ends what serves the connections to a host, as a broken line would: nobody says goodbye. */
    public void sever(int number) {
        daemons.get(number - 1).children().forEach(ProcessHandle::destroyForcibly);
    }

    /** Pulls a host's cable, or plugs it in again: nothing tells either end. */
    void cable(int number, String state) throws IOException {
        String ignored = sh("ip link set " + bridge + "." + number + " " + state);
    }

    private String sh(String script) throws IOException {
        return Tools.run(List.of("sh", "-c", script));
    }

    @Override
    public void close() throws IOException {
        for (Process daemon : daemons) {
            daemon.descendants().forEach(ProcessHandle::destroyForcibly);
            daemon.destroyForcibly();
            try {
                daemon.waitFor(10, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        for (int i = 1; i <= namespaces.size(); i++) {
            // With its namespace it would go some time later, and the next hosts have the same names.
            sh("ip link del " + bridge + "." + i + "; ip netns del " + namespaces.get(i - 1));
        }
        sh("ip link del " + bridge);
    }
}
