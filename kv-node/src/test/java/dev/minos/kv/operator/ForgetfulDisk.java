package dev.minos.kv.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.fault.internal.disk.DiskServer;
import dev.minos.fault.internal.disk.RemoteDisk;
import dev.minos.fault.internal.disk.VolatileDisk;
import dev.minos.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The fault injector's FUSE disk over a data directory. Its server is a process with a mount namespace of its own, which the
 * node enters. So it needs no root, and the mount ends with these processes.
 */
final class ForgetfulDisk implements RemoteDisk.Line {
    private static final List<String> UNSHARE = List.of("unshare", "--user", "--map-root-user", "--mount");
    private static final Duration START = Duration.ofSeconds(60);

    private final Path data;
    private final Process server;
    private final BufferedReader answers;

    ForgetfulDisk(Path data) throws IOException {
        this.data = data;
        List<String> command = new ArrayList<>(UNSHARE);
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-Djna.tmpdir=" + data.getParent()));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), DiskServer.class.getName()));
        command.addAll(List.of(data.toString(), data + ".durable", "1"));
        server = new ProcessBuilder(command)
                .redirectError(Path.of(data + ".disk.log").toFile())
                .start();
        answers = server.inputReader(UTF_8);
        try {
            String unusedPid = RemoteDisk.said(hear(START));
        } catch (IOException | AssertionError e) {
            server.destroyForcibly();
            throw e;
        }
    }

    /** Why this machine has no such disks. */
    static Optional<String> obstacle() throws IOException, InterruptedException {
        String obstacle = VolatileDisk.obstacle();
        if (obstacle != null) {
            return Optional.of(obstacle);
        }
        List<String> trial = new ArrayList<>(UNSHARE);
        trial.add("true");
        return new ProcessBuilder(trial).start().waitFor() == 0
                ? Optional.empty()
                : Optional.of("the kernel refuses user namespaces");
    }

    /** Runs the rest of a command line where the disk is mounted. */
    List<String> entrance() {
        return List.of("nsenter", "--target", "" + server.pid(), "--user", "--mount", "--preserve-credentials");
    }

    /** A small file of the data directory, or "". Only a process in the server's namespaces may read it. */
    String read(String name) throws IOException {
        List<String> command = new ArrayList<>(entrance());
        command.addAll(List.of("cat", data.resolve(name).toString()));
        Process cat = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        Await.until("the content of " + name, () -> !cat.isAlive());
        return new String(cat.getInputStream().readAllBytes(), UTF_8);
    }

    /** Drops all that was not synced, and describes it. The node must be dead. */
    String losePower() throws IOException {
        return new RemoteDisk(data, this).powerFailure().toString();
    }

    @Override
    public String ask(String line, Duration patience) throws IOException {
        server.getOutputStream().write((line + "\n").getBytes(UTF_8));
        server.getOutputStream().flush();
        return hear(patience);
    }

    private String hear(Duration patience) throws IOException {
        Await.until("the disk of " + data, patience, () -> answers.ready() || !server.isAlive());
        return String.valueOf(answers.readLine());
    }

    /** Leaves the files in the data directory. */
    @Override
    public void close() throws IOException {
        try {
            server.getOutputStream().close();
            Await.until("the disk of " + data + " to close", () -> !server.isAlive());
        } finally {
            server.destroyForcibly();
        }
    }
}
