package dev.minos.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Groups the options of the commands that have many, and wraps every help only at spaces, so that paths stay whole. */
public final class HelpLayout {
    private record Group(String title, String options) {}

    private static final Group PLACES =
            new Group("Where the nodes run", "--hosts --compose --compose-nodes --compose-privileged");
    private static final Map<String, List<Group>> GROUPS = Map.of(
            "run",
            List.of(
                    new Group("The store", "--system --nodes --upgrade-to --hold-to --no-preflight"),
                    PLACES,
                    new Group(
                            "The scenarios",
                            "--seed --clients --time --reach-within --network --fresh-clusters --skip-unavailable"),
                    new Group("Checking", "--stop-at-violation --knossos"),
                    new Group("Output", "--out --json --live --live-port --pcap")),
            "search",
            List.of(
                    new Group("The store", "--system --bin --nodes --workload --hold-to --no-preflight"),
                    PLACES,
                    new Group("Faults", "--faults --with --without --upgrade-to --crash-points"),
                    new Group("Time and parallel jobs", "--time --seed --jobs --shard"),
                    new Group("Findings", "--known --stop-at-violation --replays"),
                    new Group("Output", "--out --json --store-build")),
            "check",
            List.of(
                    new Group(
                            "What to check",
                            "--model --consistency --mode --max-staleness --initial --total --negative-balances"
                                    + " --ignore-doubt --fail-on-vacuous"),
                    new Group(
                            "Reading the file",
                            "--format --field --time-unit --join --independent --single-key --nil-read --failed-cas"),
                    new Group("Output", "--report --json --measure --witness"),
                    new Group("Engine and time", "--timeout --exhaustive --engine --bench --peer")));

    private static final List<String> WRAPPED = List.of(
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
            UsageMessageSpec.SECTION_KEY_OPTION_LIST,
            UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
            UsageMessageSpec.SECTION_KEY_FOOTER);
    private static final int WIDTH_OF_GROUPS = 100;
    private static final int UNWRAPPED_WIDTH = 2_000;

    private HelpLayout() {}

    public static void install(CommandLine command) {
        Map<String, IHelpSectionRenderer> sections = command.getHelpSectionMap();
        CommandLine parent = command.getParent();
        List<Group> groups = parent != null && parent.getParent() == null ? GROUPS.get(command.getCommandName()) : null;
        if (groups != null) {
            sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, new Grouped(groups));
            command.getCommandSpec().usageMessage().width(WIDTH_OF_GROUPS);
        }
        for (String key : WRAPPED) {
            IHelpSectionRenderer section = Objects.requireNonNull(sections.get(key));
            sections.put(key, new Wrapped(section));
        }
        command.getSubcommands().values().forEach(HelpLayout::install);
    }

    /** The renderers are classes, because a lambda would keep picocli's interface out of the class archive. */
    private record Grouped(List<Group> groups) implements IHelpSectionRenderer {
        @Override
        public String render(Help help) {
            return options(help, groups);
        }
    }

    private record Wrapped(IHelpSectionRenderer section) implements IHelpSectionRenderer {
        @Override
        public String render(Help help) {
            return wrapped(help, section);
        }
    }

    private static String options(Help help, List<Group> groups) {
        List<OptionSpec> others = new ArrayList<>(help.commandSpec().options());
        others.removeIf(OptionSpec::hidden);
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            List<OptionSpec> members = new ArrayList<>();
            for (String name : group.options().split(" ", -1)) {
                OptionSpec option = help.commandSpec().findOption(name);
                if (others.remove(option)) {
                    members.add(option);
                }
            }
            text.append(rows(group.title(), members));
        }
        return text + rows("Other options", others);
    }

    /** Lists options with one row each. Picocli's own table leaves less room for their descriptions. */
    private static String rows(String title, List<OptionSpec> options) {
        StringBuilder text = new StringBuilder(options.isEmpty() ? "" : "\n" + title + ":\n");
        for (OptionSpec option : options) {
            String names =
                    String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : "=" + option.paramLabel());
            text.append("  %-20s  %s\n".formatted(names, String.join(" ", option.description())));
        }
        return text.toString();
    }

    /** Picocli also breaks lines after a dot or a slash, so it gets more room than it needs. */
    private static String wrapped(Help help, IHelpSectionRenderer section) {
        UsageMessageSpec usage = help.commandSpec().usageMessage();
        int width = usage.width();
        usage.autoWidth(false).width(UNWRAPPED_WIDTH);
        String text = section.render(help);
        usage.width(width);
        return text.lines().map(line -> wrapped(line, width) + "\n").collect(Collectors.joining());
    }

    /** A row of a table continues in its last column, after the names of an option or a command. */
    private static String wrapped(String line, int width) {
        Matcher columns = Pattern.compile("^( {1,6}(\\S+, )*\\S+)? *").matcher(line);
        String names = columns.find() ? columns.group() : "";
        int column = names.replaceAll("\033\\[[\\d;]*m", "").length();
        int indent = column == 0 ? 0 : column + 2;
        StringBuilder text = new StringBuilder(names);
        String space = "";
        for (String word : line.substring(names.length()).split(" ", -1)) {
            if (!space.isEmpty() && column + 1 + word.length() > width) {
                text.append('\n').append(" ".repeat(indent));
                column = indent;
                space = "";
            }
            text.append(space).append(word);
            column += space.length() + word.length();
            space = " ";
        }
        return text.toString();
    }
}
