package dev.minos.fault.ssh.internal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.common.channel.ChannelPipedInputStream;

/** A program on a host that answers each line with a line. Safe for use by many threads, which take turns. */
public final class RemoteShell {
    private static final Duration END = Duration.ofSeconds(10);

    private final String host;
    private final ChannelExec channel;
    private final OutputStream lines;
    private final ChannelPipedInputStream bytes;
    private final BufferedReader answers;
    private final ReentrantLock turn = new ReentrantLock(true);

    /** @param channel to the program, open */
    public RemoteShell(String host, ChannelExec channel) {
        this.host = host;
        this.channel = channel;
        this.lines = channel.getInvertedIn();
        this.bytes = (ChannelPipedInputStream) channel.getInvertedOut();
        this.answers = new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
    }

    public String ask(String line, Duration patience) throws IOException {
        turn.lock();
        try {
            lines.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            lines.flush();
            return hear(patience);
        } finally {
            turn.unlock();
        }
    }

    /** The next line; whoever is late has said its last word, or later answers would belong to other questions. */
    public String hear(Duration patience) throws IOException {
        bytes.setTimeout(patience.toMillis());
        try {
            String answer = answers.readLine();
            if (answer != null) {
                return answer;
            }
        } catch (IOException late) {
            channel.close();
            throw new IOException("host " + host + " is not responding: " + late.getMessage(), late);
        }
        throw new IOException("host " + host + " closed the channel: the remote program has exited");
    }

    /** Ends the program's input; whether the program has ended then. */
    public boolean end() throws IOException {
        lines.close();
        return channel.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), END).contains(ClientChannelEvent.CLOSED);
    }
}
