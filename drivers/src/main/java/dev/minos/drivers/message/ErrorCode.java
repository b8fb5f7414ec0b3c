package dev.minos.drivers.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The error codes of Maelstrom's protocol, and the one place that says what each means for a request. */
public enum ErrorCode {
    TIMEOUT(0),
    NODE_NOT_FOUND(1),
    NOT_SUPPORTED(10),
    TEMPORARILY_UNAVAILABLE(11),
    MALFORMED_REQUEST(12),
    CRASH(13),
    ABORT(14),
    KEY_DOES_NOT_EXIST(20),
    KEY_ALREADY_EXISTS(21),
    PRECONDITION_FAILED(22),
    TXN_CONFLICT(30);

    private final int number;

    ErrorCode(int number) {
        this.number = number;
    }

    public static Optional<ErrorCode> of(long number) {
        return Arrays.stream(values()).filter(code -> code.number == number).findFirst();
    }

    /** The body of a response with this error. */
    public ObjectNode body(String text) {
        return Json.body("error").put("code", number).put("text", text);
    }

    /** Whether a message body is this error. */
    public boolean isIn(JsonNode body) {
        return body.path("type").asText().equals("error")
                && Objects.equals(Json.whole(body.path("code")), (long) number);
    }

    /** Such as {@code key-does-not-exist}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param error the code and the program's text, for the history */
    Reply reply(Request request, String error, String node) {
        if (this == TIMEOUT || this == CRASH) {
            return indeterminate(request, error);
        }
        if (this == KEY_DOES_NOT_EXIST && (request instanceof Request.Read || request instanceof Request.Delete)) {
            return Reply.ok(null, -1, node);
        }
        if (request instanceof Request.Cas cas) {
            if (this == KEY_DOES_NOT_EXIST && cas.expected() != null) {
                return Reply.mismatch(new Reply.Actual(null), -1, node);
            }
            if (this == PRECONDITION_FAILED || (this == KEY_ALREADY_EXISTS && cas.expected() == null)) {
                return Reply.mismatch(null, -1, node);
            }
        }
        if (request instanceof Transaction && (this == TXN_CONFLICT || this == PRECONDITION_FAILED)) {
            return Reply.mismatch(null, -1, node);
        }
        return Reply.fail(error, node);
    }

    /** The reply when nothing is known. A request that changes nothing has then failed. */
    public static Reply indeterminate(Request request, String reason) {
        return request.changes() ? Reply.info(reason, null) : Reply.fail(reason, null);
    }
}
