package dev.minos.report.internal.html;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Deflated JSON in Base64, which a browser unpacks when it needs it. */
public final class PackedJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The default level takes three times as long, and saves a tenth. */
    private static final int LEVEL = 4;

    private PackedJson() {}

    public static String of(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(LEVEL);
        try (DeflaterOutputStream deflated = new DeflaterOutputStream(bytes, deflater)) {
            JSON.writeValue(deflated, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
