import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URL;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A shared client of the process driver. It uses jetcd as an application would: one instance for all of the cluster's
 * endpoints, which are its argument, with the library's default retries, because those are under test.
 */
final class JetcdClient {
    /** Loading the library takes seconds, for which {@code init} must not wait. */
    private final CompletableFuture<KV> kv;
    /** The HTTP address of each client's node, for its status. */
    private final Map<String, String> nodes = new ConcurrentHashMap<>();

    private JetcdClient(String endpoints) {
        String[] urls =
                Arrays.stream(endpoints.split(",")).map(e -> "http://" + e).toArray(String[]::new);
        kv = CompletableFuture.supplyAsync(
                () -> Client.builder().endpoints(urls).build().getKVClient());
    }

    public static void main(String[] args) {
        JetcdClient client = new JetcdClient(args[0]);
        ExecutorService threads = Executors.newCachedThreadPool();
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .forEach(request -> threads.execute(() -> System.out.println(client.respond(request))));
        System.exit(0);
    }

    private JsonObject respond(JsonObject request) {
        JsonObject response = new JsonObject();
        response.add("in_reply_to", request.get("msg_id"));
        response.addProperty("type", text(request, "type") + "_ok");
        try {
            execute(request, response);
        } catch (Exception e) {
            error(response, 13, e.toString());
        }
        return response;
    }

    private void execute(JsonObject request, JsonObject response) throws Exception {
        String client = text(request, "client");
        switch (text(request, "type")) {
            case "init" -> nodes.put(client, "http://" + text(request, "host") + ":" + text(request, "port"));
            case "close" -> nodes.remove(client);
            case "status" -> status(nodes.get(client), response);
            case "read" -> {
                var found = await(kv.join().get(bytes(request, "key"))).getKvs();
                response.addProperty("value", found.isEmpty() ? null : found.get(0).getValue().toString(UTF_8));
            }
            case "write" -> await(kv.join().put(bytes(request, "key"), bytes(request, "value")));
            case "delete" -> await(kv.join().delete(bytes(request, "key")));
            case "cas" -> compareAndSet(request, response);
            default -> error(response, 10, "not supported");
        }
    }

    private void compareAndSet(JsonObject request, JsonObject response) throws Exception {
        ByteSequence key = bytes(request, "key");
        CmpTarget<?> expected =
                request.get("from").isJsonNull() ? CmpTarget.version(0) : CmpTarget.value(bytes(request, "from"));
        var transaction = kv.join().txn()
                .If(new Cmp(key, Cmp.Op.EQUAL, expected))
                .Then(Op.put(key, bytes(request, "to"), PutOption.DEFAULT));
        if (!await(transaction.commit()).isSucceeded()) {
            error(response, 22, "the comparison failed");
        }
    }

    /** Goes through etcd's JSON gateway, because jetcd opens a new channel for each status. */
    private void status(String node, JsonObject response) throws Exception {
        response.addProperty("ready", kv.isDone());
        var http = (HttpURLConnection) new URL(node + "/v3/maintenance/status").openConnection();
        http.setConnectTimeout(1000);
        http.setReadTimeout(1000);
        http.setDoOutput(true);
        http.getOutputStream().write("{}".getBytes(UTF_8));
        try (var body = new InputStreamReader(http.getInputStream(), UTF_8)) {
            JsonObject status = JsonParser.parseReader(body).getAsJsonObject();
            response.add("id", status.getAsJsonObject("header").get("member_id"));
            if (status.has("leader")) {
                response.add("leader", status.get("leader"));
            }
        }
    }

    private static <T> T await(CompletableFuture<T> result) throws Exception {
        return result.get(10, TimeUnit.SECONDS);
    }

    private static void error(JsonObject response, int code, String text) {
        response.addProperty("type", "error");
        response.addProperty("code", code);
        response.addProperty("text", text);
    }

    private static String text(JsonObject request, String field) {
        return request.get(field).getAsString();
    }

    private static ByteSequence bytes(JsonObject request, String field) {
        return ByteSequence.from(text(request, field), UTF_8);
    }
}
