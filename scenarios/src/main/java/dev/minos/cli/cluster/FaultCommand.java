package dev.minos.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UsageException;
import dev.minos.scenario.internal.describe.file.FaultLineCheck;
import dev.minos.testbed.local.Control;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code minos fault}. */
@Command(
        name = "fault",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "minos fault [--json] FAULT...     inject a fault, active until healed",
            "       minos fault [--json] list         list the active faults",
            "       minos fault [--json] heal [N]     heal all faults, or fault N"
        },
        description = "Inject a fault into the cluster of 'minos cluster up' and verify its effect.",
        footer = {
            "",
            "Faults (quote shell metacharacters such as > and |):",
            "  partition n1,n2    cut from all others; also 'n1 | n2,n3', halves, bridge",
            "  isolate leader     cut each named node from all others",
            "  cut 'n1>n2'        one direction; also 'n1<>n2', 'all>leader'",
            "  slow n3 200ms      also: throttle n3 64000B/s, stall n3, reset n3,",
            "                     slow-close n3 1s, flaky n3 300ms 200ms, ramp n3 4s over 6s",
            "  pause leader       also: kill, stop, restart, roll, wipe; strobe n3 20ms 80ms",
            "  flip-bit n3        also: truncate, tear, copy-chunk, lose-file, save, restore",
            "  transfer n2        also: remove n3, replace n3, snapshot all, purge leader",
            "  block appends n3   also: delay votes n1 300ms, fail log-sync n1 ...",
            "  cpu n3 20%%         also: nice n3 19, memory n3 64MB",
            "  clock n3 +5s       after 'minos cluster up --clocks'",
            "Targets: node names, or leader, follower, followers, one, minority, majority, all."
        })
public final class FaultCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "FAULT", description = "A fault, 'list' or 'heal [N]'.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        String first = words.get(0);
        boolean heals = first.equals("heal");
        if (heals && words.size() > 2 || first.equals("list") && words.size() > 1) {
            throw new UsageException("'" + String.join(" ", words) + "' has too many arguments.");
        }
        String line = String.join(" ", words);
        if (!heals && !first.equals("list")) {
            check(line);
        }
        Control control = Control.open(StateFile.ofUser());
        try {
            if (heals) {
                return healed(control.heal(words.size() == 2 ? words.get(1) : ""));
            }
            if (first.equals("list")) {
                return listed(control.status().path("faults"));
            }
            return injected(control.inject(line));
        } catch (Control.RefusedException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Refuses an invalid fault, so that the mistake is reported before the command looks for a cluster. */
    private static void check(String line) {
        String problem = FaultLineCheck.problem(line);
        if (problem != null) {
            throw new UsageException(problem);
        }
    }

    private int injected(JsonNode answer) {
        boolean installed = answer.path("outcome").asText().equals("installed");
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(answer);
        } else if (installed) {
            out.println("fault " + answer.path("id").asInt() + ": "
                    + answer.path("fault").asText());
            answer.path("evidence")
                    .properties()
                    .forEach(fact -> out.println(
                            "  " + fact.getKey() + ": " + fact.getValue().asText()));
        } else {
            spec.commandLine()
                    .getErr()
                    .println("minos: '" + answer.path("intent").asText() + "' "
                            + (answer.path("outcome").asText().equals("skipped") ? "does not apply: " : "failed: ")
                            + answer.path("reason").asText() + ".");
        }
        return installed ? ExitCode.AS_EXPECTED : ExitCode.TESTBED;
    }

    private int healed(JsonNode answer) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(answer);
        } else if (answer.path("healed").isEmpty()) {
            out.println("No fault is active.");
        } else {
            answer.path("healed")
                    .forEach(fault ->
                            out.println("healed: " + fault.path("fault").asText()));
        }
        return ExitCode.AS_EXPECTED;
    }

    private int listed(JsonNode faults) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(faults);
        } else if (faults.isEmpty()) {
            out.println("No fault is active.");
        } else {
            ActiveFaults.print(faults, out);
        }
        return ExitCode.AS_EXPECTED;
    }
}
