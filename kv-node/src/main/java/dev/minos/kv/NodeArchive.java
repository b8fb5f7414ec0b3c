package dev.minos.kv;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.util.FileUtils;

/**
 * The archive of a node's classes, with which it starts with a third less work. It belongs to one JVM and one class
 * path: to jars, with no other entries before them.
 */
public final class NodeArchive {
    private NodeArchive() {}

    /**
     * Makes the archive, which takes some seconds, unless there is one that is newer than all jars. Processes that want the
     * same one wait for each other.
     *
     * @param classPath the jars, as the nodes will have them first on their class path
     * @return whether there is one now; nodes start without it, too
     */
    public static boolean make(Path archive, String classPath) throws IOException, InterruptedException {
        try (FileChannel lock = FileChannel.open(
                archive.resolveSibling(archive.getFileName() + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            lock.lock();
            if (isNewer(archive, classPath)) {
                return true;
            }
            Path training = Files.createTempDirectory(archive.toAbsolutePath().getParent(), "training");
            try {
                Path made = training.resolve("made.jsa");
                if (train(made, classPath, training.resolve("data")) != 0 || !Files.exists(made)) {
                    return false;
                }
                Files.move(made, archive, StandardCopyOption.REPLACE_EXISTING);
                return true;
            } finally {
                FileUtils.deleteFully(training);
            }
        }
    }

    private static boolean isNewer(Path archive, String classPath) throws IOException {
        if (!Files.exists(archive)) {
            return false;
        }
        FileTime made = Files.getLastModifiedTime(archive);
        for (String jar : classPath.split(File.pathSeparator)) {
            if (Files.getLastModifiedTime(Path.of(jar)).compareTo(made) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static int train(Path made, String classPath, Path data) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(NodeJvm.trainingFlags(made));
        command.addAll(List.of("-cp", classPath, NodeMain.class.getName(), "--train", data.toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            return process.waitFor();
        } finally {
            process.destroy();
        }
    }
}
