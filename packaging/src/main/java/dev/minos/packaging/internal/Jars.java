package dev.minos.packaging.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** What the distribution takes from the jar of a library. */
final class Jars {
    /** Names the platforms to drop, so that a library with an unknown naming scheme keeps working. */
    private static final Pattern FOREIGN_NATIVE = Pattern.compile("(?i).*\\.(dll|jnilib|dylib|a)"
            + "|.*(sunos|bsd|aix|android|ppc|s390|riscv|mips|loongarch|linux32|linux-x86/|linux-arm(el)?/).*\\.so");

    private static final Pattern LICENCE =
            Pattern.compile("(?i)(.*/)?([^/]*(licen[cs]e|notice|copying)[^/]*|AL2\\.0|LGPL2\\.1)");

    private Jars() {}

    /** The jar without native libraries for platforms other than Linux on x86-64 and AArch64; unchanged if it has none. */
    static byte[] withoutForeignNatives(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            if (zip.stream().noneMatch(Jars::isForeignNative)) {
                return Files.readAllBytes(jar);
            }
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var in = org.apache.commons.compress.archivers.zip.ZipFile.builder()
                        .setPath(jar)
                        .get();
                ZipArchiveOutputStream out = new ZipArchiveOutputStream(bytes)) {
            in.copyRawEntries(out, entry -> !isForeignNative(entry));
        }
        return bytes.toByteArray();
    }

    private static boolean isForeignNative(ZipEntry entry) {
        return !entry.getName().endsWith(".class")
                && FOREIGN_NATIVE.matcher(entry.getName()).matches();
    }

    /** Its licence and notice files, by their path without {@code META-INF/}. */
    static Map<String, byte[]> licences(Path jar) throws IOException {
        Map<String, byte[]> found = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            List<? extends ZipEntry> entries = Collections.list(zip.entries());
            for (ZipEntry entry : entries) {
                String name = entry.getName();
                if (!name.endsWith(".class") && LICENCE.matcher(name).matches()) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        found.put(name.replaceFirst("^META-INF/", ""), in.readAllBytes());
                    }
                }
            }
        }
        return found;
    }
}
