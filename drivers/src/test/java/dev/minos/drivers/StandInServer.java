package dev.minos.drivers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.StandIn.Behaviour;
import dev.minos.drivers.StandIn.Response;
import dev.minos.fault.internal.support.Threads;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.MultiResponse;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

/** Serves a {@link StandIn} in the protocol of one driver. JDBC has none, so that is a JDBC driver in this JVM. */
final class StandInServer implements AutoCloseable {
    /** By driver, the keys of its system file. The client program only relays its lines. */
    static final Map<String, String> FILES = Map.of(
            "http", """
            requests:
              read: {consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
              write: {put: '/{key}/{value}', answers: [{status: 200, means: ok}, {status: 409, means: fail}]}
            """,
            "process", """
            client: {command: [bash, -c, 'exec 3<>/dev/tcp/$0/$1; cat <&3 & exec cat >&3', '{host}', '{client-port}']}
            """,
            "redis", """
            primary: none
            requests: {read: {consistent: {commands: 'GET {key}', at: node}}, write: {commands: 'SET {key} {value}'}}
            errors: [{contains: REFUSED, means: fail}]
            """,
            "jdbc", """
            url: jdbc:stand-in://{sql}/db
            modes: {consistent: {guarantee: linearizable, isolation: default}}
            requests: {read: 'SELECT {key}', write: 'UPSERT {key} {value}'}
            """,
            "zookeeper", """
            leads: ['true']
            requests: {read: {consistent: {before: nothing}}}
            errors: [{code: NOAUTH, means: fail}]
            """);

    private final StandIn store;
    private final ServerSocket listener = new ServerSocket();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<Driver> registered = new CopyOnWriteArrayList<>();
    private String address = "";

    StandInServer(StandIn store) throws IOException {
        this.store = store;
    }

