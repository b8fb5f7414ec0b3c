package dev.minos.packaging.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds references to files and headings that do not exist. Only the listed files count, so that a link to a build
 * product is dead on every machine. Links with a scheme are not followed.
 *
 * @param files relative to the root
 */
record DeadLinks(Path root, List<Path> files) {
    private static final Pattern EXTERNAL = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:.*");

    /** A page named by its path from the root, in any kind of text. */
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/.-]+\\.md\\b(#[\\w-]+)?");

    private static final Pattern URL = Pattern.compile("https?://\\S+");

    /** One line for each: {@code FILE:LINE: DESTINATION}. */
    List<String> find() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path file : files) {
            if (isMarkdown(file)) {
                addLinks(file, dead);
            }
            addNamedPages(file, dead);
        }
        return dead.stream().distinct().toList();
    }

    private void addLinks(Path file, List<String> dead) throws IOException {
        for (Markdown.Target target : Markdown.read(root.resolve(file)).targets()) {
            if (!EXTERNAL.matcher(target.destination()).matches() && !exists(file, target.destination())) {
                dead.add(file + ":" + target.line() + ": " + target.destination());
            }
        }
    }

    private void addNamedPages(Path file, List<String> dead) throws IOException {
        // This charset decodes any bytes, and the paths are ASCII.
        List<String> lines = Files.readAllLines(root.resolve(file), ISO_8859_1);
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).contains(".md")) {
                continue;
            }
            Matcher page = PAGE.matcher(URL.matcher(lines.get(i)).replaceAll(""));
            while (page.find()) {
                if (!exists(Path.of("README.md"), page.group())) {
                    dead.add(file + ":" + (i + 1) + ": " + page.group());
                }
            }
        }
    }

    private boolean exists(Path from, String destination) throws IOException {
        String[] parts =
                URLDecoder.decode(destination.replace("+", "%2B"), UTF_8).split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        if (parts.length == 2 && isMarkdown(target)) {
            return files.contains(target)
                    && Markdown.read(root.resolve(target)).anchors().contains(parts[1]);
        }
        return target.toString().isEmpty() || files.stream().anyMatch(file -> file.startsWith(target));
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }
}
