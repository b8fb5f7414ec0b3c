package dev.minos.checker.internal.monitor;

import java.util.BitSet;
import java.util.List;

/** A set of texts that answers which of them occur at a position of another text, with one lookup for each length. */
final class TextIndex {
    private static final long BASE = 0x9E3779B97F4A7C15L;

    private final List<String> texts;
    private final int[] lengths;
    /** {@link #BASE} to the power of each length. */
    private final long[] powers;

    private final long[] hashes;
    /** Open addressing: the number of a text plus one; 0 is free. */
    private final int[] slots;

    /** The texts are distinct, and numbered by their position. */
    TextIndex(List<String> texts) {
        this.texts = texts;
        this.hashes = new long[texts.size()];
        this.slots = new int[4 * Integer.highestOneBit(texts.size() + 1)];
        BitSet used = new BitSet();
        for (int id = 0; id < hashes.length; id++) {
            String text = texts.get(id);
            used.set(text.length());
            for (int i = 0; i < text.length(); i++) {
                hashes[id] = hashes[id] * BASE + text.charAt(i) + 1;
            }
            int slot = slotOf(hashes[id]);
            while (slots[slot] != 0) {
                slot = (slot + 1) & (slots.length - 1);
            }
            slots[slot] = id + 1;
        }
        this.lengths = new int[used.cardinality()];
        this.powers = new long[lengths.length];
        long power = 1;
        for (int length = 0, k = 0; k < lengths.length; length++, power *= BASE) {
            if (used.get(length)) {
                lengths[k] = length;
                powers[k++] = power;
            }
        }
    }

    /** Fills {@code prefixes[i]} with the hash of the first i characters. */
    static void hashPrefixes(String text, long[] prefixes) {
        long hash = 0;
        for (int i = 0; i < text.length(); i++) {
            hash = hash * BASE + text.charAt(i) + 1;
            prefixes[i + 1] = hash;
        }
    }

    private int slotOf(long hash) {
        return (int) ((hash ^ hash >>> 29) * BASE >>> 33) & (slots.length - 1);
    }

    /** How many different lengths the texts have. */
    int lengths() {
        return lengths.length;
    }

    /** The k-th shortest length. */
    int length(int k) {
        return lengths[k];
    }

    String text(int id) {
        return texts.get(id);
    }

    /** The number of the text of the k-th shortest length that starts at {@code from}; -1 if there is none. */
    int find(String text, long[] prefixes, int from, int k) {
        long hash = prefixes[from + lengths[k]] - prefixes[from] * powers[k];
        for (int slot = slotOf(hash); slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            int id = slots[slot] - 1;
            if (hashes[id] == hash && texts.get(id).length() == lengths[k] && text.startsWith(texts.get(id), from)) {
                return id;
            }
        }
        return -1;
    }
}