    void listen(String driver, InetSocketAddress at) throws IOException {
        address = at.getAddress().getHostAddress() + ":" + at.getPort();
        listener.setReuseAddress(true);
        listener.bind(at);
        if (driver.equals("jdbc")) {
            register();
        }
        Threads.start("stand-in", () -> {
            try {
                while (true) {
                    Socket socket = listener.accept();
                    sockets.add(socket);
                    Threads.start("stand-in-connection", () -> serve(driver, socket));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    private void serve(String driver, Socket socket) {
        try (socket) {
            switch (driver) {
                case "http" -> http(socket);
                case "process" -> lines(socket);
                case "redis" -> resp(socket);
                default -> zooKeeper(socket);
            }
        } catch (IOException | JedisConnectionException | InterruptedException gone) {
            // The client has closed the connection.
        }
    }

    private static void send(Socket socket, Response response, String text) throws IOException {
        if (response.kind() == Behaviour.BREAK_OFF) {
            int end = text.contains("|") ? text.indexOf('|') + 1 : text.length() / 2;
            socket.getOutputStream()
                    .write(text.substring(0, end).replace("|", "\r\n").getBytes(UTF_8));
            socket.close();
        } else if (response.kind() != Behaviour.NEVER_ANSWER) {
            socket.getOutputStream().write(text.replace("|", "\r\n").getBytes(UTF_8));
        }
    }

    /** Each read is first redirected to a location that has only a query. */
    private void http(Socket socket) throws IOException, InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith("GET ") && !line.contains("?")) {
                send(
                        socket,
                        new Response(Behaviour.SERVE, null),
                        "HTTP/1.1 307 Moved|Location: ?a|Content-Length: 0||");
            } else if (line.endsWith(" HTTP/1.1")) {
                String path = line.split(" ", -1)[1].replace("?a", "");
                String[] parts = path.split("/", -1);
                Response response = store.serve(parts[1], parts.length > 2 ? parts[2] : null);
                String status = switch (response.kind()) {
                    case REFUSE -> "409 Refused";
                    case REDIRECT_AFTER_EFFECT -> "307 Moved|Location: " + path;
                    default -> response.value() == null ? "404 Absent" : "200 OK";
                };
                String body = Objects.requireNonNullElse(response.value(), "");
                send(socket, response, "HTTP/1.1 " + status + "|Content-Length: " + body.length() + "||" + body);
            }
        }
    }

    private void lines(Socket socket) throws IOException, InterruptedException {
        ObjectMapper json = new ObjectMapper();
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            JsonNode request = json.readTree(line);
            Response response = request.has("key")
                    ? store.serve(
                            request.path("key").asText(), request.path("value").textValue())
                    : new Response(Behaviour.SERVE, null);
            ObjectNode body = json.createObjectNode()
                    .put("in_reply_to", request.path("msg_id").asLong());
            if (response.kind() == Behaviour.SERVE) {
                body.put("type", request.path("type").asText() + "_ok").put("value", response.value());
            } else {
                body.put("type", "error").put("code", 11);
            }
            send(socket, response, body + "\n");
        }
    }

    private void resp(Socket socket) throws IOException, InterruptedException {
        RedisInputStream in = new RedisInputStream(socket.getInputStream());
        while (true) {
            List<String> words = ((List<?>) Protocol.read(in))
                    .stream().map(word -> new String((byte[]) word, UTF_8)).toList();
            boolean isRead = words.get(0).equals("GET");
            Response response = isRead || words.get(0).equals("SET")
                    ? store.serve(words.get(1), isRead ? null : words.get(2))
                    : new Response(Behaviour.SERVE, null);
            String value = response.value();
            String text = switch (response.kind()) {
                case REFUSE -> "-REFUSED|";
                case REDIRECT_AFTER_EFFECT -> "-MOVED 1 " + address + "|";
                default -> !isRead ? "+OK|" : value == null ? "$-1|" : "$" + value.length() + "|" + value + "|";
            };
            send(socket, response, text);
        }
    }

    private void zooKeeper(Socket socket) throws IOException, InterruptedException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt());
        frame(socket, new ConnectResponse(0, 20_000, 1, new byte[16], false));
        while (true) {
            BinaryInputArchive request =
                    BinaryInputArchive.getArchive(new ByteArrayInputStream(in.readNBytes(in.readInt())));
            int xid = request.readInt("xid");
            int type = request.readInt("type");
            Response response = new Response(Behaviour.SERVE, "");
            MultiResponse results = new MultiResponse();
            Record body = results;
            if (type == OpCode.getData) {
                response = store.serve(request.readString("path"), null);
                body = new GetDataResponse(String.valueOf(response.value()).getBytes(UTF_8), new Stat());
            } else if (type == OpCode.multi) {
                MultiOperationRecord operations = new MultiOperationRecord();
                operations.deserialize(request, "request");
                operations.forEach(operation -> results.add(new OpResult.SetDataResult(new Stat())));
                if (operations.iterator().next().toRequestRecord() instanceof SetDataRequest set) {
                    response = store.serve(set.getPath(), new String(set.getData(), UTF_8));
                }
            }
            Code code =
                    response.kind() != Behaviour.SERVE ? Code.NOAUTH : response.value() == null ? Code.NONODE : Code.OK;
            if (response.kind() == Behaviour.BREAK_OFF) {
                send(socket, response, "\0\0\0@half");
            } else if (response.kind() != Behaviour.NEVER_ANSWER) {
                frame(socket, new ReplyHeader(xid, 0, code.intValue()), body);
            }
        }
    }

    private static void frame(Socket socket, Record... records) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (Record record : records) {
            record.serialize(BinaryOutputArchive.getArchive(content), "response");
        }
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        BinaryOutputArchive.getArchive(frame).writeBuffer(content.toByteArray(), "frame");
        frame.writeTo(socket.getOutputStream());
    }

    private void register() throws IOException {
        Connection connection = proxy(Connection.class, (self, method, args) -> switch (method.getName()) {
            case "prepareStatement" -> statement();
            case "isClosed", "getAutoCommit" -> false;
            default -> null;
        });
        String url = "jdbc:stand-in://" + address + "/db";
        Driver driver = proxy(Driver.class, (self, method, args) -> switch (method.getName()) {
            case "acceptsURL" -> url.equals(args[0]);
            case "connect" -> url.equals(args[0]) ? connection : null;
            default -> url;
        });
        try {
            DriverManager.registerDriver(driver);
            registered.add(driver);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    private PreparedStatement statement() {
        Map<Object, String> bound = new HashMap<>();
        return proxy(PreparedStatement.class, (self, method, args) -> switch (method.getName()) {
            case "setString" -> bound.put(args[0], (String) args[1]);
            case "executeQuery" -> row(execute(bound));
            case "execute" -> execute(bound) == null;
            case "getUpdateCount" -> 1;
            default -> null;
        });
    }

    private @Nullable String execute(Map<Object, String> bound) throws SQLException, InterruptedException {
        Response response = store.serve(String.valueOf(bound.get(1)), bound.get(2));
        if (response.kind() == Behaviour.NEVER_ANSWER) {
            store.awaitClose();
        }
        if (response.kind() != Behaviour.SERVE) {
            throw new SQLException("refused", "25006");
        }
        return response.value();
    }

    private static ResultSet row(@Nullable String value) {
        AtomicBoolean isUnread = new AtomicBoolean(value != null);
        return proxy(ResultSet.class, (self, method, args) -> switch (method.getName()) {
            case "getMetaData" -> proxy(ResultSetMetaData.class, (data, any, none) -> 1);
            case "next" -> isUnread.getAndSet(false);
            default -> value;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(StandInServer.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public void close() throws IOException, SQLException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        for (Driver driver : registered) {
            DriverManager.deregisterDriver(driver);
        }
    }
}
