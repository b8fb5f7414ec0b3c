package dev.minos.cli.kv;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.kv.client.Bytes;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the output of {@code minos kv export}, or of {@code list --json}, one key at a time. One thread. */
final class ExportReader implements Closeable {
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final List<String> FIELDS = List.of("key", "keyBase64", "value", "valueBase64", "expires", "flags");

    /** The longest time to live that a node accepts. */
    private static final Duration LONGEST_TTL = Duration.ofDays(3650);

    /** The most that --max-key and --max-value of a node can be. Larger requests may get no response at all. */
    private static final int LONGEST_KEY_BYTES = 16 << 10;

    private static final int LONGEST_VALUE_BYTES = 3 << 20;

    private final String name;
    private final JsonParser json;
    private int line = 1;

    record Item(int line, Bytes key, Bytes value, @Nullable Instant expires, long flags, boolean isLeased) {}

    /** @param name of the file, for messages */
    ExportReader(Path file, String name) throws IOException {
        this.name = name;
        this.json = FACTORY.createParser(new BufferedInputStream(Files.newInputStream(file)));
    }

    /**
     * Reads a whole file.
     *
     * @throws UnreadableInputException with file and line
     */
    static void validate(Path file, String name, Consumer<Item> check) throws IOException {
        // This comes first, because the parser's error would not say that the encoding is at fault.
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            int number = 1;
            for (String text = lines.readLine(); text != null; text = lines.readLine(), number++) {
                if (!Bytes.of(text.getBytes(StandardCharsets.ISO_8859_1)).isText()) {
                    throw wrong(name, number, "not valid UTF-8");
                }
            }
        }
        try (ExportReader reader = new ExportReader(file, name)) {
            for (Item item = reader.next(); item != null; item = reader.next()) {
                check.accept(item);
            }
        }
    }

    /**
     * The next key, or null at the end.
     *
     * @throws UnreadableInputException with file and line
     */
    @Nullable
    Item next() {
        boolean begun = false;
        try {
            JsonToken first = json.nextToken();
            if (first == null) {
                return null;
            }
            begun = true;
            line = json.currentTokenLocation().getLineNr();
            if (first != JsonToken.START_OBJECT) {
                throw wrong("expected one object per line, such as {\"key\":\"a\",\"value\":\"1\"}");
            }
            Map<String, String> fields = fields();
            Bytes key = bytes(fields, "key");
            if (key.size() == 0) {
                throw wrong("the key is empty");
            }
            Bytes value = bytes(fields, "value");
            requireAtMost(LONGEST_KEY_BYTES, key, "key");
            requireAtMost(LONGEST_VALUE_BYTES, value, "value");
            long flags = flags(fields.getOrDefault("flags", "0"));
            return new Item(line, key, value, expires(fields.get("expires")), flags, fields.containsKey("lease"));
        } catch (IOException e) {
            line = begun ? line : json.currentLocation().getLineNr();
            throw wrong("not a complete JSON object in UTF-8 with each field once");
        }
    }

    private void requireAtMost(int limit, Bytes bytes, String what) {
        if (bytes.size() > limit) {
            throw wrong("the " + what + " has " + bytes.size() + " bytes; no node accepts more than " + limit);
        }
    }

    private Map<String, String> fields() throws IOException {
        Map<String, String> fields = new HashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            JsonToken value = json.nextToken();
            if (field.equals("version") || field.equals("lease")) {
                // They describe the cluster that the key came from.
                if (value != JsonToken.VALUE_NULL && !json.getText().equals("0")) {
                    fields.put(field, json.getText());
                }
                json.skipChildren();
            } else if (!FIELDS.contains(field)) {
                throw wrong("unknown field \"" + field + "\"; the fields are " + String.join(", ", FIELDS));
            } else if (value != JsonToken.VALUE_STRING) {
                throw wrong("\"" + field + "\" must be a string");
            } else {
                fields.put(field, json.getText());
            }
        }
        return fields;
    }

    private Bytes bytes(Map<String, String> fields, String field) {
        String text = fields.get(field);
        String base64 = fields.get(field + "Base64");
        if ((text == null) == (base64 == null)) {
            throw wrong("exactly one of \"" + field + "\" and \"" + field + "Base64\" is required");
        }
        try {
            return text != null ? Bytes.of(text) : Bytes.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw wrong(
                    text != null ? "\"" + field + "\" is not valid Unicode" : "\"" + field + "Base64\" is not Base64");
        }
    }

    private long flags(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw wrong("\"flags\" must be a number from 0 to 2^64-1");
        }
    }

    private @Nullable Instant expires(@Nullable String text) {
        try {
            Instant expires = text == null ? null : Instant.parse(text);
            if (expires != null && expires.isAfter(Instant.now().plus(LONGEST_TTL))) {
                throw wrong("\"expires\" is more than ten years from now");
            }
            return expires;
        } catch (DateTimeParseException e) {
            throw wrong("\"expires\" must be a time such as 2030-01-31T12:00:00Z");
        }
    }

    private UnreadableInputException wrong(String what) {
        return wrong(name, line, what);
    }

    private static UnreadableInputException wrong(String name, int line, String what) {
        return new UnreadableInputException(name + ":" + line + ": " + what + ". Nothing was imported.");
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}
