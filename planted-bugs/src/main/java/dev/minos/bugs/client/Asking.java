package dev.minos.bugs.client;

import dev.minos.system.HttpExchange.Answer;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.minos.MinosClient;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A client over {@link Http} that does as the usual one does; its kinds ask for some things in another way. Whatever is
 * not known to have had no effect is unknown. Belongs to one thread.
 */
class Asking implements SystemClient {
    private final Http http;

    Asking(Http http) {
        this.http = http;
    }

    final Http http() {
        return http;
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
        Answer answer = http.ask(
                "GET", "/key/" + read.key() + "?level=" + read.mode(), "", "Accept", "application/octet-stream");
        return MinosClient.reply(read, answer);
    }

    /** @param after null for the first page */
    final Reply page(String prefix, @Nullable String after, int limit, String mode) throws IOException {
        String query =
                "prefix=" + prefix + "&limit=" + limit + "&level=" + mode + (after == null ? "" : "&after=" + after);
        return MinosClient.reply(new Request.Page(prefix, after, limit, mode), http.ask("GET", "/key?" + query, ""));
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
        return http.ask(method, path, body, headers);
    }

    @Override
    public void close() {
        http.close();
    }
}
