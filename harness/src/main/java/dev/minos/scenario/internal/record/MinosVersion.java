package dev.minos.scenario.internal.record;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The version of this build of Minos. */
public final class MinosVersion {
    private MinosVersion() {}

    /** The version in the POM, such as {@code 0.2.0}, or {@code unknown} if the classes were not built by Maven. */
    public static String current() {
        try (InputStream in = MinosVersion.class.getResourceAsStream("version.txt")) {
            return in == null ? "unknown" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
