package dev.minos.checker.internal.model;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the string literals of a class from its constant pool (The Java Virtual Machine Specification §4.4). */
final class ClassLiterals {
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int STRING = 8;

    /** By tag, the bytes of an entry of fixed size. */
    private static final int[] SIZES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private ClassLiterals() {}

    /** Includes those of its superclasses. A class whose file cannot be read has none. */
    static Set<String> of(Class<?> type) {
        Set<String> literals = new HashSet<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            try (InputStream in = each.getResourceAsStream("/" + each.getName().replace('.', '/') + ".class")) {
                literals.addAll(in == null ? List.of() : read(new DataInputStream(in)));
            } catch (IOException | IndexOutOfBoundsException unreadable) {
                return Set.of();
            }
        }
        return literals;
    }

    private static List<String> read(DataInputStream in) throws IOException {
        in.skipNBytes(Long.BYTES); // The magic number and the version.
        String[] texts = new String[in.readUnsignedShort()];
        List<Integer> strings = new ArrayList<>();
        int entry = 1;
        while (entry < texts.length) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> texts[entry] = in.readUTF();
                case STRING -> strings.add(in.readUnsignedShort());
                default -> in.skipNBytes(SIZES[tag]);
            }
            entry += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        return strings.stream().map(at -> texts[at]).toList();
    }
}
