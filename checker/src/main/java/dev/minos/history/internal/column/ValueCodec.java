package dev.minos.history.internal.column;

import dev.minos.history.internal.block.ByteSearch;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Values as bytes: a tag, then the content. The encoding is canonical, so that equal values have equal bytes: whole
 * numbers that fit are longs, the elements of sets and the entries of maps are sorted by their bytes.
 */
public final class ValueCodec {
    public static final byte NULL = 'n';
    public static final byte STRING = 's';
    public static final byte LONG = 'l';
    /** A string with half a surrogate pair, which UTF-8 cannot say: its chars, two bytes each. */
    static final byte CHARS = 'c';

    private static final byte TRUE = 't';
    private static final byte FALSE = 'f';
    private static final byte DOUBLE = 'd';
    private static final byte BIG_INTEGER = 'i';
    private static final byte BIG_DECIMAL = 'm';
    static final byte EDN = 'e';
    static final byte LIST = 'L';
    static final byte SET = 'S';
    private static final byte MAP = 'M';

    private static final VarHandle LENGTHS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    /** A growing array in which each element of a collection follows its length. */
    private static final class Output {
        private byte[] bytes = new byte[96];
        private int size;

        void write(int one) {
            int at = extend(1);
            bytes[at] = (byte) one;
        }

        void writeBytes(byte[] more) {
            int at = extend(more.length);
            System.arraycopy(more, 0, bytes, at, more.length);
        }

        int beginElement() {
            return extend(Integer.BYTES) + Integer.BYTES;
        }

        void endElement(int start) {
            LENGTHS.set(bytes, start - Integer.BYTES, size - start);
        }

        /** Returns where the new bytes begin. */
        private int extend(int count) {
            size += count;
            if (size > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
            }
            return size - count;
        }
    }

    private ValueCodec() {}

    public static byte[] encode(@Nullable Object value) {
        PackedSteps steps = PackedSteps.of(value);
        if (steps != null) {
            return steps.bytes;
        }
        Output out = new Output();
        encode(value, out);
        return Arrays.copyOf(out.bytes, out.size);
    }

