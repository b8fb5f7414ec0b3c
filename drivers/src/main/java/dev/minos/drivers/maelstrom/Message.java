package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.message.Json;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message of Maelstrom's protocol. It is encoded once, for its receiver and for the journal. Immutable. */
final class Message {
    /** About what a waiting message takes in memory beside its text. */
    private static final int OVERHEAD_BYTES = 300;

    private final Origin origin;
    private final String src;
    private final String dest;
    private final byte[] line;
    private final @Nullable JsonNode body;
    private final Passage passage;

    /**
     * @param sender the node, client or service that really sent it
     * @param nanos when it was sent, by {@link System#nanoTime}
     * @param operation the index in the history of the operation whose request it is, or -1
     */
    record Origin(String sender, long nanos, long operation) {}

    /**
     * @param dueNanos when it should arrive
     * @param heldNanos how much later that is because of a fault
     * @param isCopy whether a fault made it as a duplicate
     */
    record Passage(long dueNanos, long heldNanos, boolean isCopy) {}

    /** @param src whom the receiver should respond to; a node that forwards a request may leave the client's name here */
    static Message of(long id, Origin origin, String src, String dest, JsonNode body) {
        byte[] line = Json.bytes(
                Json.object().put("id", id).put("src", src).put("dest", dest).set("body", body));
        return new Message(origin, src, dest, line, body, new Passage(origin.nanos(), 0, false));
    }

    private Message(Origin origin, String src, String dest, byte[] line, @Nullable JsonNode body, Passage passage) {
        this.origin = origin;
        this.src = src;
        this.dest = dest;
        this.line = line;
        this.body = body;
        this.passage = passage;
    }

    /** Returns a copy of this message for a wait, without the parsed body, which is ten times the size of the text. */
    Message waiting(Passage planned) {
        return new Message(origin, src, dest, line, null, planned);
    }

    Origin origin() {
        return origin;
    }

    Passage passage() {
        return passage;
    }

    String src() {
        return src;
    }

    String dest() {
        return dest;
    }

    JsonNode body() {
        return body != null ? body : Objects.requireNonNull(Json.parse(line())).path("body");
    }

    /** As a node reads it, without the newline. The caller must not change it. */
    byte[] bytes() {
        return line;
    }

    String line() {
        return new String(line, StandardCharsets.UTF_8);
    }

    int weightBytes() {
        return line.length + OVERHEAD_BYTES;
    }
}
