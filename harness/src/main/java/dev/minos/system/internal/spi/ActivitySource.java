package dev.minos.system.internal.spi;

/** A system under test that counts the messages between its nodes. Safe for use by many threads. */
public interface ActivitySource {
    /** The node that has lately exchanged the most messages with the others. */
    String busiest();
}
