package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.fault.internal.support.InParallel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/** Sends requests to one Minos node, from several clients at once. Any response but 200 is an error. */
record Requests(InetSocketAddress node, Credentials credentials) {
    static final int CLIENTS = 32;

    record Request(String method, String path, String body) {}

    Requests(InetSocketAddress node) {
        this(node, Credentials.NONE);
    }

    /** Returns the body of the response. */
    String send(String method, String path, String body) throws IOException {
        try (Wire wire = new Wire(node, BenchCluster.PATIENCE, credentials)) {
            return send(wire, new Request(method, path, body));
        }
    }

    private String send(Wire wire, Request request) throws IOException {
        byte[] bytes = Wire.request(
                request.method(), request.path(), node, "", request.body().getBytes(UTF_8));
        long deadline = System.nanoTime() + BenchCluster.PATIENCE.toNanos();
        int status;
        do {
            status = wire.exchange(bytes);
        } while (status == 503 && wire.body().contains("\"overloaded\"") && System.nanoTime() - deadline < 0);
        if (status != 200) {
            throw new IOException(request.method() + " " + request.path() + " got " + status + ": " + wire.body());
        }
        return wire.body();
    }

    /** Sends the requests with the numbers from 0 to {@code count - 1}. */
    void sendAll(int count, IntFunction<Request> requests) throws IOException, InterruptedException {
        sendWhile(number -> number < count, requests);
    }

    void sendFor(Duration time, IntFunction<Request> requests) throws IOException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        sendWhile(number -> System.nanoTime() - end < 0, requests);
    }

    private void sendWhile(IntPredicate goOn, IntFunction<Request> requests) throws IOException, InterruptedException {
        AtomicInteger next = new AtomicInteger();
        InParallel.forEach(Collections.nCopies(CLIENTS, node), address -> {
            try (Wire wire = new Wire(address, BenchCluster.PATIENCE, credentials)) {
                for (int number = next.getAndIncrement(); goOn.test(number); number = next.getAndIncrement()) {
                    send(wire, requests.apply(number));
                }
            }
        });
    }
}
