package dev.minos.cli.init;

import dev.minos.drivers.ShippedSystems;
import dev.minos.drivers.compose.Engine;
import dev.minos.drivers.compose.ProjectLayout;
import dev.minos.drivers.compose.Roles;
import dev.minos.system.described.SystemDescription;
import dev.minos.testbed.ComposeChoice;
import dev.minos.testbed.ComposeProject;
import dev.minos.testbed.Places;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/** A system file for a Compose project: the shipped one if the project runs a known store, otherwise the template. */
public final class ComposeDraft {
    private static final String SCHEMA = "# yaml-language-server: $schema=system.schema.json\n";
    /** A top-level key about starting nodes, with the comments before it. */
    private static final String LAUNCH =
            "(?m)^(?:#.*\n)*(?:nodes|path|user|files|init|processes|program|requires|network"
                    + "|environment|first|others|again|options|election-timeout|command|join|stop):.*\n(?:\n* .*\n)*+";

    private ComposeDraft() {}

    public static void write(Path wanted, ComposeChoice choice, PrintWriter out) throws IOException {
        String options = choice.files().stream()
                .map(file -> " --compose " + Template.shellWord(file))
                .collect(Collectors.joining("", "", choice.allowsPrivileged() ? " " + ComposeChoice.PRIVILEGED : ""));
        Template.SYSTEM.write(wanted, text(choice, out), options, out);
    }

    private static String text(ComposeChoice choice, PrintWriter out) throws IOException {
        List<String> nodes = choice.nodes();
        Roles roles = Roles.of(Engine.find(), choice.files());
        SystemDescription known = ShippedSystems.named(roles.system(nodes)).orElse(null);
        if (known != null) {
            ComposeProject project = ComposeProject.of(Places.of(known.name()), choice, roles);
            out.println("found " + known.name() + ": " + project.layout());
            return fromShipped(known, names(project.layout()));
        }
        roles.notes().forEach(out::println);
        ProjectLayout layout = new ProjectLayout(roles, ProjectLayout.Store.UNKNOWN.withNodes(nodes));
        if (!layout.doubtful().isEmpty()) {
            throw roles.unclear("These may or may not be nodes: " + String.join(", ", layout.doubtful()));
        }
        out.println("found a store for which Minos ships no system file: " + layout);
        out.println("left to write: the requests for status, read and write, and what their responses mean");
        return fromTemplate(layout);
    }

    static String fromShipped(SystemDescription shipped, String nodes) {
        return SCHEMA + "# Drafted from the shipped system " + shipped.name()
                + "; docs/reference/system.md explains every key.\n"
                + "# TODO: add credentials if your project has any, unless 'compose' has 'store', which reads them there.\n"
                + shipped.text()
                        .replaceFirst("\\A(#.*\n)*", "")
                        .replaceAll(LAUNCH, "")
                        .replaceFirst("(?m)^name: .*", "name: '@NAME@'")
                        .replaceFirst(
                                "(?m)^compose: \\{", Matcher.quoteReplacement("compose: {nodes: " + nodes + ", "));
    }

    private static String fromTemplate(ProjectLayout layout) {
        String text = Template.SYSTEM.text();
        return text.substring(0, text.indexOf("# TODO: the command"))
                + "# TODO: check the services that are the nodes, and the port on which each serves clients in its container.\n"
                + "compose:\n  nodes: " + names(layout) + "\n\n"
                + text.substring(text.indexOf("# TODO: a request"));
    }

    private static String names(ProjectLayout layout) {
        return "['" + String.join("', '", layout.entries(layout.nodes())) + "']";
    }
}
