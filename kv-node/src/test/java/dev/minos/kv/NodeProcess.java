package dev.minos.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One run of a node in a JVM of its own. Any thread. */
public final class NodeProcess implements NodeRun {
    private final Process process;
    private final Path log;
    private volatile boolean isPaused;

    /** @param log is appended to, so it also has the node's earlier runs */
    NodeProcess(List<String> jvmFlags, String classPath, List<String> arguments, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(jvmFlags);
        command.addAll(List.of("-cp", classPath, NodeMain.class.getName()));
        command.addAll(arguments);
        this.log = log;
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    public long pid() {
        return process.pid();
    }

    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    public void pause() throws IOException, InterruptedException {
        isPaused = true;
        signal("STOP");
    }

    public void resume() throws IOException, InterruptedException {
        signal("CONT");
        isPaused = false;
    }

    boolean isPaused() {
        return isPaused;
    }

    private void signal(String name) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + name, String.valueOf(pid())).start();
        assertEquals(0, kill.waitFor(), "kill -" + name);
    }

    @Override
    public void terminate() {
        process.destroy();
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public int exitCode() {
        return process.exitValue();
    }

    @Override
    public String output() {
        try {
            return new String(Files.readAllBytes(log), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
