package dev.minos.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in {@code minos --help} by what a user wants to do, as the README and the manual do. */
final class CommandGroups {
    private record Group(String title, String example, String commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Test a store",
                    "minos search --system my-store.yaml --time 10m",
                    "run search probe maelstrom list init report serve replay shrink"),
            new Group("Check a history", "minos check history.edn", "check"),
            new Group("Run the store", "minos cluster up --background", "node kv cluster fault"));

    private CommandGroups() {}

    static void install(CommandLine root) {
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        Map<String, Help> others = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> members = new LinkedHashMap<>(others);
            members.keySet().retainAll(List.of(group.commands().split(" ", -1)));
            others.keySet().removeAll(members.keySet());
            text.append("\n%s, as in '%s':\n%s".formatted(group.title(), group.example(), help.commandList(members)));
        }
        text.append("\nOther commands:\n").append(help.commandList(others));
        return text + "\nNew to Minos? See docs/guides/tutorial.md.\n";
    }
}
