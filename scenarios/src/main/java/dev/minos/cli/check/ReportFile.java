package dev.minos.cli.check;

import dev.minos.cli.support.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The target of {@code --report}. It is validated before any history is read, and replaced in one step or not at all. */
final class ReportFile {
    private static final Pattern HTML_NAME = Pattern.compile("(?is).*\\.html?");
    private static final Pattern HTML_CONTENT = Pattern.compile("(?i)\\s*<(!doctype html|html)");
    private static final int SNIFFED_BYTES = 64;

    private final Path target;

    private ReportFile(Path target) {
        this.target = target;
    }

    /** @throws UsageException if the page cannot be written there, or would replace something that is not a page */
    static ReportFile at(Path path, List<Path> inputs) {
        String problem;
        try {
            problem = problem(path, inputs);
            if (problem == null) {
                ReportFile file = new ReportFile(Files.exists(path) ? path.toRealPath() : path.toAbsolutePath());
                Files.delete(Files.createFile(file.newDraft()));
                return file;
            }
        } catch (IOException e) {
            problem = reason(e);
        }
        throw new UsageException(failure(path, problem));
    }

    private static @Nullable String problem(Path path, List<Path> inputs) throws IOException {
        if (Files.isDirectory(path)) {
            return "it is a directory; name a file, such as " + path.resolve("report.html");
        }
        if (!Files.exists(path)) {
            Path directory = path.getParent();
            if (directory != null && !Files.isDirectory(directory)) {
                return "there is no directory " + directory;
            }
            return Files.isSymbolicLink(path) ? "it is a broken link" : null;
        }
        for (Path input : inputs) {
            if (Files.exists(input) && Files.isSameFile(path, input)) {
                return "it is a history to be checked";
            }
        }
        if (!Files.isRegularFile(path)) {
            return "it is not a regular file";
        }
        // As in `--report a.edn b.edn`, where the name of the page was forgotten.
        if (!mayBeReplaced(path.toRealPath())) {
            return "it exists and is not an HTML file";
        }
        return Files.isWritable(path) ? null : "it is read-only";
    }

    private static boolean mayBeReplaced(Path file) throws IOException {
        if (HTML_NAME.matcher(file.toString()).matches()) {
            return true;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(SNIFFED_BYTES), StandardCharsets.UTF_8);
            return start.isEmpty() || HTML_CONTENT.matcher(start).lookingAt();
        }
    }

    private Path newDraft() {
        return target.resolveSibling(".minos-" + UUID.randomUUID() + ".draft");
    }

    void write(String html) throws IOException {
        Path draft = newDraft();
        try {
            Files.write(draft, html.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE_NEW);
            PosixFileAttributeView old = Files.getFileAttributeView(target, PosixFileAttributeView.class);
            if (old != null && Files.exists(target)) {
                Files.setPosixFilePermissions(draft, old.readAttributes().permissions());
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    static String failure(Path path, String reason) {
        return "Cannot write the report to " + path + ": " + reason + ".";
    }

    /** Without the name of the draft, which means nothing to the user. */
    static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (e instanceof NoSuchFileException) {
            return "no file can be created in its directory";
        }
        return e instanceof FileSystemException failed && failed.getReason() != null
                ? failed.getReason()
                : String.valueOf(e.getMessage());
    }
}
