package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Nodes;
import dev.minos.yaml.YamlMap;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A JDBC driver that records calls, and fails or blocks in those that a test names. Every query returns no row. */
final class FakeDatabase implements AutoCloseable {
    static final String FILE = """
            url: jdbc:fake://{sql}/db
            properties: {user: me, password: hunter2}
            modes:
              serializable: {guarantee: serializable, session: SET a}
              weak: {guarantee: read-committed, isolation: read-committed}
            transactions:
              read: SELECT {key}
              write: ['UPDATE {value} {key}', 'INSERT {key} {value}']
            requests:
              read: SELECT {key}
              write: UPSERT {key} {value}
              cas: CAS {value} {key} {expected}
            """;

    final List<String> calls = new CopyOnWriteArrayList<>();
    /** By call, such as {@code commit} or a statement's text. */
    final Map<String, SQLException> errors = new ConcurrentHashMap<>();

    final Set<String> blocking = ConcurrentHashMap.newKeySet();
    final Set<String> changingNothing = ConcurrentHashMap.newKeySet();
    final CountDownLatch resumed = new CountDownLatch(1);
    volatile @Nullable SQLWarning warning;

    private final java.sql.Driver driver =
            proxy(java.sql.Driver.class, (self, method, args) -> switch (method.getName()) {
                case "acceptsURL" -> ((String) args[0]).startsWith("jdbc:fake:");
                case "connect" -> {
                    call("connect");
                    yield connection();
                }
                default -> "fake";
            });

    FakeDatabase() throws SQLException {
        DriverManager.registerDriver(driver);
    }

    static Driver driver(String text) {
        DriverKind kind = JdbcKind.KIND;
        return kind.read(YamlMap.parse("f.yaml", text), new NodeShape(kind.ports(), Endpoints.placeholders("sql")));
    }

    static Nodes nodes() {
        return new Endpoints(Map.of("n1", InetSocketAddress.createUnresolved("localhost", 1)), "sql", "p-");
    }

    private void call(String name) throws SQLException, InterruptedException {
        calls.add(name);
        if (blocking.contains(name)) {
            resumed.await();
        }
        SQLException error = errors.get(name);
        if (error != null) {
            throw error;
        }
    }

    private Connection connection() {
        return proxy(Connection.class, (self, method, args) -> switch (method.getName()) {
            case "prepareStatement" -> statement((String) args[0]);
            case "createStatement" -> statement("");
            case "getWarnings" -> warning;
            case "isClosed", "getAutoCommit" -> false;
            case "isValid" -> true;
            case "clearWarnings", "setNetworkTimeout", "setAutoCommit" -> null;
            default -> {
                call(method.getName().equals("setTransactionIsolation") ? "isolation " + args[0] : method.getName());
                yield null;
            }
        });
    }

    private PreparedStatement statement(String text) {
        return proxy(PreparedStatement.class, (self, method, args) -> switch (method.getName()) {
            case "setString", "setLong" -> {
                calls.add(args[0] + "=" + args[1]);
                yield null;
            }
            case "execute" -> {
                call(args == null ? text : (String) args[0]);
                yield false;
            }
            case "executeQuery" -> {
                call(text);
                yield noRows();
            }
            case "getUpdateCount" -> changingNothing.contains(text) ? 0 : 1;
            default -> null;
        });
    }

    private static ResultSet noRows() {
        ResultSetMetaData oneColumn = proxy(ResultSetMetaData.class, (self, method, args) -> 1);
        return proxy(
                ResultSet.class, (self, method, args) -> method.getName().equals("getMetaData") ? oneColumn : false);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(FakeDatabase.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public void close() throws SQLException {
        resumed.countDown();
        DriverManager.deregisterDriver(driver);
    }
}
