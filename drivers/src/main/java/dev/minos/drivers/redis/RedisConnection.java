package dev.minos.drivers.redis;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.preflight.Excerpt;
import java.io.FilterInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.RedisOutputStream;

/**
 * Speaks RESP through Jedis on one socket, which is never reconnected. RESP matches responses to commands by order
 * only, so the socket is closed as soon as a response is missing. Belongs to one thread.
 *
 * <p>A response is a {@code String}, a {@code Long}, null, an {@link ErrorResponse}, or a list of these.
 */
final class RedisConnection implements AutoCloseable {
    private final Socket socket;
    private final RedisOutputStream out;
    private final RedisInputStream in;
    private long deadlineNanos;

    /** An error that the server sent. */
    record ErrorResponse(String text) {}

    /** The server responded with an error to a command that must succeed. */
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1;

        /** The command's name, in upper case. */
        final String command;
        /** The server's own text, with credentials masked. */
        final String error;

        private RejectedException(RedisCommand command, ErrorResponse error) {
            super(command.shown() + " was rejected: " + Excerpt.of(error.text()));
            this.command = command.name();
            this.error = error.text();
        }
    }

    /** The server responded in another protocol, such as HTTP or TLS. */
    static final class NotRespException extends IOException {
        private static final long serialVersionUID = 1;

        private NotRespException(Exception cause) {
            super("not a RESP response", cause);
        }
    }

    private RedisConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.out = new RedisOutputStream(socket.getOutputStream());
        this.in = new RedisInputStream(new FilterInputStream(socket.getInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                socket.setSoTimeout(millisUntil(deadlineNanos));
                return super.read(bytes, offset, length);
            }
        });
    }

    /** Connects and sends the commands that every connection starts with. */
    static RedisConnection open(InetSocketAddress address, List<RedisCommand> greeting, long deadlineNanos)
            throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(address, millisUntil(deadlineNanos));
            RedisConnection connection = new RedisConnection(socket);
            for (RedisCommand command : greeting) {
                connection.greet(command, deadlineNanos);
            }
            return connection;
        } catch (IOException e) {
            socket.close();
            throw e instanceof RejectedException ? e : new IOException(HttpExchange.reason(e), e);
        }
    }

    /**
     * Sends one opening command, and tolerates old servers. Before Redis 6, AUTH takes no user. Before Redis 7,
     * Sentinel has no DEBUG, and is only slower without it.
     */
    private void greet(RedisCommand command, long deadlineNanos) throws IOException {
        try {
            require(command, deadlineNanos);
        } catch (RejectedException e) {
            String refusal = String.join(" ", command.words()) + " " + e.error;
            if (refusal.matches("(?is)AUTH default .*wrong number of arguments.*")) {
                // A server without a password rejects this too. A wrong password shows in the next response.
                send(RedisCommand.of("AUTH", command.words().get(2)), deadlineNanos);
            } else if (!refusal.matches("(?is)SENTINEL DEBUG .*unknown (sentinel )?subcommand.*")) {
                throw e;
            }
        }
    }

    private static int millisUntil(long deadlineNanos) throws SocketTimeoutException {
        long nanos = deadlineNanos - System.nanoTime();
        if (nanos <= 0) {
            throw new SocketTimeoutException();
        }
        return (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
    }

    /**
     * Sends a command and returns the response.
     *
     * @throws IOException with a reason of a few words, if no complete response arrived
     */
    @Nullable
    Object send(RedisCommand command, long deadlineNanos) throws IOException {
        this.deadlineNanos = deadlineNanos;
        CommandArguments arguments = new CommandArguments(() -> command.name().getBytes(StandardCharsets.UTF_8));
        // Jedis 5 has no overload for byte arrays.
        command.words().stream().skip(1).forEach(word -> arguments.add((Object) word.getBytes(StandardCharsets.UTF_8)));
        try {
            Protocol.sendCommand(out, arguments);
            out.flush();
            return decoded(Protocol.read(in));
        } catch (JedisDataException e) {
            return new ErrorResponse(command.masked(String.valueOf(e.getMessage())));
        } catch (IOException | RuntimeException e) {
            close();
            throw failure(e);
        }
    }

    /** Sends a command and returns the response, but throws a {@link RejectedException} if that is an error. */
    @Nullable
    Object require(RedisCommand command, long deadlineNanos) throws IOException {
        Object response = send(command, deadlineNanos);
        if (response instanceof ErrorResponse error) {
            throw new RejectedException(command, error);
        }
        return response;
    }

    private static IOException failure(Exception trouble) {
        if ((trouble instanceof IOException ? trouble : trouble.getCause()) instanceof IOException cause) {
            return new IOException(HttpExchange.reason(cause), trouble);
        }
        return String.valueOf(trouble.getMessage()).contains("end of stream")
                ? new IOException("connection closed", trouble)
                : new NotRespException(trouble);
    }

    private static @Nullable Object decoded(@Nullable Object response) {
        if (response instanceof List<?> elements) {
            List<@Nullable Object> list = new ArrayList<>();
            elements.forEach(element -> list.add(decoded(element)));
            return list;
        }
        if (response instanceof JedisDataException error) {
            return new ErrorResponse(String.valueOf(error.getMessage()));
        }
        return response instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : response;
    }

    /** Formats a response for a message. */
    static String shown(@Nullable Object response) {
        if (response instanceof List<?> elements) {
            return elements.stream().map(RedisConnection::shown).collect(Collectors.joining(", ", "[", "]"));
        }
        if (response instanceof ErrorResponse error) {
            return "(error) " + error.text();
        }
        return response == null ? "(nil)" : response instanceof String text ? '"' + text + '"' : response.toString();
    }

    boolean isOpen() {
        return !socket.isClosed();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // The socket is not used again either way.
        }
    }
}
