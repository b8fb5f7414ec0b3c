package dev.minos.packaging.internal;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders the archive's command reference from picocli's model of the commands. */
final class CliReference {
    static final String FILE = "cli.md";

    private static final String HEAD = """
            # Commands

            Every command takes `--help`; `minos help COMMAND...` prints the same. The [exit codes](run-files.md#exit-codes) are
            common to all commands unless stated otherwise.
            """;

    /** Without the escape, these would be emphasis, HTML or links. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*<\\[~]");

    private static final Pattern PAGE = Pattern.compile("docs/([\\w/-]+\\.md)");

    private final StringBuilder page = new StringBuilder(HEAD);

    private CliReference() {}

    static String of(CommandSpec root) {
        CliReference reference = new CliReference();
        reference.paragraph(subcommands(root).stream()
                .map(command -> "[" + command.name() + "](#" + command.qualifiedName("-") + ")")
                .collect(Collectors.joining(", ")));
        subcommands(root).forEach(command -> reference.section(command, "##", List.of()));
        return reference.page.toString();
    }

    /** @param inherited the shared options that the sections of its parents have listed */
    private void section(CommandSpec command, String level, List<OptionSpec> inherited) {
        paragraph(level + " " + command.qualifiedName());
        CommandSpec original = subcommands(command.root()).stream()
                .filter(top ->
                        top.userObject().getClass().equals(command.userObject().getClass()))
                .findFirst()
                .orElse(command);
        if (!original.equals(command)) {
            paragraph("Same as [" + original.qualifiedName() + "](#" + original.qualifiedName("-") + ").");
            return;
        }
        paragraph(usage(command) + text(command.usageMessage().description()));
        Stream<String> parameters = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden() && parameter.description().length > 0)
                .map(parameter -> item(parameter.paramLabel(), parameter));
        List<OptionSpec> shared = without(shared(command), inherited);
        paragraph(Stream.concat(parameters, items(without(without(options(command), inherited), shared)))
                .collect(Collectors.joining("\n")));

        if (!shared.isEmpty()) {
            paragraph("Shared options of the subcommands:");
            paragraph(items(shared).collect(Collectors.joining("\n")));
        }
        exceptions(command, inherited);
        footer(command);
        List<OptionSpec> listed =
                Stream.concat(inherited.stream(), shared.stream()).toList();
        subcommands(command).forEach(subcommand -> section(subcommand, "###", listed));
    }

    private void exceptions(CommandSpec command, List<OptionSpec> inherited) {
        String missing = inherited.stream()
                .map(OptionSpec::longestName)
                .filter(name -> command.findOption(name) == null)
                .collect(Collectors.joining("`, `"));
        if (subcommands(command).isEmpty() && !missing.isEmpty()) {
            paragraph("Does not take `" + missing + "`.");
        }
    }

    /** Footers are laid out for a terminal, and are kept as they are. */
    private void footer(CommandSpec command) {
        String footer = String.join("\n", command.usageMessage().footer())
                .replace("%n", "\n")
                .replace("%%", "%")
                .replaceAll("^\n+", "")
                .stripTrailing();
        if (!footer.isEmpty()) {
            paragraph("```text\n" + footer + "\n```");
        }
    }

    private void paragraph(String text) {
        if (!text.isEmpty()) {
            page.append('\n').append(text).append('\n');
        }
    }

    /** Empty for a command without positional parameters, whose heading says everything. */
    private static String usage(CommandSpec command) {
        String parameters = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(CliReference::usage)
                .collect(Collectors.joining(" "));
        return parameters.isEmpty() ? "" : "`" + command.name() + " " + parameters + "`: ";
    }

    private static String usage(PositionalParamSpec parameter) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }

    /** The options that more than three quarters of the commands below this one have. */
    private static List<OptionSpec> shared(CommandSpec group) {
        List<CommandSpec> leaves = leaves(group);
        if (leaves.size() < 2) {
            return List.of();
        }
        List<String> all = leaves.stream().flatMap(leaf -> items(options(leaf))).toList();
        return options(leaves.get(0)).stream()
                .filter(option -> 4 * Collections.frequency(all, item(option)) > 3 * leaves.size())
                .toList();
    }

    private static List<OptionSpec> without(List<OptionSpec> options, List<OptionSpec> listed) {
        List<String> items = items(listed).toList();
        return options.stream().filter(option -> !items.contains(item(option))).toList();
    }

    private static List<CommandSpec> leaves(CommandSpec command) {
        return subcommands(command).isEmpty()
                ? List.of(command)
                : subcommands(command).stream()
                        .flatMap(subcommand -> leaves(subcommand).stream())
                        .toList();
    }

    private static List<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .toList();
    }

    private static Stream<String> items(List<OptionSpec> options) {
        return options.stream().map(CliReference::item);
    }

    private static String item(OptionSpec option) {
        return item(usage(option), option);
    }

    private static String usage(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0 || option.typeInfo().isBoolean()) {
            return names;
        }
        return names + (option.arity().min() == 0 ? " [" + option.paramLabel() + "]" : " " + option.paramLabel());
    }

    private static String item(String usage, ArgSpec argument) {
        boolean isRequired = argument.isOption() && argument.required() && argument.group() == null;
        return "- `" + usage + "`" + (isRequired ? " (required)" : "") + ": " + text(argument.description());
    }

    /** A picocli description, whose lines are format strings, as one line of Markdown. */
    private static String text(String[] lines) {
        String text = String.join(" ", lines)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .strip();
        text = MARKUP.matcher(text).replaceAll("\\\\$0");
        return PAGE.matcher(text).replaceAll("[$1](../$1)");
    }

    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(line -> line.getCommandSpec())
                .distinct()
                .filter(spec -> !spec.usageMessage().hidden() && !spec.name().equals("help"))
                .toList();
    }
}
