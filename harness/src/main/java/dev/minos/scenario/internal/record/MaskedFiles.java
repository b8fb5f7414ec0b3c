package dev.minos.scenario.internal.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.system.internal.spi.Secrets;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks secrets in the files of runs that have been judged. A password may equal a word or a value of the run itself, so
 * what Minos reads back as data stays as it is: scenarios, the names and commands in JSON, and all of a history but its
 * errors. Pages are made from the masked files afterwards.
 */
public record MaskedFiles(Secrets secrets) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern STRING = Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*:)?");
    private static final Pattern XML_TEXT = Pattern.compile("(?<==\")[^\"<]*(?=\")|(?<=>)[^<]+");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z]+([-/][a-z]+)*");
    private static final Predicate<String> IS_DATA = Pattern.compile(
                    "faults?|plan|struck|command|directory|report|scenario|run|started|key|value|expected")
            .asMatchPredicate();
    private static final Predicate<String> IS_LOG =
            Pattern.compile("trace|logged|error|example").asMatchPredicate();
    private static final String UNTOUCHED = ".*\\.(yaml|html)|(commands|compose|system-class)\\.txt";
    private static final int CHUNK_BYTES = 1 << 20;
    private static final int OVERLAP_BYTES = 1 << 14;

    /** Masks a directory with any number of runs, whose nodes have stopped. Each file that cannot be masked is told. */
    public void maskAll(Path directory, Consumer<String> told) {
        if (secrets.isEmpty()) {
            return;
        }
        List<Path> unmaskable = new ArrayList<>();
        visit(directory, false, unmaskable, told);
        if (!unmaskable.isEmpty()) {
            moveAway(unmaskable, directory, told);
        }
    }

    private void visit(Path path, boolean isOfNode, List<Path> unmaskable, Consumer<String> told) {
        String name = String.valueOf(path.getFileName());
        try {
            if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
                mask(path, isOfNode ? "" : name);
            } else if (isOfNode && name.matches("data(\\.whole|\\.saved)?|disk")) {
                secrets.configFiles().stream()
                        .filter(file -> file.startsWith("data/"))
                        .forEach(file -> visit(path.resolve(file.substring("data/".length())), true, unmaskable, told));
                unmaskable.addAll(withSecrets(path));
            } else if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
                // A scenario of a suite may be called "nodes" too.
                boolean hasHomes = name.equals("nodes") && !Files.exists(path.resolve("scenario.yaml"));
                try (Stream<Path> children = Files.list(path)) {
                    children.toList().forEach(child -> visit(child, isOfNode || hasHomes, unmaskable, told));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            told.accept("warning: secrets may be left in " + path + ": " + Reason.of(e));
        }
    }

    private List<Path> withSecrets(Path data) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(data)) {
            for (Path file : paths.filter(one -> Files.isRegularFile(one, NOFOLLOW_LINKS))
                    .toList()) {
                if (hasSecret(file)) {
                    found.add(file);
                }
            }
        }
        return found;
    }

    /**
     * Moves files of the store's data to where only their owner can read them. They are not masked, because the data
     * must still open.
     */
    private static void moveAway(List<Path> files, Path directory, Consumer<String> told) {
        try {
            Path elsewhere = Files.createTempDirectory("minos-data-");
            for (Path file : files) {
                Path moved = elsewhere.resolve(directory.relativize(file));
                Files.createDirectories(moved.resolveSibling(""));
                Files.move(file, moved);
            }
            told.accept("warning: the files of the nodes' data that have a secret were moved to " + elsewhere);
        } catch (IOException e) {
            told.accept("warning: secrets may be left in the nodes' data in " + directory + ": " + Reason.of(e));
        }
    }

    private void mask(Path file, String name) throws IOException {
        if (name.endsWith(".jsonl")) {
            maskLines(file, name.equals("history.jsonl") ? field -> !field.equals("error") : IS_DATA);
        } else if (name.equals("log-templates.json")) {
            // The field names of this file are lines of a log.
            AtomicFiles.write(file, strings(Files.readString(file), (field, string) -> false));
        } else if (name.endsWith(".json")) {
            AtomicFiles.write(file, json(Files.readString(file)));
        } else if (name.endsWith(".xml")) {
            AtomicFiles.write(
                    file,
                    XML_TEXT.matcher(Files.readString(file))
                            .replaceAll(text -> Matcher.quoteReplacement(secrets.masked(text.group()))));
        } else if (!name.matches(UNTOUCHED)) {
            blank(file);
        }
    }

    /** A kill can cut the last line within a string. That line keeps lacking its end, by which readers recognize it. */
    private void maskLines(Path file, Predicate<String> isData) throws IOException {
        try (BufferedReader in = reader(file)) {
            if (in.lines().noneMatch(secrets::mayBeIn)) {
                return;
            }
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try (Scanner in = new Scanner(reader(file)).useDelimiter("(?<=\n)");
                BufferedWriter out = Files.newBufferedWriter(part)) {
            while (in.hasNext()) {
                String line = in.next();
                out.write(line.endsWith("\n") ? json(line, isData) : secrets.masked(line));
            }
            if (in.ioException() != null) {
                throw in.ioException();
            }
        }
        AtomicFiles.move(part, file);
    }

    /** It accepts a character that was cut too. */
    private static BufferedReader reader(Path file) throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8));
    }

    private void blank(Path file) throws IOException {
        for (long position = 0; position < Files.size(file); position += CHUNK_BYTES) {
            String chunk = chunk(file, position);
            String blanked = secrets.blanked(chunk);
            if (!blanked.equals(chunk)) {
                try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
                    Channels.newOutputStream(out.position(position)).write(blanked.getBytes(ISO_8859_1));
                }
            }
        }
    }

    /**
     * Returns whether a file contains a secret. A file may have any bytes and any size, so it is read in chunks that
     * overlap.
     */
    private boolean hasSecret(Path file) throws IOException {
        for (long position = 0; position < Files.size(file); position += CHUNK_BYTES) {
            String chunk = chunk(file, position);
            if (!secrets.masked(chunk).equals(chunk)) {
                return true;
            }
        }
        return false;
    }

    private static String chunk(Path file, long position) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            return new String(in.readNBytes(CHUNK_BYTES + OVERLAP_BYTES), ISO_8859_1);
        }
    }

    /** Returns a JSON document in its own layout, but without secrets in its sentences. */
    public String json(String text) {
        return json(text, IS_DATA);
    }

    private String json(String text, Predicate<String> isData) {
        return strings(
                text,
                (field, string) -> isData.test(field)
                        || (NAME.matcher(string).matches() && (string.equals(field) || !IS_LOG.test(field))));
    }

    /** @param stays takes the name of the latest field, and a string, which may be that name */
    private String strings(String text, BiPredicate<String, String> stays) {
        if (!secrets.mayBeIn(text)) {
            return text;
        }
        StringBuilder masked = new StringBuilder();
        String field = "";
        Matcher string = STRING.matcher(text);
        while (string.find()) {
            String value = decoded(string.group(1));
            boolean isField = string.group(2) != null;
            field = isField ? value : field;
            String shown = stays.test(field, value) ? value : secrets.masked(value);
            if (!shown.equals(value)) {
                string.appendReplacement(
                        masked, Matcher.quoteReplacement(TextNode.valueOf(shown) + (isField ? ":" : "")));
            }
        }
        return string.appendTail(masked).toString();
    }

    private static String decoded(String literal) {
        try {
            return JSON.readTree(literal).asText();
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
