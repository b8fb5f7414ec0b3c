package dev.minos.packaging.internal;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * A completion function for zsh's {@code fpath}, from picocli's model of the commands. Picocli's own script is for bash;
 * zsh runs it only if every start of the shell sources it.
 */
final class ZshCompletion {
    private ZshCompletion() {}

    static String of(CommandLine root) {
        StringBuilder script = new StringBuilder("#compdef " + root.getCommandName() + "\n\n");
        functions(root.getCommandSpec(), script);
        return script + function(root.getCommandSpec()) + " \"$@\"\n";
    }

    private static void functions(CommandSpec spec, StringBuilder script) {
        List<CommandSpec> children = spec.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden())
                .toList();
        children.forEach(child -> functions(child, script));

        List<String> words = new ArrayList<>();
        spec.options().stream().filter(option -> !option.hidden()).forEach(option -> words.addAll(option(option)));
        if (children.isEmpty()) {
            spec.positionalParameters().forEach(positional -> words.add(positional(positional)));
        } else {
            words.addAll(List.of("1: :->command", "*:: :->arguments"));
        }
        script.append(function(spec)).append("() {\n");
        script.append("  local curcontext=$curcontext state state_descr line\n  local -A opt_args\n  _arguments -C");
        words.forEach(word -> script.append(" \\\n    ").append(quote(word)));
        script.append(" && return\n");
        if (!children.isEmpty()) {
            dispatch(spec, children, script);
        }
        script.append("}\n\n");
    }

    private static void dispatch(CommandSpec spec, List<CommandSpec> children, StringBuilder script) {
        script.append("  local -a names=(\n");
        for (CommandSpec child : children) {
            String description = ManPages.paragraph(child.usageMessage().description());
            script.append("    ")
                    .append(quote(child.name() + ":" + description))
                    .append('\n');
        }
        script.append("""
                  )
                  case $state in
                    command) _describe command names ;;
                    arguments) (( $+functions[%1$s_$words[1]] )) && %1$s_$words[1] ;;
                  esac
                """.formatted(function(spec)));
    }

    private static List<String> option(OptionSpec option) {
        String description = ManPages.paragraph(option.description()).replaceAll("[\\\\\\[\\]:]", "\\\\$0");
        boolean hasValue = option.arity().max() > 0 && !option.typeInfo().isBoolean();
        List<String> words = new ArrayList<>();
        for (String name : option.names()) {
            words.add((option.isMultiValue() ? "*" : "") + name + (hasValue ? "=" : "") + "[" + description + "]"
                    + (hasValue ? value(option) : ""));
        }
        return words;
    }

    private static String positional(PositionalParamSpec positional) {
        return (positional.isMultiValue() ? "*" : "") + value(positional);
    }

    private static String value(ArgSpec argument) {
        Class<?> type = argument.auxiliaryTypes()[0];
        boolean isFile = type == Path.class
                || type == File.class
                || argument.paramLabel().contains("FILE");
        List<String> actions = new ArrayList<>();
        if (argument.completionCandidates() != null) {
            actions.add("\"names:name:(" + String.join(" ", argument.completionCandidates()) + ")\"");
        }
        if (isFile) {
            actions.add("files:file:_files");
        }
        // With an empty action in place of the empty list, zsh would not insert an option where a value can stand.
        String action = actions.isEmpty() ? "()" : "{_alternative " + String.join(" ", actions) + "}";
        return ":" + argument.paramLabel().replace(":", "\\:") + ":" + action.replace(":", "\\:");
    }

    private static String function(CommandSpec spec) {
        return "__" + spec.qualifiedName("_");
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
