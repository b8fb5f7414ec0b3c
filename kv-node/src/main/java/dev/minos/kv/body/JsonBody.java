package dev.minos.kv.body;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes maps, lists and scalars as a JSON {@link Body}. Large stored values are referenced and not copied. */
public final class JsonBody {
    private static final JsonFactory FACTORY = new JsonFactory().setRootValueSeparator(",");
    /** A value is copied into the surrounding text if it is this short and barely grows by its encoding. */
    private static final int INLINE_BYTES = 2 << 10;

    private static final int INLINE_GROWTH = 128;
    /** The text is cut into parts of about this size, so that its buffer never doubles at a large size. */
    private static final int PART_BYTES = 16 << 10;

    private final ByteArrayOutputStream text = new ByteArrayOutputStream(256);
    private final List<Body.Part> parts = new ArrayList<>(1);
    private final JsonGenerator json;

    /** Stored bytes as a JSON string. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Stored(byte[] bytes, Encoding encoding) {}

    /** An array that is produced while it is written, so that its elements are not all on the heap as objects. */
    public interface Elements {
        void produce(Consumer<Object> each);
    }

    private JsonBody() throws IOException {
        json = FACTORY.createGenerator(text);
    }

    /** @param object its values are maps, lists, whole numbers, booleans, null, {@link Stored} or written as strings */
    public static Body of(Map<String, ?> object) {
        return ofValue(object);
    }

    /** As {@link #of}, for any of those values, or {@link Elements}. */
    public static Body ofValue(Object object) {
        return ofElements(each -> each.accept(object));
    }

    /** A part of an array: values with commas between them, and no brackets. */
    public static Body ofElements(Elements elements) {
        try {
            JsonBody body = new JsonBody();
            body.writeAll(elements);
            body.json.close();
            body.cut();
            return new Body(body.parts);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void writeAll(Elements elements) {
        elements.produce(element -> {
            try {
                write(element);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
        });
    }

    private void write(@Nullable Object value) throws IOException {
        if (value instanceof Map<?, ?> object) {
            json.writeStartObject();
            for (Map.Entry<?, ?> field : object.entrySet()) {
                json.writeFieldName(String.valueOf(field.getKey()));
                write(field.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> array) {
            json.writeStartArray();
            for (Object element : array) {
                write(element);
            }
            json.writeEndArray();
        } else if (value instanceof Elements elements) {
            json.writeStartArray();
            writeAll(elements);
            json.writeEndArray();
        } else if (value instanceof BigInteger number) {
            json.writeNumber(number);
        } else if (value instanceof Stored stored) {
            write(stored.bytes(), stored.encoding());
        } else if (value instanceof Number number) {
            json.writeNumber(number.longValue());
        } else if (value instanceof Boolean flag) {
            json.writeBoolean(flag);
        } else if (value == null) {
            json.writeNull();
        } else {
            json.writeString(value.toString());
        }
        if (text.size() > PART_BYTES) {
            cut();
        }
    }

    private void write(byte[] bytes, Encoding encoding) throws IOException {
        if (bytes.length > INLINE_BYTES || encoding.length(bytes) > bytes.length + INLINE_GROWTH) {
            json.writeRawValue("\"");
            json.flush();
            cut();
            parts.add(new Body.Part(bytes, encoding));
            json.writeRaw('"');
        } else if (encoding == Encoding.BASE64) {
            json.writeBinary(bytes);
        } else {
            json.writeUTF8String(bytes, 0, bytes.length);
        }
    }

    private void cut() {
        parts.add(new Body.Part(text.toByteArray(), Encoding.RAW));
        text.reset();
    }
}
