package dev.minos.kv.client;

import dev.minos.kv.client.internal.call.ClientJson;
import dev.minos.kv.client.internal.call.Head;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a node answered, and what that means: the only place in the client that decides it. */
record Answer(
        int status, Head headers, byte[] body, @Nullable Map<String, @Nullable Object> json) {
    private static final Pattern VERSION = Pattern.compile("\"\\d{1,18}\"");
    private static final Set<String> REJECTIONS =
            Set.of("quota_exceeded", "lease_not_found", "lease_full", "value_too_large", "transaction_too_large");

    /** What is to be done about an answer. */
    enum Meaning {
        /** It holds the result, be it a value, its absence, or a condition that did not hold. */
        RESULT,
        /** The log rejected the request, and remembers that: no attempt of it has had or will have an effect. */
        REJECTED,
        /** Another node leads, and this one has done nothing. */
        REDIRECT,
        /** It may be better in a moment or at another node. */
        TRY_AGAIN,
        /** It will not be better. */
        FINAL
    }

    static Answer of(Head head, byte[] body) {
        Map<String, @Nullable Object> json = null;
        boolean isJson = head.header("Content-Type")
                .filter(type -> type.startsWith("application/json"))
                .isPresent();
        if (isJson) {
            try {
                json = ClientJson.read(body);
            } catch (IOException notOurs) {
                // Some other program answers at this address; its status is all there is.
            }
        }
        return new Answer(head.status(), head, body, json);
    }

    Meaning meaning(Call.Need.Effect effect) {
        // A lease that was asked for and is absent is "not_found"; one that a write needs is "lease_not_found".
        boolean isAbsence = status == 404 && error().equals("not_found") && effect != Call.Need.Effect.WRITES;
        boolean isRefusal = status == 412 && error().equals("condition_failed");
        if (status >= 200 && status < 300 || isAbsence || isRefusal) {
            // Some programs say yes to everything, or have the same words.
            return headers.header("Minos-Node").isPresent() ? Meaning.RESULT : Meaning.TRY_AGAIN;
        }
        if (isRejection()) {
            return Meaning.REJECTED;
        }
        if ((status == 307 || status == 308) && location() != null) {
            return Meaning.REDIRECT;
        }
        return status == 429 || status >= 500 ? Meaning.TRY_AGAIN : Meaning.FINAL;
    }

    private boolean isRejection() {
        return REJECTIONS.contains(error())
                && isDefinite()
                && headers.header("Minos-Node").isPresent();
    }

    /** The fields of the body; none where it is no JSON object. */
    Map<String, @Nullable Object> fields() {
        return json == null ? Map.of() : json;
    }

    boolean isRepeated() {
        return headers.header("Minos-Repeated").isPresent();
    }

    long flags() {
        return Long.parseUnsignedLong(headers.header("Minos-Flags").orElse("0"));
    }

    long lease() {
        return Long.parseLong(headers.header("Minos-Lease").orElse("0"));
    }

    /** Whether the node says that the request certainly had no effect. What is not said is not assumed. */
    boolean isDefinite() {
        return json != null && Boolean.TRUE.equals(json.get("definite"));
    }

    /** The interface's word for what is wrong. */
    String error() {
        return json != null && json.get("error") instanceof String word ? word : "HTTP " + status;
    }

    String message() {
        return json != null && json.get("message") instanceof String sentence
                ? sentence
                : "the HTTP " + status + " response did not come from a Minos node";
    }

    @Nullable
    URI location() {
        try {
            return headers.header("Location").map(URI::create).orElse(null);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** {@code "117"}, as an entity tag is written; 0 where there is none. */
    long version() {
        String tag = headers.header("ETag").orElse("");
        return VERSION.matcher(tag).matches() ? Long.parseLong(tag.substring(1, tag.length() - 1)) : 0;
    }

    @Nullable
    Instant expires() {
        try {
            return headers.header("Minos-Expires").map(Instant::parse).orElse(null);
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    WriteResult written(Bytes key) {
        Map<String, @Nullable Object> object = fields();
        boolean repeated = isRepeated();
        if (status == 412) {
            Bytes actual = ClientJson.bytes(object, "actual");
            return new WriteResult.Refused(
                    actual == null ? null : new Entry(key, actual, ClientJson.number(object, "version"), null),
                    repeated);
        }
        boolean existed = Boolean.TRUE.equals(object.get("deleted")) || Boolean.FALSE.equals(object.get("created"));
        return new WriteResult.Done(ClientJson.number(object, "version"), existed, repeated);
    }
}
