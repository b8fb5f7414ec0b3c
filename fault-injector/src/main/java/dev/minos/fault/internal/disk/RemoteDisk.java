package dev.minos.fault.internal.disk;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.language.DiskTrouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A disk that a {@link DiskServer} on another machine holds. It sends one request at a time. */
public final class RemoteDisk implements Disk {
    /** The timeout of a request. A fault may delay an fsync by a minute, and a probe of the disk makes one. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    /** A wait for an fsync is split into requests of this length, so that other requests wait no longer than that. */
    private static final long SLICE_MILLIS = 200;

    /** The connection to the server. */
    public interface Line extends AutoCloseable {
        /** Sends a line and waits for the response, at most for the given time. */
        String ask(String line, Duration patience) throws IOException;

        @Override
        void close() throws IOException;
    }

    private final Path directory;
    private final Line server;
    private final List<DiskTrouble> troubles = new CopyOnWriteArrayList<>();

    /** @param directory the directory as the node sees it, a path on that machine */
    public RemoteDisk(Path directory, Line server) {
        this.directory = directory;
        this.server = server;
    }

    /** Returns the result in a response, without the leading {@code ok}. Throws if the response is an error. */
    public static String said(String answer) throws IOException {
        if (answer.startsWith(DiskServer.OK)) {
            return answer.substring(DiskServer.OK.length());
        }
        throw new IOException(
                answer.startsWith(DiskServer.ERROR) ? answer.substring(DiskServer.ERROR.length()) : answer);
    }

    private String ask(String line) throws IOException {
        return said(server.ask(line, PATIENCE));
    }

    private void tell(String line) throws IOException {
        String ignored = ask(line);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void impose(DiskTrouble trouble) throws IOException {
        tell("impose " + trouble.line());
        troubles.add(trouble);
    }

    @Override
    public void lift(DiskTrouble trouble) throws IOException {
        tell("lift " + trouble.line());
        troubles.remove(trouble);
    }

    @Override
    public Collection<DiskTrouble> troubles() {
        return List.copyOf(troubles);
    }

    @Override
    public Look look() throws IOException {
        String[] words = ask("look").split(" ", 4);
        return new Look(
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Integer.parseInt(words[2]),
                Duration.ofNanos(Long.parseLong(words[3])));
    }

    @Override
    public Loss powerFailure() throws IOException {
        return loss(ask("fail"));
    }

    @Override
    public Loss tornPowerFailure(long seed) throws IOException {
        return loss(ask("tear " + seed));
    }

    private static Loss loss(String answer) {
        String[] words = answer.split(" ", 5);
        boolean isTorn = words.length == 5;
        return new Loss(
                Integer.parseInt(words[0]),
                Integer.parseInt(words[1]),
                Integer.parseInt(words[2]),
                isTorn ? words[4] : null,
                isTorn && Boolean.parseBoolean(words[3]));
    }

    @Override
    public boolean isUsed() throws IOException {
        return Boolean.parseBoolean(ask("used"));
    }

    @Override
    public boolean holdFsync(String glob, Duration patience) throws IOException {
        return hold("hold ", glob, patience);
    }

    @Override
    public boolean holdFsyncOfSectors(String glob, Duration patience) throws IOException {
        return hold("hold-sectors ", glob, patience);
    }

    private boolean hold(String command, String glob, Duration patience) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        boolean held;
        do {
            held = Boolean.parseBoolean(ask(command + Math.min(SLICE_MILLIS, patience.toMillis()) + " " + glob));
        } while (!held && System.nanoTime() - deadline < 0);
        return held;
    }

    @Override
    public void releaseFsync() throws IOException {
        tell("release");
    }

    @Override
    public void sync() throws IOException {
        tell("sync");
    }

    @Override
    public boolean showsOnlyWhatIsDurable() throws IOException {
        return Boolean.parseBoolean(ask("durable"));
    }

    @Override
    public long met(DiskTrouble trouble) throws IOException {
        return Long.parseLong(ask("met " + trouble.line()));
    }

    @Override
    public String unsupportedCalls() throws IOException {
        return ask("unsupported");
    }

    @Override
    public String counters() throws IOException {
        return ask("counters");
    }

    @Override
    public void close() throws IOException {
        try (server) {
            tell("close");
        }
    }
}
