package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.minos.history.internal.text.JsonErrors;
import dev.minos.history.internal.text.Limits;
import java.io.IOException;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the JSON values of one event as values of a history, within the limits. One thread. */
public final class Json {
    static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Limits.DEPTH)
                    .maxNumberLength(Limits.NUMBER_LENGTH)
                    .maxStringLength(Limits.RECORD_LENGTH)
                    .maxNameLength(Limits.RECORD_LENGTH)
                    .build())
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    /** So many say which double is meant. */
    private static final MathContext DIGITS_OF_A_DOUBLE = new MathContext(17);

    private final JsonParser parser;
    private int values;

    Json(JsonParser parser) {
        this.parser = parser;
    }

    /** Also accepts comments and trailing commas, which files written by hand or by a print loop have. */
    static JsonParser lenientParser(Reader text) throws IOException {
        return FACTORY.createParser(text)
                .enable(JsonReadFeature.ALLOW_TRAILING_COMMA.mappedFeature())
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS.mappedFeature());
    }

    /** The value that {@code text} is, and nothing else. */
    public static @Nullable Object parse(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            parser.nextToken();
            Object value = new Json(parser).value();
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("more than one JSON value: " + text);
            }
            return value;
        } catch (StreamConstraintsException e) {
            throw new IllegalArgumentException(JsonErrors.describe(e), e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("invalid JSON: " + text + " (" + JsonErrors.describe(e) + ")", e);
        } catch (IOException e) {
            throw new IllegalStateException(e); // the text is in memory
        }
    }

    /** The value at whose first token the parser stands; leaves it at the last. */
    @Nullable
    Object value() throws IOException {
        count();
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw new IllegalArgumentException("expected a JSON value");
        }
        return switch (token) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> whole(parser);
            case VALUE_NUMBER_FLOAT -> fraction(parser);
            case START_ARRAY -> list();
            case START_OBJECT -> map();
            default -> throw new IllegalArgumentException("expected a JSON value");
        };
    }

    private void count() {
        if (++values > Limits.VALUES) {
            throw new IllegalArgumentException(Limits.TOO_MANY_VALUES);
        }
    }

    /** A double where the text is one's, long or short: two timestamps must not become one. */
    private static Object fraction(JsonParser parser) throws IOException {
        BigDecimal exact;
        try {
            exact = parser.getDecimalValue();
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("the exponent of a number is out of range", e);
        }
        double near = exact.doubleValue();
        boolean isOfDouble = Double.isFinite(near)
                && (exact.compareTo(BigDecimal.valueOf(near)) == 0
                        || exact.compareTo(new BigDecimal(near).round(DIGITS_OF_A_DOUBLE)) == 0);
        return isOfDouble ? (Object) parser.getDoubleValue() : exact.stripTrailingZeros();
    }

    private static Object whole(JsonParser parser) throws IOException {
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            BigInteger big = parser.getBigIntegerValue();
            return big;
        }
        return parser.getLongValue();
    }

    private List<@Nullable Object> list() throws IOException {
        List<@Nullable Object> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            list.add(value());
        }
        return Collections.unmodifiableList(list);
    }

    /** The object at whose opening brace the parser stands. */
    Map<String, @Nullable Object> map() throws IOException {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            count();
            map.put(name, value());
        }
        return map.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(map);
    }
}
