package dev.minos.kv.client.internal.call;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLSession;

/** A response that is handed to its caller as soon as its body has been received. */
record ReceivedResponse<T>(HttpRequest request, int statusCode, HttpHeaders headers, T body)
        implements HttpResponse<T> {

    /**
     * Sends a request as {@link HttpClient#sendAsync} does, but completes the result on the executor. The JDK would use the
     * common pool, which an application may keep busy, and on two cores or fewer it would start a thread for each response.
     * It does neither for a future that is already complete.
     */
    static <T> CompletableFuture<HttpResponse<T>> of(
            HttpClient http, HttpRequest request, BodyHandler<T> handler, Executor executor) {
        CompletableFuture<HttpResponse<T>> received = new CompletableFuture<>();
        CompletableFuture<HttpResponse<T>> sent = http.sendAsync(request, head -> {
            BodySubscriber<T> subscriber = handler.apply(head);
            return BodySubscribers.mapping(subscriber, body -> {
                received.complete(new ReceivedResponse<>(request, head.statusCode(), head.headers(), body));
                return body;
            });
        });
        received.thenAccept(sent::complete);
        // Cancelling a derived future aborts the exchange too.
        return sent.whenCompleteAsync((response, failure) -> {}, executor);
    }

    @Override
    public URI uri() {
        return request.uri();
    }

    @Override
    public HttpClient.Version version() {
        return HttpClient.Version.HTTP_1_1;
    }

    @Override
    public Optional<HttpResponse<T>> previousResponse() {
        return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
        return Optional.empty();
    }
}
