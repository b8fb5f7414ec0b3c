package dev.minos.system.internal.spi;

import dev.minos.history.RecordedEvent;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** A system under test whose messages pass through this process, so that a run can record them. */
public interface MessageSource {
    /** A line for each message. */
    String MESSAGES = "messages.jsonl";
    /** The delay that the testbed added to the messages, and how many were not recorded. */
    String SUMMARY = "messages-summary.json";

    /** Ends with {@link #close}. Safe for use by many threads. */
    interface Recording extends AutoCloseable {
        /** Takes every event of the history in order, each on the thread of its client. */
        default void follow(RecordedEvent event) {}

        @Override
        void close();
    }

    /** Records into the directory of a run, with times by its clock. One recording is open at a time. */
    Recording record(Path directory, LongSupplier clock) throws IOException;

    /** Records nothing of a system that is no source of messages. */
    static Recording recordingOf(SystemUnderTest system, Path directory, LongSupplier clock) throws IOException {
        MessageSource source =
                ForwardingSystem.find(system, MessageSource.class).orElse(null);
        return source == null ? () -> {} : source.record(directory, clock);
    }
}
