package dev.minos.packaging.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The parts of the build tool; {@code .ci/archive} tests the archive itself. */
final class PackagingTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void onlyNativeLibrariesOfOtherPlatformsAreRemoved() throws IOException {
        List<String> kept = List.of(
                "libx-linux64.so",
                "libx-linux-aarch64-musl.so",
                "x/linux-x86-64/libx.so",
                "libx_epoll_aarch_64.so",
                "x/freebsd/Support.class");
        List<String> all = new ArrayList<>(kept);
        all.addAll(List.of(
                "libx-win64.dll",
                "libx-osx-arm64.jnilib",
                "libx-linux32.so",
                "libx-linux-ppc64le.so",
                "x/linux-x86/libx.so",
                "x/freebsd-x86-64/libx.so"));

        Path result = Files.write(directory.resolve("result.jar"), Jars.withoutForeignNatives(jar(all)));

        try (ZipFile zip = new ZipFile(result.toFile())) {
            assertEquals(kept, zip.stream().map(ZipEntry::getName).toList());
            for (String name : kept) {
                assertEquals(
                        name, new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), UTF_8));
            }
        }
        Path plain = jar(kept);
        assertArrayEquals(Files.readAllBytes(plain), Jars.withoutForeignNatives(plain));
    }

    @Test
    void licencesAreFoundAndClassesAreNot() throws IOException {
        Path jar = jar(List.of("META-INF/LICENSE.txt", "META-INF/license/", "META-INF/NOTICE", "x/UserNotice.class"));

        assertEquals(Set.of("LICENSE.txt", "NOTICE"), Jars.licences(jar).keySet());
    }

    @Test
    void theArchiveDoesNotDependOnTheOrderOfItsFiles() throws IOException {
        assertArrayEquals(tarball("a/b", "c"), tarball("c", "a/b"));
    }

    @Test
    void helpTextStaysTextInAManPage() {
        CommandSpec child = CommandSpec.create()
                .addOption(OptionSpec.builder("--file")
                        .type(Path.class)
                        .paramLabel("FILE")
                        .description(".so 'a\\b' 20%% …")
                        .build());
        CommandSpec hidden = CommandSpec.create();
        hidden.usageMessage().hidden(true);
        CommandLine root = new CommandLine(CommandSpec.create().name("tool"))
                .addSubcommand("child", child)
                .addSubcommand("hidden", hidden);

        Map<String, String> pages = new ManPages("1", LocalDate.EPOCH).of(root);

        assertEquals(Set.of("tool.1", "tool-child.1"), pages.keySet());
        String page = Objects.requireNonNull(pages.get("tool-child.1"));
        assertTrue(page.contains("\\fB\\-\\-file\\fI=FILE\\fR\n\\&.so \\(aqa\\eb\\(aq 20% \\[u2026]\n"), page);
    }

    private byte[] tarball(String... paths) throws IOException {
        Tarball tarball = new Tarball("top", Instant.EPOCH);
        for (String path : paths) {
            tarball.add(path, path);
        }
        Path file = directory.resolve("out.tar.gz");
        tarball.write(file);
        return Files.readAllBytes(file);
    }

    private Path jar(List<String> names) throws IOException {
        Path jar = directory.resolve("library.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write(name.getBytes(UTF_8));
            }
        }
        return jar;
    }
}
