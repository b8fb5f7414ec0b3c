package dev.minos.drivers.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.preflight.Traced;
import dev.minos.system.EventStream;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.EventQueue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A watch whose response is a sequence of JSON messages, each judged by the request's rules. Belongs to one thread.
 *
 * <p>The cursor {@code 12} stands after all events of version 12, and {@code 12.1} after the first of them. The events of
 * one version must arrive in one message.
 */
final class HttpEvents implements EventStream, Traced {
    private static final int LONGEST_ERROR = 16_384;

    private final RequestTemplate ask;
    private final String keyPrefix;
    private final Map<String, String> values;
    private final EventQueue queue;

    /** The version of which the cursor has passed some events, and how many of them have yet to be skipped. */
    private final long partialVersion;

    private int toSkip;
    private volatile Exchange latest;

    /** What to watch, and at which node. */
    record Subject(String node, InetSocketAddress address, String keyPrefix, String prefix, String cursor) {}

    /** Returns at once; {@link #next} throws if the response does not begin within {@code patience}. */
    HttpEvents(HttpApi api, RequestTemplate ask, Subject subject, Duration patience) {
        this.ask = ask;
        this.keyPrefix = subject.keyPrefix();
        String[] cursor = subject.cursor().split("\\.", -1);
        this.partialVersion = Long.parseLong(cursor[0]);
        this.toSkip = cursor.length > 1 ? Integer.parseInt(cursor[1]) : 0;
        long last = cursor.length > 1 ? partialVersion - 1 : partialVersion;
        this.values = new HashMap<>(RangeScan.bounds(keyPrefix + subject.prefix()));
        values.putAll(new RequestNumbers().next(new Transport.Query("watch", subject.prefix())));
        values.put("key", keyPrefix + subject.prefix());
        values.put("last-version", Long.toString(last));
        values.put("next-version", Long.toString(last + 1));
        this.latest = new Exchange(
                new Transport.Query("watch", subject.prefix()),
                subject.node(),
                ask.location(),
                ask.shown(api.url(subject.address(), ask.path().fill(values)), values),
                Exchange.Response.none("timeout"),
                null,
                Reply.fail("no message", null));
        HttpExchange connection = api.exchange(subject.address(), patience);
        this.queue = EventQueue.start(sink -> decode(connection, sink), connection::abort);
    }

    @Override
    public @Nullable Told next(Duration patience) throws IOException, InterruptedException {
        return queue.next(patience);
    }

    @Override
    public Exchange latest() {
        return latest;
    }

    private void decode(HttpExchange connection, EventQueue.Sink sink) throws IOException, InterruptedException {
        try (connection) {
            HttpExchange.Streamed response = connection.stream(ask.request(values), Duration.ZERO);
            if (response.status() / 100 != 2) {
                StringBuilder text = new StringBuilder();
                for (int c;
                        text.length() < LONGEST_ERROR && (c = response.body().read()) >= 0; ) {
                    text.append((char) c);
                }
                HttpExchange.Answer answer = new HttpExchange.Answer(response.status(), text.toString(), Map.of());
                accept(answer, Body.of(answer, values), sink);
                throw new IOException("HTTP " + response.status());
            }
            JsonParser parser = Body.JSON.createParser(response.body()).disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
            while (parser.nextToken() != null) {
                JsonNode message = Body.JSON.readTree(parser);
                HttpExchange.Answer answer = new HttpExchange.Answer(response.status(), message.toString(), Map.of());
                accept(answer, new Body(message, values), sink);
            }
        } catch (ForgottenException e) {
            throw e;
        } catch (JsonProcessingException e) {
            throw new IOException("the stream is not a sequence of JSON values", e);
        } catch (IOException e) {
            throw new IOException(HttpExchange.reason(e), e);
        }
    }

    private void accept(HttpExchange.Answer message, Body body, EventQueue.Sink sink)
            throws IOException, InterruptedException {
        ResponseRule rule = ask.ruleFor(message, body);
        ResponseRule.Meaning meaning = rule == null ? ResponseRule.Meaning.UNKNOWN : rule.means();
        String error = null;
        List<Told> events = List.of();
        try {
            switch (meaning) {
                case OK -> events = events(body);
                case ABSENT -> {}
                case COMPACTED -> error = "the events were compacted";
                default -> error = "HTTP " + message.status();
            }
        } catch (IllegalArgumentException e) {
            error = ResponseRule.UNREADABLE + e.getMessage();
        }
        Exchange old = latest;
        latest = new Exchange(
                old.request(),
                old.node(),
                old.location(),
                old.sent(),
                new Exchange.Response(message.status(), message.body()),
                rule == null ? null : rule.shown(),
                error == null ? Reply.data(events.size() + " events", old.node()) : Reply.fail(error, old.node()));
        if (error != null) {
            throw meaning == ResponseRule.Meaning.COMPACTED ? new ForgottenException(error) : new IOException(error);
        }
        for (Told event : events) {
            if (event.version() == partialVersion && toSkip > 0) {
                toSkip--;
            } else {
                sink.put(event);
            }
        }
    }

    private List<Told> events(Body message) {
        Items items = ask.requireItems();
        List<Body> found = items.in(message);
        List<Told> events = new ArrayList<>();
        int ofVersion = 0;
        for (int i = 0; i < found.size(); i++) {
            Body event = found.get(i);
            long version = items.versionOf(event);
            boolean isLast = i + 1 == found.size() || items.versionOf(found.get(i + 1)) != version;
            ofVersion = isLast ? 0 : ofVersion + 1;
            boolean isDelete = items.isDelete(event);
            events.add(new Told(
                    isDelete ? "delete" : "put",
                    items.keyOf(event, keyPrefix),
                    isDelete ? null : items.requireValue(event),
                    version,
                    isLast ? Long.toString(version) : version + "." + ofVersion));
        }
        return events;
    }

    @Override
    public void close() {
        queue.close();
    }
}
