package dev.minos.kv.memory;

import java.time.Duration;

/**
 * How the HTTP server divides its part of the heap. A {@link Pool} covers data that is held at a client's pace. A
 * {@link Workspace} covers data that a thread holds while it loads or parses, before the real size is known. The parts
 * are separate so that one kind of traffic cannot starve another, and no request waits for a part that it holds itself.
 */
public final class Heap {
    /** How long a request waits for memory before it is rejected. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long MAX = Runtime.getRuntime().maxMemory();

    public static final Pool REQUESTS = new Pool(MAX / 8, MAX / 64);
    public static final Pool RESPONSES = new Pool(MAX / 8, MAX / 64);
    public static final Pool EVENTS = new Pool(MAX / 32, MAX / 128);

    /** Reads of one key. */
    public static final Workspace VALUES = Workspace.unordered(MAX / 16);
    /** Reads of pages. */
    public static final Workspace SCANS = Workspace.ordered(MAX / 16);
    /** Reads of changes, which must not queue behind large listings. */
    public static final Workspace CHANGES = Workspace.unordered(MAX / 32);
    /** Parsing of request bodies, and encoding of the commands made from them. */
    public static final Workspace PARSING = Workspace.ordered(MAX / 16);

    private Heap() {}
}
