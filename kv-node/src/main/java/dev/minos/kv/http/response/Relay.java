package dev.minos.kv.http.response;

import dev.minos.kv.body.Body;
import dev.minos.kv.body.Transfer;
import dev.minos.kv.http.request.ClientTimeouts;
import dev.minos.kv.memory.Heap;
import dev.minos.kv.memory.Share;
import io.undertow.server.HttpServerExchange;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** The body of the leader's response on its way to the client. A long one is read only as fast as the client reads it. */
sealed interface Relay {
    int SHORT_BYTES = 4 << 10;

    /**
     * On the I/O thread, with the headers set.
     *
     * @param admitted runs once, when the response no longer holds memory outside {@link Heap}
     */
    void send(HttpServerExchange exchange, int status, Runnable admitted);

    /** Frees the connection to the leader when the body is not sent. */
    default void discard() {}

    static HttpResponse.BodySubscriber<Relay> subscriber(HttpResponse.ResponseInfo response) {
        long length = response.statusCode() == 304
                ? 0
                : response.headers().firstValueAsLong("Content-Length").orElse(-1);
        return length >= 0 && length <= SHORT_BYTES
                ? HttpResponse.BodySubscribers.mapping(HttpResponse.BodySubscribers.ofByteArray(), Whole::new)
                : HttpResponse.BodySubscribers.mapping(
                        HttpResponse.BodySubscribers.ofPublisher(), body -> new Streamed(body, length));
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Whole(byte[] body) implements Relay {
        @Override
        public void send(HttpServerExchange exchange, int status, Runnable admitted) {
            admitted.run();
            if (exchange.isResponseChannelAvailable()) {
                exchange.setStatusCode(status);
                Transfer.respond(exchange, Body.of(body), body.length, Share.NONE);
            }
        }
    }

    /** @param length negative if the leader did not announce it */
    record Streamed(Flow.Publisher<List<ByteBuffer>> body, long length) implements Relay {
        /** The buffers of the HTTP client, their copy, and the unsent rest of a slice. */
        private static final int BUFFER_BYTES = 256 << 10;

        @Override
        public void send(HttpServerExchange exchange, int status, Runnable admitted) {
            Heap.RESPONSES
                    .take(Math.min(BUFFER_BYTES, length < 0 ? BUFFER_BYTES : 3 * length), Heap.PATIENCE)
                    .whenCompleteAsync(
                            (share, timeout) -> {
                                admitted.run();
                                if (timeout == null) {
                                    start(exchange, status, share);
                                } else {
                                    discard();
                                    Responses.dropped(exchange, status);
                                }
                            },
                            exchange.getIoThread());
        }

        @Override
        public void discard() {
            body.subscribe(new Flow.Subscriber<>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    subscription.cancel();
                }

                @Override
                public void onNext(List<ByteBuffer> buffers) {}

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onComplete() {}
            });
        }

        private void start(HttpServerExchange exchange, int status, Share share) {
            Responses.closeWith(exchange, share);
            if (!exchange.isResponseChannelAvailable()) {
                discard();
                return;
            }
            exchange.setStatusCode(status);
            if (length >= 0) {
                exchange.setResponseContentLength(length);
            }
            ClientTimeouts.closeLater(exchange);
            body.subscribe(new Copy(exchange, new Transfer(exchange), share));
        }
    }

    /** Copies one batch of buffers at a time. The HTTP client's signals continue on the I/O thread, in their order. */
    final class Copy implements Flow.Subscriber<List<ByteBuffer>> {
        private final HttpServerExchange exchange;
        private final Transfer transfer;
        private final Share share;
        private Flow.@Nullable Subscription subscription;
        private boolean writing;
        private boolean complete;

        private Copy(HttpServerExchange exchange, Transfer transfer, Share share) {
            this.exchange = exchange;
            this.transfer = transfer;
            this.share = share;
        }

        @Override
        public void onSubscribe(Flow.Subscription begun) {
            exchange.getIoThread().execute(() -> {
                if (exchange.isComplete()) {
                    begun.cancel();
                    return;
                }
                subscription = begun;
                exchange.addExchangeCompleteListener((over, next) -> {
                    if (!complete) {
                        begun.cancel();
                    }
                    next.proceed();
                });
                begun.request(1);
            });
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            List<Body> parts = new ArrayList<>();
            for (ByteBuffer buffer : buffers) {
                byte[] bytes = new byte[buffer.remaining()];
                buffer.get(bytes);
                parts.add(Body.of(bytes));
            }
            exchange.getIoThread().execute(() -> {
                if (!exchange.isComplete()) {
                    writing = true;
                    transfer.write(Body.concat(parts), share, this::written);
                }
            });
        }

        private void written() {
            writing = false;
            if (complete) {
                exchange.endExchange();
            } else if (subscription != null) {
                subscription.request(1);
            }
        }

        @Override
        public void onComplete() {
            exchange.getIoThread().execute(() -> {
                complete = true;
                if (!writing) {
                    exchange.endExchange();
                }
            });
        }

        /** The status has been sent, so only a closed connection can tell the client that the body is incomplete. */
        @Override
        public void onError(Throwable failure) {
            Transfer.disconnecting(exchange).run();
        }
    }
}
