package dev.minos.cli.internal.init;

import dev.minos.system.described.ComposedSystem;
import dev.minos.system.described.ShippedSystems;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.compose.ComposeFile;
import dev.minos.system.internal.compose.Engine;
import dev.minos.system.internal.compose.Layout;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** A system file for a Compose project: the shipped one if the project runs a known store, otherwise the template. */
public final class ComposeDraft {
    private static final String SCHEMA = "# yaml-language-server: $schema=system.schema.json\n";
    /** A top-level key about starting nodes, with the comments before it. */
    private static final String LAUNCH =
            "(?m)^(?:#.*\n)*(?:nodes|path|user|files|init|processes|program|requires|network"
                    + "|environment|first|others|again|options|election-timeout|command|join):.*\n(?:\n* .*\n)*+";

    private ComposeDraft() {}

    /** @param nodes as {@code --compose-nodes} gives them */
    public static void write(Path wanted, List<Path> files, List<String> nodes, PrintWriter out) throws IOException {
        String text = text(ComposeFile.resolve(Engine.find(), files), nodes, out);
        String options = files.stream()
                .map(file -> " --compose " + Template.shellWord(file))
                .collect(Collectors.joining());
        Template.SYSTEM.write(wanted, text, options, out);
    }

    private static String text(ComposeFile project, List<String> nodes, PrintWriter out) throws IOException {
        SystemDescription known = null;
        Layout layout = null;
        // The store with the most nodes. A variant, such as postgres-replica, follows its base and replaces it if the
        // project has its shape.
        for (SystemDescription shipped : ShippedSystems.all()) {
            if (project.runs(shipped.name())) {
                Layout its = new Layout(project, ComposedSystem.store(shipped, nodes));
                boolean isBetter;
                if (shipped.name().contains("-")) {
                    isBetter = known != null
                            && shipped.name().startsWith(known.name())
                            && (shipped.ports().size() > 1
                                    ? its.hasCompanions()
                                    : its.nodes().size() > 1);
                } else {
                    isBetter = layout == null
                            || its.nodes().size() > layout.nodes().size();
                }
                if (its.runsTheStore() && isBetter) {
                    known = shipped;
                    layout = its;
                }
            }
        }
        if (known == null || layout == null) {
            layout = new Layout(project, new Layout.Store("", Map.of(), nodes));
            out.println("found " + layout);
            return fromTemplate(layout);
        }
        out.println("found " + known.name() + ": " + layout);
        return fromShipped(known, names(layout));
    }

    static String fromShipped(SystemDescription shipped, String nodes) {
        return SCHEMA + "# Drafted from the shipped system " + shipped.name()
                + "; docs/reference/system.md explains every key.\n"
                + "# TODO: add or change user names, passwords and the database if your project has its own.\n"
                + shipped.text()
                        .replaceFirst("\\A(#.*\n)*", "")
                        .replaceAll(LAUNCH, "")
                        .replaceFirst("(?m)^name: .*", "name: '@NAME@'")
                        .replaceFirst(
                                "(?m)^compose: \\{", Matcher.quoteReplacement("compose: {nodes: " + nodes + ", "));
    }

    private static String fromTemplate(Layout layout) {
        String text = Template.SYSTEM.text();
        return text.substring(0, text.indexOf("# TODO: the command"))
                + "# TODO: check the services that are the nodes, and the port on which each serves clients in its container.\n"
                + "compose:\n  nodes: " + names(layout) + "\n\n"
                + text.substring(text.indexOf("# TODO: a request"));
    }

    private static String names(Layout layout) {
        return layout.nodes().stream()
                .map(node -> "'" + layout.service(node) + ":" + layout.clientPort(node) + "'")
                .distinct()
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
