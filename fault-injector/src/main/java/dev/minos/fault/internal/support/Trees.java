package dev.minos.fault.internal.support;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Whole directories: removed and copied. Links are not followed. */
public final class Trees {

    private Trees() {}

    /** Deletes the root and everything below it; does nothing where it does not exist. */
    public static void remove(Path root) throws IOException {
        if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            Directories.empty(root);
            Files.deleteIfExists(root); // a link to a directory has gone with what was to be emptied
        }
    }

    /** Makes {@code copy} hold the directories and regular files of {@code root}, and nothing else. */
    public static void copy(Path root, Path copy) throws IOException {
        Directories.empty(copy);
        Files.createDirectories(copy);
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) throws IOException {
                Files.createDirectories(copy.resolve(root.relativize(visited).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile()) {
                    Files.copy(file, copy.resolve(root.relativize(file).toString()));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
