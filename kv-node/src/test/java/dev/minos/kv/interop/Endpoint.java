package dev.minos.kv.interop;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The HOST:PORT of a server that speaks Consul's API. In bodies, each char is a byte. Any thread. */
record Endpoint(String address) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Call(String method, String target, String body) {
        static Call get(String target) {
            return new Call("GET", target, "");
        }

        Call with(String parameters) {
            return new Call(method, target + (target.contains("?") ? "&" : "?") + parameters, body);
        }

        @Override
        public String toString() {
            return method + " " + target + " " + body;
        }
    }

    record Answer(int status, HttpHeaders headers, String body) {
        /** 0 without the header. */
        long index() {
            return headers.firstValueAsLong("X-Consul-Index").orElse(0);
        }

        boolean isJson() {
            return headers.firstValue("Content-Type").orElse("").startsWith("application/json");
        }

        /** A missing node if the body is not JSON. */
        JsonNode json() {
            try {
                return isJson() ? JSON.readTree(body.getBytes(ISO_8859_1)) : JSON.missingNode();
            } catch (IOException e) {
                throw new UncheckedIOException(body, e);
            }
        }

        @Override
        public String toString() {
            return status + " index " + index() + " " + (isJson() ? json() : body);
        }
    }

    Answer send(Call call) {
        return start(call).join();
    }

    CompletableFuture<Answer> start(Call call) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + call.target()))
                .timeout(Duration.ofSeconds(30))
                .method(call.method(), HttpRequest.BodyPublishers.ofString(call.body(), ISO_8859_1))
                .build();
        return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString(ISO_8859_1))
                .thenApply(response -> new Answer(response.statusCode(), response.headers(), response.body()));
    }
}
