package dev.minos.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.cli.support.UsageException;
import dev.minos.fault.internal.support.Bundled;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;

/**
 * A starting file. Its schema is copied beside it, so that the schema line still resolves after Minos is moved or the file
 * is committed to another repository.
 */
public enum Template {
    SYSTEM("/dev/minos/systems/", "Fill in the lines marked TODO, then check the file: minos probe --system "),
    SCENARIO("/dev/minos/scenarios/", "Run it: minos run ");

    private static final String EXTENSION = "(?i)\\.ya?ml$";

    private final String schemaDirectory;
    private final String nextStep;

    Template(String schemaDirectory, String nextStep) {
        this.schemaDirectory = schemaDirectory;
        this.nextStep = nextStep;
    }

    /** Creates the file and, unless it exists, the schema. Says what it did and what to do next. */
    public void write(Path wanted, PrintWriter out) throws IOException {
        write(wanted, text(), "", out);
    }

    String text() {
        return Bundled.text(Template.class, kind() + ".yaml");
    }

    /** @param options for the command of the next step */
    void write(Path wanted, String template, String options, PrintWriter out) throws IOException {
        Path file = target(wanted);
        String text = template.replace("@NAME@", name(file));
        if (!create(file, text.getBytes(UTF_8))) {
            throw new UsageException(file + " already exists; name another file: minos init " + kind() + " FILE.");
        }
        out.println("wrote " + file);

        Path schema = file.resolveSibling(kind() + ".schema.json");
        byte[] current = Bundled.text(Template.class, schemaDirectory + schema.getFileName())
                .getBytes(UTF_8);
        if (create(schema, current)) {
            out.println("wrote " + schema + " (for completion and checks in editors)");
        } else if (!Files.isRegularFile(schema) || !Arrays.equals(current, Files.readAllBytes(schema))) {
            out.println("kept " + schema + ", which differs from the schema of this version");
        }
        out.println(nextStep + shellWord(file) + options);
    }

    private String kind() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Other commands recognise a file by its extension. */
    private Path target(Path wanted) {
        String text = wanted.toString();
        if (text.matches("(?s).*" + EXTENSION)) {
            return wanted;
        }
        return Files.isDirectory(wanted) ? wanted.resolve("my-" + kind() + ".yaml") : Path.of(text + ".yaml");
    }

    /** The file's name, reduced to what the schemas allow. */
    private String name(Path file) {
        String name = String.valueOf(file.getFileName())
                .replaceFirst(EXTENSION, "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        return name.isEmpty() ? "my-" + kind() : name;
    }

    /** False if something of that name exists, even a dangling link. */
    private static boolean create(Path file, byte[] content) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new UsageException("There is no directory " + file.getParent() + ".");
        }
        try {
            Files.write(file, content, StandardOpenOption.CREATE_NEW);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (AccessDeniedException e) {
            throw new IOException("Cannot write " + file + ": permission denied.");
        }
    }

    static String shellWord(Path file) {
        String text = file.toString().startsWith("-") ? "./" + file : file.toString();
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
