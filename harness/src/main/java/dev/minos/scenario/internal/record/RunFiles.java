package dev.minos.scenario.internal.record;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.minos.history.HistoryFormatException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Reads the JSON files of a run directory. A file that is absent reads as empty, and a torn last line is left out,
 * because a run that was killed must get a verdict and a page too. Any other damage is reported with file and line.
 */
public final class RunFiles {
    /** Holds the mapper, so that it is created on first use. A check of a directory without runs never needs it. */
    private static final class Mapper {
        static final ObjectMapper JSON = JsonMapper.builder()
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY))
                .build();
    }

    private RunFiles() {}

    public static JsonNode object(Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? Mapper.JSON.readTree(file.toFile()) : MissingNode.getInstance();
        } catch (JacksonException e) {
            throw notJson(file, e.getLocation() == null ? 1 : e.getLocation().getLineNr(), e);
        }
    }

    public static List<JsonNode> lines(Path file) throws IOException {
        List<JsonNode> lines = new ArrayList<>();
        lines(file, lines::add);
        return lines;
    }

    public static void lines(Path file, Consumer<JsonNode> consumer) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        // Unlike Files.newBufferedReader, this accepts a line that is torn within a character.
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            int number = 1;
            for (String line = reader.readLine(); line != null; line = reader.readLine(), number++) {
                try {
                    consumer.accept(Mapper.JSON.readTree(line));
                } catch (JacksonException e) {
                    if (reader.readLine() != null) {
                        throw notJson(file, number, e);
                    }
                } catch (IllegalArgumentException e) {
                    throw new HistoryFormatException(file.toString(), number, String.valueOf(e.getMessage()));
                }
            }
        }
    }

    /**
     * Returns an object whose fields are the record's components. The field names are promised to users, so the
     * components must not be renamed.
     */
    public static JsonNode fields(Record record) {
        return Mapper.JSON.valueToTree(record);
    }

    /**
     * Reads a record from its fields, of which absent ones are zero or empty. Throws {@link IllegalArgumentException}
     * if a field has another type.
     */
    public static <T extends Record> T record(JsonNode fields, Class<T> type) {
        try {
            return Mapper.JSON.treeToValue(
                    fields.isMissingNode() || fields.isNull() ? Mapper.JSON.createObjectNode() : fields, type);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /**
     * Returns the enum constant that a field spells in lower case with dashes, or {@code absent} if the field is
     * missing.
     */
    public static <E extends Enum<E>> E named(JsonNode word, E absent) {
        if (word.isMissingNode()) {
            return absent;
        }
        List<E> constants = List.of(absent.getDeclaringClass().getEnumConstants());
        List<String> words = constants.stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        if (!words.contains(word.asText())) {
            throw new IllegalArgumentException("expected one of " + String.join(", ", words) + ", not " + word);
        }
        return constants.get(words.indexOf(word.asText()));
    }

    public static List<String> texts(JsonNode array) {
        return values(array).map(JsonNode::asText).toList();
    }

    /**
     * Streams the elements of an array. Jackson has equivalents of this method and of {@link #forEachField} only since
     * 2.19, and a user's project may choose an older version.
     */
    public static Stream<JsonNode> values(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    public static void forEachField(JsonNode object, BiConsumer<String, JsonNode> action) {
        object.properties().forEach(field -> action.accept(field.getKey(), field.getValue()));
    }

    private static HistoryFormatException notJson(Path file, long line, JacksonException e) {
        return new HistoryFormatException(file.toString(), line, "expected JSON: " + e.getOriginalMessage());
    }
}
