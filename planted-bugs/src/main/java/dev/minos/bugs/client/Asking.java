package dev.minos.bugs.client;

import dev.minos.drivers.driver.HttpExchange.Answer;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * A client that does as the usual one does; its kinds ask for some things in another way. Whatever is
 * not known to have had no effect is unknown. Belongs to one thread.
 */
class Asking implements SystemClient {
    private final MinosClient client;

    Asking(MinosClient client) {
        this.client = client;
    }

    /**
     * One attempt, which follows redirects to the leader.
     *
     * @param headers names and values in turn
     */
    final Answer ask(String method, String path, String body, String... headers) throws IOException {
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, path);
        request.setEntity(new StringEntity(body, StandardCharsets.UTF_8));
        for (int i = 0; i < headers.length; i += 2) {
            request.addHeader(headers[i], headers[i + 1]);
        }
        Answer answer = client.send(request);
        if (answer == null) {
            throw new IOException("too many redirects");
        }
        return answer;
    }

    @Override
    public final Reply execute(Request request) {
        try {
            if (request instanceof Request.Read read) {
                return read(read);
            }
            if (request instanceof Request.Cas cas) {
                return cas(cas);
            }
            if (request instanceof Request.Write write) {
                return write(write);
            }
            return request instanceof Request.Delete delete ? delete(delete) : Reply.unsupported(request);
        } catch (IOException e) {
            return MinosClient.unanswered(request, e);
        }
    }

    Reply read(Request.Read read) throws IOException {
        Answer answer =
                ask("GET", "/key/" + read.key() + "?level=" + read.mode(), "", "Accept", "application/octet-stream");
        return MinosClient.reply(read, answer);
    }

    /** @param after null for the first page */
    final Reply page(String prefix, @Nullable String after, int limit, String mode) throws IOException {
        String query =
                "prefix=" + prefix + "&limit=" + limit + "&level=" + mode + (after == null ? "" : "&after=" + after);
        return MinosClient.reply(new Request.Page(prefix, after, limit, mode), ask("GET", "/key?" + query, ""));
    }

    Reply write(Request.Write write) throws IOException {
        return MinosClient.reply(write, put(write.key(), write.value(), ""));
    }

    Reply delete(Request.Delete delete) throws IOException {
        return MinosClient.reply(delete, change("DELETE", "/key/" + delete.key(), ""));
    }

    Reply cas(Request.Cas cas) throws IOException {
        String expected = cas.expected();
        return MinosClient.reply(
                cas,
                expected == null
                        ? change("PUT", "/key/" + cas.key(), cas.value(), "If-None-Match", "*")
                        : put(cas.key(), cas.value(), "?prevValue=" + expected));
    }

    private Answer put(String key, String value, String query) throws IOException {
        return change("PUT", "/key/" + key + query, value);
    }

    /** Every write goes through here. */
    Answer change(String method, String path, String body, String... headers) throws IOException {
        return ask(method, path, body, headers);
    }

    @Override
    public void close() {
        client.close();
    }
}
