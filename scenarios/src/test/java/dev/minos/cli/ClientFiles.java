package dev.minos.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code minos check} on the files of several clients, which tests write in a short notation. */
final class ClientFiles {
    /** An event in that notation: {@code <1 ok read x a 20>}. */
    private static final Pattern EVENT = Pattern.compile("<(\\d) (\\w+) (\\w+) (\\w+) (\\w+) (\\d+)>");

    private ClientFiles() {}

    /** An ampersand separates the files of a directory, and a semicolon ends a line. */
    static String check(String texts, String... options) throws IOException {
        Map<String, String> files = new HashMap<>();
        for (String text : texts.split(" & ", -1)) {
            files.put("c" + files.size() + ".txt", text);
        }
        return check(files, options);
    }

    /** Returns the exit code and the output. */
    static String check(Map<String, String> files, String... options) throws IOException {
        return check(files, "", List.of(options));
    }

    static String check(Map<String, String> files, String path, List<String> options) throws IOException {
        Path directory = Files.createTempDirectory("clients");
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(directory.resolve(file.getKey()), expanded(file.getValue()));
            }
            StringWriter output = new StringWriter();
            PrintWriter to = new PrintWriter(output);
            Stream<String> words =
                    Stream.concat(Stream.of("check", directory.resolve(path).toString()), options.stream());
            return Main.execute(to, to, words.toArray(String[]::new)) + " " + output;
        } finally {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    static String expanded(String text) {
        String json = EVENT.matcher(text)
                .replaceAll("{'process':$1,'type':'$2','f':'$3','key':'$4','value':'$5','time':$6};");
        return json.replace("'nil'", "null").replace(';', '\n').replace('\'', '"');
    }
}
