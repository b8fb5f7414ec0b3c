package dev.minos.drivers.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

/** A RESP server on loopback that responds as a test says. In a response, {@code |} stands for the end of a line. */
final class ScriptedServer implements AutoCloseable {
    static final String HANG_UP = "hang up";

    final List<List<String>> commands = new CopyOnWriteArrayList<>();
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Function<List<String>, String> script;

    ScriptedServer(Function<List<String>, String> script) throws IOException {
        this.script = script;
        new Thread(this::accept, "scripted-server").start();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort());
    }

    List<String> names() {
        return commands.stream().map(command -> command.get(0)).toList();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                sockets.add(socket);
                new Thread(() -> serve(socket), "scripted-connection").start();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            RedisInputStream in = new RedisInputStream(socket.getInputStream());
            while (true) {
                List<String> command = ((List<?>) Protocol.read(in))
                        .stream().map(word -> new String((byte[]) word, UTF_8)).toList();
                commands.add(command);
                String response = script.apply(command);
                if (response.equals(HANG_UP)) {
                    return;
                }
                socket.getOutputStream().write(response.replace("|", "\r\n").getBytes(UTF_8));
            }
        } catch (IOException | JedisConnectionException gone) {
            // The client has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