    private static void encode(@Nullable Object value, Output out) {
        if (value == null) {
            out.write(NULL);
        } else if (value instanceof String s) {
            string(s, out);
        } else if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            whole(((Number) value).longValue(), out);
        } else if (value instanceof Boolean b) {
            out.write(b ? TRUE : FALSE);
        } else if (value instanceof Double || value instanceof Float) {
            out.write(DOUBLE);
            eightBytes(Double.doubleToLongBits(((Number) value).doubleValue()), out);
        } else if (value instanceof BigInteger i) {
            if (i.bitLength() < 64) {
                whole(i.longValue(), out);
            } else {
                text(BIG_INTEGER, i.toString(), out);
            }
        } else if (value instanceof BigDecimal d) {
            text(BIG_DECIMAL, d.stripTrailingZeros().toString(), out);
        } else if (value instanceof EdnText e) {
            text(EDN, e.text(), out);
        } else {
            encodeMany(value, out);
        }
    }

    private static void encodeMany(Object value, Output out) {
        if (value instanceof List<?> list) {
            out.write(LIST);
            for (Object element : list) {
                int start = out.beginElement();
                PackedSteps steps = PackedSteps.of(element);
                if (steps == null) {
                    encode(element, out);
                } else {
                    out.writeBytes(steps.bytes);
                }
                out.endElement(start);
            }
        } else if (value instanceof Set<?> set) {
            List<byte[]> elements = encodeAll(set);
            elements.sort(Arrays::compare);
            many(SET, elements, out);
        } else if (value instanceof Map<?, ?> map) {
            List<byte[]> entries = new ArrayList<>();
            map.forEach((k, v) -> entries.add(encode(Arrays.asList(k, v))));
            entries.sort(Arrays::compare);
            many(MAP, entries, out);
        } else if (value instanceof byte[] bytes) {
            string("0x" + HexFormat.of().formatHex(bytes), out);
        } else if (value instanceof Enum<?> constant) {
            string(constant.name(), out);
        } else if (value instanceof Record) {
            encode(Map.of(value.getClass().getName().replaceFirst(".*\\.", ""), components(value)), out);
        } else {
            throw new IllegalArgumentException(
                    "a history cannot hold a " + value.getClass().getName());
        }
    }

    /** By reflection, because a record's text may omit components, and shows only the identity of an array. */
    private static Map<String, @Nullable Object> components(Object record) {
        Map<String, @Nullable Object> components = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                component.getAccessor().trySetAccessible();
                components.put(component.getName(), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("a history cannot read " + component.getAccessor(), e);
            }
        }
        return components;
    }

    private static List<byte[]> encodeAll(Collection<?> values) {
        List<byte[]> encoded = new ArrayList<>(values.size());
        values.forEach(v -> encoded.add(encode(v)));
        return encoded;
    }

    private static void whole(long value, Output out) {
        out.write(LONG);
        eightBytes(value, out);
    }

    private static void eightBytes(long value, Output out) {
        for (int shift = 0; shift < Long.SIZE; shift += 8) {
            out.write((int) (value >> shift));
        }
    }

    private static void string(String text, Output out) {
        if (isWellFormed(text)) {
            text(STRING, text, out);
            return;
        }
        out.write(CHARS);
        for (int i = 0; i < text.length(); i++) {
            out.write(text.charAt(i) >> 8);
            out.write(text.charAt(i));
        }
    }

    /** Whether every surrogate has its other half, so that UTF-8 holds the string as it is. */
    public static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (i + 1 == text.length() || !Character.isSurrogatePair(text.charAt(i), text.charAt(i + 1))) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    private static String chars(byte[] bytes, int from, int to) {
        StringBuilder text = new StringBuilder((to - from) / 2);
        for (int at = from; at < to; at += 2) {
            text.append((char) (bytes[at] << 8 | bytes[at + 1] & 0xFF));
        }
        return text.toString();
    }

    private static void text(byte tag, String text, Output out) {
        out.write(tag);
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void many(byte tag, List<byte[]> elements, Output out) {
        out.write(tag);
        for (byte[] element : elements) {
            int start = out.beginElement();
            out.writeBytes(element);
            out.endElement(start);
        }
    }

    public static @Nullable Object decode(byte[] bytes, int from, int to) {
        int content = from + 1;
        return switch (bytes[from]) {
            case NULL -> null;
            case STRING -> text(bytes, content, to);
            case CHARS -> chars(bytes, content, to);
            case LONG -> ByteSearch.word(bytes, content);
            case TRUE -> true;
            case FALSE -> false;
            case DOUBLE -> Double.longBitsToDouble(ByteSearch.word(bytes, content));
            case BIG_INTEGER -> new BigInteger(text(bytes, content, to));
            case BIG_DECIMAL -> new BigDecimal(text(bytes, content, to));
            case EDN -> new EdnText(text(bytes, content, to));
            case LIST -> Collections.unmodifiableList(elements(bytes, content, to));
            case SET -> Collections.unmodifiableSet(new LinkedHashSet<>(elements(bytes, content, to)));
            case PackedSteps.TAG -> new PackedSteps(Arrays.copyOfRange(bytes, from, to));
            case MAP -> map(elements(bytes, content, to));
            default -> throw new IllegalStateException("no value has the tag " + bytes[from]);
        };
    }

    private static String text(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }

    private static List<@Nullable Object> elements(byte[] bytes, int from, int to) {
        List<@Nullable Object> elements = new ArrayList<>(4);
        for (int at = from; at < to; ) {
            int length = (int) LENGTHS.get(bytes, at);
            elements.add(decode(bytes, at + 4, at + 4 + length));
            at += 4 + length;
        }
        return elements;
    }

    private static Map<@Nullable Object, @Nullable Object> map(List<@Nullable Object> entries) {
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (Object entry : entries) {
            List<?> pair = (List<?>) Objects.requireNonNull(entry);
            map.put(pair.get(0), pair.get(1));
        }
        return Collections.unmodifiableMap(map);
    }
}
