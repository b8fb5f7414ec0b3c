package dev.minos.kv.http.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.body.Body;
import dev.minos.kv.body.JsonBody;
import dev.minos.kv.store.state.View;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One pass over the keys with a prefix, which either measures their JSON array or writes it in parts. One thread at a time. */
final class Listing {
    private static final int KEY_BYTES = 8;

    private final byte[] prefix;
    private final byte @Nullable [] separator;
    private byte[] lastName = new byte[0];
    private byte[] nextKey;
    private long elements;
    private long remainingBytes;
    private boolean hasBegun;

    /** @param separator null to list entries; otherwise names are listed, and cut after it unless it is empty */
    Listing(byte[] prefix, byte @Nullable [] separator) {
        this.prefix = prefix;
        this.separator = separator;
        this.nextKey = prefix;
    }

    Query.Measure measure(View view, long deleted) {
        long[] index = {deleted};
        long[] total = {0};
        long[] largest = {0};
        view.heads(prefix, (key, head) -> {
            long bytes = separator == null ? Answers.entryBytes(key, head.valueBytes()) : bytes(name(key, separator));
            index[0] = Math.max(index[0], head.version());
            total[0] += bytes;
            largest[0] = Math.max(largest[0], bytes);
            return true;
        });
        return new Query.Measure(index[0], total[0], largest[0]);
    }

    /** The next part of the array. It ends with the element that reaches this size. */
    Body next(View view, long bytes) {
        long before = elements;
        remainingBytes = bytes;
        Body part = JsonBody.ofElements(each -> scan(view, each.andThen(element -> elements++)));
        String start = !hasBegun ? "[" : elements > before ? "," : "";
        hasBegun = true;
        return Body.concat(
                List.of(Body.of(start.getBytes(UTF_8)), part, Body.of((isComplete() ? "]" : "").getBytes(UTF_8))));
    }

    boolean isComplete() {
        return remainingBytes > 0;
    }

    private void scan(View view, Consumer<Object> each) {
        byte[] cut = separator;
        if (cut == null) {
            view.entries(prefix, nextKey, (key, entry) -> {
                each.accept(Answers.entry(key, entry));
                return advance(key, Answers.entryBytes(key, entry.value().length));
            });
            return;
        }
        view.heads(prefix, nextKey, (key, head) -> {
            byte[] name = name(key, cut);
            if (name != null) {
                each.accept(Answers.name(name));
            }
            // A skipped key counts too, which bounds the time that a part takes.
            return advance(key, bytes(key));
        });
    }

    private boolean advance(byte[] key, long bytes) {
        nextKey = Arrays.copyOf(key, key.length + 1);
        remainingBytes -= bytes;
        return remainingBytes > 0;
    }

    private static long bytes(byte @Nullable [] name) {
        return name == null ? 0 : KEY_BYTES + Answers.nameBytes(name);
    }

    /** The key up to the first separator after the prefix; null if the previous key had the same name. */
    private byte @Nullable [] name(byte[] key, byte[] cut) {
        byte[] name = key;
        for (int end = prefix.length + cut.length; cut.length > 0 && end < name.length; end++) {
            if (Arrays.equals(key, end - cut.length, end, cut, 0, cut.length)) {
                name = Arrays.copyOf(key, end);
            }
        }
        boolean isNew = !Arrays.equals(name, lastName);
        lastName = name;
        return isNew ? name : null;
    }
}
