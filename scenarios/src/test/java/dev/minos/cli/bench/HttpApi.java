package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.Base64;
import java.util.UUID;
import java.util.function.IntFunction;

/** Minos through its own HTTP API, or etcd through its JSON gateway. */
record HttpApi(BenchCluster cluster) implements RegistryApi {
    @Override
    public String name() {
        return "HTTP";
    }

    @Override
    public Session open(Request request, String node) throws IOException {
        return switch (request) {
            case PUT -> cluster.session("HTTP", Operation.WRITE, node);
            case LINEARIZABLE_READ -> cluster.session("HTTP", Operation.LINEARIZABLE_READ, node);
            case TRANSACTION -> transactions(node);
            case LEASE_GRANT -> grants(node);
            case LEASE_RENEWAL -> renewals(node);
            case WATCHED_PUT -> watchedPuts(node, "watched/" + UUID.randomUUID());
        };
    }

    private boolean isEtcd() {
        return cluster instanceof EtcdCluster;
    }

    private Session grants(String node) throws IOException {
        byte[] grant = isEtcd()
                ? request(node, "POST", "/v3/lease/grant", "{'TTL':3600}")
                : request(node, "POST", "/lease?ttl=1h", "");
        return session(node, isEtcd() ? "\"TTL\"" : "\"ttlMillis\"", key -> grant);
    }

    private Session transactions(String node) throws IOException {
        String json = isEtcd()
                ? "{'compare':[{'key':'%s','target':'CREATE','createRevision':0}],'success':[{'requestPut':{'key':'%s','value':'%s'}}]}"
                : "{'compare':[{'key':'%s','absent':true}],'success':[{'op':'put','key':'%s','value':'%s'}]}";
        return session(
                node,
                "\"succeeded\":true",
                key -> request(
                        node,
                        "POST",
                        isEtcd() ? "/v3/kv/txn" : "/txn",
                        json.formatted(text("lock-" + key), text("bench-" + key), text(VALUE))));
    }

    private Session renewals(String node) throws IOException {
        Requests requests = new Requests(cluster.httpOf(node));
        String granted = isEtcd()
                ? requests.send("POST", "/v3/lease/grant", "{\"TTL\":3600}")
                : requests.send("POST", "/lease?ttl=1h", "");
        String id = granted.replaceAll("(?s).*\"(?:ID|lease)\":\"?(\\d+).*", "$1");
        byte[] renewal = isEtcd()
                ? request(node, "POST", "/v3/lease/keepalive", "{'ID':'" + id + "'}")
                : request(node, "PUT", "/lease/" + id, "");
        return session(node, isEtcd() ? "\"TTL\"" : "\"ttlMillis\"", key -> renewal);
    }

    private Session watchedPuts(String node, String prefix) throws IOException {
        Socket watch = watch(node, prefix);
        BufferedReader lines = new BufferedReader(new InputStreamReader(watch.getInputStream(), UTF_8));
        String value = text(VALUE);
        byte[] put = isEtcd()
                ? request(node, "POST", "/v3/kv/put", "{'key':'%s','value':'%s'}".formatted(text(prefix + "/k"), value))
                : request(node, "PUT", "/key/" + prefix + "/k", value);
        Session puts = session(node, "", key -> put);
        return new Session() {
            @Override
            public boolean perform(int key) throws IOException {
                if (!puts.perform(key)) {
                    return false;
                }
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (line.contains(value)) {
                        return true;
                    }
                }
                throw new EOFException("the watch has ended");
            }

            @Override
            public void close() throws IOException {
                try (watch) {
                    puts.close();
                }
            }
        };
    }

    /** Opens a watch of the keys below a name, and reads the status of its response. */
    Socket watch(String node, String name) throws IOException {
        Socket socket = new Socket();
        socket.setSoLinger(true, 0);
        socket.setSoTimeout((int) BenchCluster.ANSWER.toMillis());
        socket.connect(cluster.httpOf(node));
        String range = "{'create_request':{'key':'%s','range_end':'%s'}}".formatted(text(name + "/"), text(name + "0"));
        socket.getOutputStream()
                .write(
                        isEtcd()
                                ? request(node, "POST", "/v3/watch", range)
                                : request(node, "GET", "/watch?prefix=" + name + "/", ""));
        String expected = "HTTP/1.1 200";
        String status = new String(socket.getInputStream().readNBytes(expected.length()), UTF_8);
        if (!status.equals(expected)) {
            socket.close();
            throw new IOException("The watch of " + name + " got " + status + " from " + cluster.name() + ".");
        }
        return socket;
    }

    private Session session(String node, String success, IntFunction<byte[]> request) throws IOException {
        Wire wire = new Wire(cluster.httpOf(node), BenchCluster.ANSWER);
        return BenchCluster.session(
                wire, request, status -> status == 200 && wire.body().contains(success));
    }

    private byte[] request(String node, String method, String path, String json) {
        return Wire.request(
                method, path, cluster.httpOf(node), "", json.replace('\'', '"').getBytes(UTF_8));
    }

    private String text(String plain) {
        return isEtcd() ? Base64.getEncoder().encodeToString(plain.getBytes(UTF_8)) : plain;
    }
}
