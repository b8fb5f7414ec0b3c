package dev.minos.history;

import dev.minos.history.internal.format.FormatDetection;

/** A file format of histories; docs/reference/history-format.md describes them. */
public enum Format {
    /** Minos' own: one JSON event a line. An empty file is one. */
    JSONL("jsonl"),
    /** Logs of a key-value store as in the tests of Porcupine: {@code :f :get :key "0"}. */
    PORCUPINE_KV("porcupine-kv"),
    /** {@code history.edn} of Jepsen, bare maps or one outer vector or list. */
    JEPSEN_EDN("jepsen-edn"),
    /** {@code history.txt} of Jepsen: process, type, f and value, separated by tabs. */
    JEPSEN_TXT("jepsen-txt"),
    /** Lines of a Jepsen log: {@code INFO  jepsen.util - 0 :invoke :read nil}. */
    JEPSEN_LOG("jepsen-log"),
    /** All other JSON: an array of events, or operations with start and end times in an array or one a line. */
    JSON("json"),
    /** A table of operations with start and end times. */
    CSV("csv"),
    /** One step of a transaction a line, {@code r(key,value,session,transaction)}, as PolySI, Plume, IsoVista and AWDIT have it. */
    PLUME("plume");

    private final String label;

    Format(String label) {
        this.label = label;
    }

    /** The name of the format for users. */
    public String label() {
        return label;
    }

    /**
     * The format of that name.
     *
     * @throws IllegalArgumentException if there is none, naming those that exist
     */
    public static Format of(String label) {
        for (Format format : values()) {
            if (format.label.equals(label)) {
                return format;
            }
        }
        throw new IllegalArgumentException(
                "unknown format '" + label + "'; expected one of " + FormatDetection.labels());
    }
}
