import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * One RocksDB database that syncs each write. Calls take turns, so that none uses a closed database. Arguments:
 * directory, host, HTTP port, and the port of {@code /flush}.
 */
final class RocksNode extends KeyValue {
    private final Options options = new Options().setCreateIfMissing(true).setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
    private final WriteOptions synced = new WriteOptions().setSync(true);
    private final Logger logger = new Logger(options) {
        @Override
        protected void log(InfoLogLevel level, String message) {
            System.err.println(message);
        }
    };
    private final String directory;
    private RocksDB database;

    private RocksNode(String directory) {
        this.directory = directory;
        options.setLogger(logger);
        open();
    }

    public static void main(String[] args) throws IOException {
        RocksDB.loadLibrary();
        RocksNode node = new RocksNode(args[0]);
        node.serve(args[1], args[2]);
        HttpServer admin = HttpServer.create(new InetSocketAddress(args[1], Integer.parseInt(args[3])), 0);
        admin.createContext("/flush", node::flush);
        admin.start();
    }

    @Override
    synchronized String read(String key, String mode) throws RocksDBException {
        byte[] value = database.get(key.getBytes(UTF_8));
        return value == null ? null : new String(value, UTF_8);
    }

    @Override
    void write(String key, String value) throws RocksDBException {
        apply(() -> database.put(synced, key.getBytes(UTF_8), value.getBytes(UTF_8)));
    }

    @Override
    void delete(String key) throws RocksDBException {
        apply(() -> database.delete(synced, key.getBytes(UTF_8)));
    }

    private void flush(HttpExchange exchange) throws IOException {
        try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
            apply(() -> database.flush(waiting));
            exchange.sendResponseHeaders(200, -1);
        } catch (RocksDBException e) {
            exchange.sendResponseHeaders(500, -1);
        } finally {
            exchange.close();
        }
    }

    private interface Change {
        void run() throws RocksDBException;
    }

    /** After a disk error, RocksDB may refuse all changes until it is opened again. */
    private synchronized void apply(Change change) throws RocksDBException {
        try {
            change.run();
        } catch (RocksDBException e) {
            database.close();
            open();
            throw e;
        }
    }

    private void open() {
        try {
            database = RocksDB.open(options, directory);
        } catch (RocksDBException e) {
            System.err.println("The database does not open: " + e);
            Runtime.getRuntime().halt(1);
        }
    }
}
