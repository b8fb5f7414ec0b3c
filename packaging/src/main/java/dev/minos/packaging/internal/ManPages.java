package dev.minos.packaging.internal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Man pages in roff, from picocli's model of the commands. Picocli's own generator writes AsciiDoc, and converting that
 * would put a Ruby interpreter into the build.
 */
record ManPages(String version, LocalDate date) {
    private static final String GENERAL = """
            .SH "EXIT STATUS"
            .TP
            .B 0
            Passed.
            .TP
            .B 1
            A violation, or an expected violation that was not found.
            .TP
            .B 2
            Unknown: the check was inconclusive.
            .TP
            .B 3
            The testbed failed.
            .TP
            .B 64
            Wrong usage.
            .TP
            .B 65
            Unreadable input.
            .SH ENVIRONMENT
            .TP
            .B JAVA_HOME
            The Java runtime to use, 17 or newer. Default: the java on the PATH.
            .TP
            .B MINOS_JAVA_OPTS
            Additional options for the command's JVM.
            .TP
            .B MINOS_CLASSPATH
            Additional class path, for your own system or workload.
            .TP
            .B XDG_CACHE_HOME
            Holds class archives and native libraries. Default: $HOME/.cache.
            """;

    /** A page for the command and for each visible command below it, by file name. */
    Map<String, String> of(CommandLine command) {
        Map<String, String> pages = new TreeMap<>();
        Help help = command.getHelpFactory().create(command.getCommandSpec(), Help.defaultColorScheme(Help.Ansi.OFF));
        pages.put(name(command.getCommandSpec()) + ".1", page(help));
        for (CommandSpec subcommand : subcommands(command.getCommandSpec())) {
            pages.putAll(of(subcommand.commandLine()));
        }
        return pages;
    }

    private String page(Help help) {
        CommandSpec spec = help.commandSpec();
        String description = paragraph(spec.usageMessage().description());
        StringBuilder page = new StringBuilder();
        page.append(".TH \"%s\" 1 \"%s\" \"Minos %s\" \"Minos Manual\"\n.ad l\n.nh\n"
                .formatted(escape(name(spec).toUpperCase(Locale.ROOT)), date, escape(version)));
        section(page, "NAME", escape(name(spec)) + " \\- " + escape(description.split("\\.( |$)", 2)[0]) + "\n");
        section(page, "SYNOPSIS", synopsis(help));
        section(page, "DESCRIPTION", escape(description) + "\n" + verbatim(help.footer()));
        section(page, "ARGUMENTS", items(spec.positionalParameters(), help));
        section(page, "OPTIONS", items(spec.options(), help));
        section(page, "COMMANDS", commands(spec));
        page.append(spec.parent() == null ? GENERAL : ".SH \"SEE ALSO\"\n" + reference(spec.parent()));
        return page.toString();
    }

    private static String synopsis(Help help) {
        if (help.commandSpec().usageMessage().customSynopsis().length > 0) {
            return verbatim(help.synopsis(0).replaceAll("(?m)^ +", ""));
        }
        // The terminal's layout breaks lines inside options; roff does its own wrapping.
        help.commandSpec().usageMessage().width(10_000);
        return escape(help.synopsis(0).strip()) + "\n";
    }

    private static String items(List<? extends ArgSpec> arguments, Help help) {
        StringBuilder text = new StringBuilder();
        for (ArgSpec argument : arguments) {
            if (!argument.hidden()) {
                String names = argument instanceof OptionSpec option ? String.join(", ", option.names()) : "";
                String label = help.parameterLabelRenderer()
                        .renderParameterLabel(argument, Help.Ansi.OFF, List.of())
                        .plainString();
                text.append(".TP\n\\fB" + escape(names) + "\\fI" + escape(label) + "\\fR\n");
                text.append(escape(paragraph(argument.description()))).append('\n');
            }
        }
        return text.toString();
    }

    private static String commands(CommandSpec spec) {
        return subcommands(spec).stream()
                .map(one -> ".TP\n" + reference(one)
                        + escape(paragraph(one.usageMessage().description())) + "\n")
                .collect(Collectors.joining());
    }

    /** Without hidden commands, and with {@code help} only at the top. */
    private static List<CommandSpec> subcommands(CommandSpec spec) {
        List<CommandSpec> visible = new ArrayList<>();
        spec.subcommands().forEach((name, line) -> {
            if (!line.getCommandSpec().usageMessage().hidden() && (spec.parent() == null || !name.equals("help"))) {
                visible.add(line.getCommandSpec());
            }
        });
        return visible;
    }

    private static void section(StringBuilder page, String title, String body) {
        if (!body.isBlank()) {
            page.append(".SH ").append(title).append('\n').append(body);
        }
    }

    private static String name(CommandSpec spec) {
        return spec.qualifiedName("-");
    }

    private static String reference(CommandSpec spec) {
        return ".BR " + escape(name(spec)) + " (1)\n";
    }

    private static String verbatim(String text) {
        return text.isBlank() ? "" : ".PP\n.nf\n" + escape(text.strip()) + "\n.fi\n";
    }

    /** The lines of a picocli description, which are format strings, as one line. */
    static String paragraph(String[] lines) {
        return String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .strip();
    }

    /** Text that roff prints as it is, in ASCII. */
    private static String escape(String text) {
        return text.codePoints()
                .mapToObj(c -> switch (c) {
                    case '\\' -> "\\e";
                    case '-' -> "\\-";
                    case '\'' -> "\\(aq";
                    case '"' -> "\\(dq";
                    default -> c < 128 ? Character.toString(c) : "\\[u%04X]".formatted(c);
                })
                .collect(Collectors.joining())
                .replaceAll("(?m)^\\.", "\\\\&.");
    }
}
