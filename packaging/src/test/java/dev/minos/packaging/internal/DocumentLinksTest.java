package dev.minos.packaging.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DocumentLinksTest {
    private static final Path ROOT = Path.of("..");

    @Test
    void theRepositoryHasNoDeadLink() throws Exception {
        List<Path> files = sourceFiles();
        assertTrue(files.contains(Path.of("docs", "README.md")), "git lists the manual");
        assertEquals("", String.join("\n", new DeadLinks(ROOT, files).find()));
    }

    @Test
    void theIndexLinksEveryPage() throws Exception {
        Path index = Path.of("docs", "README.md");
        List<Path> linked = Markdown.read(ROOT.resolve(index)).targets().stream()
                .map(target -> index.resolveSibling(target.destination()))
                .toList();
        List<Path> missing = sourceFiles().stream()
                .filter(file -> file.startsWith("docs") && file.toString().endsWith(".md"))
                // A directory with its own README indexes its pages itself.
                .filter(file -> !linked.contains(file.resolveSibling("README.md")))
                .filter(file -> !file.equals(index) && !linked.contains(file))
                .toList();
        assertEquals(List.of(), missing);
    }

    @Test
    void findsDeadFilesImagesAnchorsAndNamedPages(@TempDir Path root) throws IOException {
        // In two parts, so that this file does not name a missing page itself.
        String docs = "docs" + "/";
        Files.createDirectory(root.resolve(docs));
        Files.writeString(root.resolve(docs + "a.md"), """
                # The `run` command, again
                # Twice
                # Twice
                [ok](#the-run-command-again) [ok](a.md#twice-1) [ok](../run.sh) [ok](..) [ok](.)
                [ok](https://example.org/x.md) `[code](none.md)`
                [dead](b.md) ![dead](b.png)

                | table |
                |---|
                | [dead](a.md#thrice) [dead](../unlisted.txt) |
                """);
        Files.writeString(root.resolve("run.sh"), "# " + docs + "a.md#twice\n# " + docs + "gone.md.\n");
        Files.writeString(root.resolve("unlisted.txt"), "");

        assertEquals(
                List.of(
                        docs + "a.md:6: b.md",
                        docs + "a.md:6: b.png",
                        docs + "a.md:10: a.md#thrice",
                        docs + "a.md:10: ../unlisted.txt",
                        "run.sh:2: " + docs + "gone.md"),
                new DeadLinks(root, List.of(Path.of(docs + "a.md"), Path.of("run.sh"))).find());
    }

    /** The tracked files, and new ones that are not ignored. */
    private static List<Path> sourceFiles() throws IOException, InterruptedException {
        assumeTrue(Files.exists(ROOT.resolve(".git")), "not a git checkout");
        Process git;
        try {
            git = new ProcessBuilder("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
                    .directory(ROOT.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException e) {
            return abort("git is not installed");
        }
        String names = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, git.waitFor(), "exit code of git ls-files");
        return Arrays.stream(names.split("\0"))
                .map(Path::of)
                .filter(file -> Files.isRegularFile(ROOT.resolve(file)))
                .toList();
    }
}
