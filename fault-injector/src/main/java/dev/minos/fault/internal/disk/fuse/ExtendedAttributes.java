package dev.minos.fault.internal.disk.fuse;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Those of one inode (man 7 xattr). Like names, they are durable with the journal. The disk's lock guards it. */
final class ExtendedAttributes {
    private static final int CREATE = 1;
    private static final int REPLACE = 2;

    /** Copied on write, so that a commit costs nothing. */
    private Map<String, String> values = Map.of();

    private Map<String, String> durable = values;

    void set(Request q) throws Refusal {
        String name = q.name(8);
        if (name.startsWith("system.")) {
            throw new Refusal(Refusal.EOPNOTSUPP, "setxattr(2) of an ACL");
        }
        if ((q.number(4) & (values.containsKey(name) ? CREATE : REPLACE)) != 0) {
            throw new Refusal(values.containsKey(name) ? Refusal.EEXIST : Refusal.ENODATA);
        }
        values = new TreeMap<>(values);
        values.put(
                name,
                StandardCharsets.ISO_8859_1
                        .decode(q.data(9 + name.length(), q.number(0)))
                        .toString());
    }

    void get(Request q, Reply r) throws Refusal {
        String value = values.get(q.name(8));
        if (value == null) {
            throw new Refusal(Refusal.ENODATA);
        }
        respond(value, q.number(0), r);
    }

    void list(Request q, Reply r) throws Refusal {
        respond(values.keySet().stream().map(name -> name + "\0").collect(Collectors.joining()), q.number(0), r);
    }

    /** A caller without a buffer asks for the size. */
    private static void respond(String text, int bufferBytes, Reply r) throws Refusal {
        if (bufferBytes == 0) {
            r.data().putInt(text.length()).putInt(0);
        } else if (bufferBytes < text.length()) {
            throw new Refusal(Refusal.ERANGE);
        } else {
            r.text(text);
        }
    }

    void remove(String name) throws Refusal {
        values = new TreeMap<>(values);
        if (values.remove(name) == null) {
            throw new Refusal(Refusal.ENODATA);
        }
    }

    void commit() {
        durable = values;
    }

    void drop() {
        values = durable;
    }
}
