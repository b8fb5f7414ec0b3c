package dev.minos.packaging.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;

/** A Markdown file, parsed as GitHub renders it. */
record Markdown(Node document) {
    private static final Parser PARSER = Parser.builder()
            .extensions(List.of(TablesExtension.create()))
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();

    /** The destination of a link or image. */
    record Target(String destination, int line) {}

    static Markdown read(Path file) throws IOException {
        return new Markdown(PARSER.parse(Files.readString(file)));
    }

    List<Target> targets() {
        List<Target> targets = new ArrayList<>();
        for (Node node : below(document, Node.class)) {
            if (node instanceof Link link) {
                targets.add(new Target(link.getDestination(), line(node)));
            } else if (node instanceof Image image) {
                targets.add(new Target(image.getDestination(), line(node)));
            }
        }
        return targets;
    }

    List<String> anchors() {
        IdGenerator ids = IdGenerator.builder().build();
        return below(document, Heading.class).stream()
                .map(heading -> ids.generateId(text(heading)))
                .toList();
    }

    /** The code spans in the first column of every table whose first heading is this one. */
    List<String> firstColumn(String heading) {
        return below(document, TableBody.class).stream()
                .filter(body -> heading.equals(
                        text(below(body.getParent(), TableCell.class).get(0))))
                .flatMap(body -> below(body, TableRow.class).stream())
                .flatMap(row -> below(row.getFirstChild(), Code.class).stream())
                .map(Code::getLiteral)
                .toList();
    }

    private static int line(Node node) {
        return node.getSourceSpans().get(0).getLineIndex() + 1;
    }

    private static String text(Node parent) {
        return below(parent, Node.class).stream()
                .map(node -> node instanceof Text text
                        ? text.getLiteral()
                        : node instanceof Code code ? code.getLiteral() : "")
                .collect(Collectors.joining());
    }

    private static <T extends Node> List<T> below(Node parent, Class<T> type) {
        List<T> found = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
            if (type.isInstance(child)) {
                found.add(type.cast(child));
            }
            found.addAll(below(child, type));
        }
        return found;
    }
}
